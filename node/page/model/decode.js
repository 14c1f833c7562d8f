// SPDX-License-Identifier: GPL-3.0-or-later
// Turns a file with certificates or a key into text, as page_certificate_file() does. Browsers do not know UTF-32.

const DER_SEQUENCE = 0x30; // the first byte of every binary certificate or key

/**
 * A byte order mark names the encoding; else it is UTF-8. Only PEM's blocks count, so other bytes do no harm.
 * A binary certificate gives '', and the node's check says how to convert it. Throws if the bytes are no text.
 * @param {Uint8Array} bytes
 */
export function decodePem(bytes) {
	let encoding = 'UTF-8';
	if (bytes[0] === 0xff && bytes[1] === 0xfe) encoding = 'UTF-16LE';
	if (bytes[0] === 0xfe && bytes[1] === 0xff) encoding = 'UTF-16BE';
	const text = new TextDecoder(encoding).decode(bytes);
	if (!text.includes('\0')) return text;
	if (bytes[0] === DER_SEQUENCE) return '';
	const line = text.slice(0, text.indexOf('\0')).split('\n').length;
	throw new Error(
		`line ${line} is not text in ${encoding}; save the file in UTF-8, or in UTF-16 with a byte order mark`,
	);
}
