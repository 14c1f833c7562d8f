// SPDX-License-Identifier: GPL-3.0-or-later
// The first page.
import { h } from './dom.js';
import { node } from './node.js';
import { legend, ring } from './ring.js';
import { now } from './router.js';
import { verdict } from './verdict.js';

/** @type {import('./router.js').Page} */
export const overviewPage = () => cluster => [verdict(cluster), h('section', { class: 'drawing' }, ring(cluster, name => node(name, now)), legend())];
