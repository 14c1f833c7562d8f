// SPDX-License-Identifier: GPL-3.0-or-later
// How the page reads a person's text file. It needs no browser.
import assert from 'node:assert/strict';
import { Buffer } from 'node:buffer';
import { decodeText } from '../../node/page/model/decode.js';

const text = 'one\r\nBüro';
const wide = () => Buffer.from(`\ufeff${text}`, 'utf16le');
for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), wide(), wide().swap16()])
	assert.equal(decodeText(bytes), text);
assert.throws(() => decodeText(Buffer.from(text, 'latin1')), /line 2 is not text in UTF-8; save/);
assert.throws(() => decodeText(Buffer.from('one', 'utf16le')), /line 1 is not text in UTF-8/);
assert.throws(() => decodeText(wide().subarray(0, -1)), /line 2 is not text in UTF-16LE/);
