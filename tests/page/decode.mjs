// SPDX-License-Identifier: GPL-3.0-or-later
// How the page reads a file with certificates. It needs no browser.
import assert from 'node:assert/strict';
import { Buffer } from 'node:buffer';
import { decodePem } from '../../node/page/model/decode.js';

const text = 'Büro\r\n-----BEGIN';
const wide = () => Buffer.from(`\ufeff${text}`, 'utf16le');
for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), wide(), wide().swap16()])
	assert.equal(decodePem(bytes), text);
assert.match(decodePem(Buffer.from(text, 'latin1')), /\n-----BEGIN$/);
assert.equal(decodePem(Buffer.from('30820100', 'hex')), '');
assert.throws(() => decodePem(Buffer.from('one', 'utf16le')), /line 1 is not text in UTF-8; save/);
assert.throws(() => decodePem(Buffer.from('\ufeffone\n\0', 'utf16le')), /line 2 is not text in UTF-16LE/);
