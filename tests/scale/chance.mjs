// SPDX-License-Identifier: GPL-3.0-or-later
// The benchmark's choices. They are the same in each run; RINGLET_SEED=2 makes others.
import { createHash } from 'node:crypto';

let drawn = 0;
export const bytes = length =>
	createHash('shake128', { outputLength: length })
		.update(`${process.env.RINGLET_SEED ?? 1} ${drawn++}`)
		.digest();
export const hex = digits => bytes(digits / 2).toString('hex');
export const below = limit => bytes(6).readUIntBE(0, 6) % limit;
export const oneOf = list => list[below(list.length)];
export const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));
