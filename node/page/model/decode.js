// SPDX-License-Identifier: GPL-3.0-or-later
// Turns a person's file into text, by the rule of lib/base/decode.h. Browsers do not know UTF-32.

/**
 * A byte order mark names the encoding; else it is UTF-8. Throws if the bytes are no such text.
 * @param {Uint8Array} bytes
 */
export function decodeText(bytes) {
	let encoding = 'UTF-8';
	if (bytes[0] === 0xff && bytes[1] === 0xfe) encoding = 'UTF-16LE';
	if (bytes[0] === 0xfe && bytes[1] === 0xff) encoding = 'UTF-16BE';
	try {
		const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
		if (!text.includes('\0')) return text;
	} catch {
		// The line is found below.
	}
	const lines = new TextDecoder(encoding).decode(bytes).split('\n');
	const line = 1 + lines.findIndex(text => text.includes('\0') || text.includes('\ufffd'));
	throw new Error(
		`line ${line} is not text in ${encoding}; save the file in UTF-8, or in UTF-16 with a byte order mark`,
	);
}
