// SPDX-License-Identifier: GPL-3.0-or-later
// The manual, from the copy that the node's package has. #/manual/docs/backup.md/ransomware is a heading of
// docs/backup.md.
import { embed, h } from './dom.js';
import { empty, link } from './layout.js';
import { markdown } from './markdown.js';
import { outlet, path } from './router.js';

/** @import { Page } from './router.js' */

const ROOT = new URL('../manual/', import.meta.url).href;
const CHAPTERS = {
	'First run': 'first-run',
	'Web interface': 'web',
	Guests: 'guests',
	Import: 'import',
	Backup: 'backup',
	Alarms: 'alarms',
	Operate: 'operate',
	Repair: 'repair',
	Rehearse: 'rehearsal',
	Security: 'security',
	Install: 'install',
	Profile: 'reference/profile',
};

/** @param {string} target @param {string} file that names it */
function resolve(target, file) {
	const { href } = new URL(target, ROOT + file);
	if (!href.startsWith(ROOT) || href.endsWith('.png')) return href;
	return /\.md(#|$)/.test(href) ? `#/manual/${href.slice(ROOT.length).replace('#', '/')}` : null;
}

/** A link into the manual. @param {string} target below docs, such as "backup.md#ransomware" */
export const helpLink = (target, text = 'Help') => h('a', { href: resolve(target, 'docs/'), class: 'help' }, text);

/** @param {HTMLElement} article @param {string} file @param {string | undefined} anchor */
async function load(article, file, anchor) {
	const text = await fetch(ROOT + file)
		.then(answer => (answer.ok ? answer.text() : ''))
		.catch(() => '');
	article.append(
		...(text
			? markdown(text, target => resolve(target, file))
			: [empty(`${file} cannot be loaded from this node.`)]),
	);
	await Promise.allSettled([...article.querySelectorAll('img')].map(img => img.decode()));
	document.getElementById(`manual-${anchor}`)?.scrollIntoView();
}

/** The page that shows a chapter of the manual. @type {Page} */
export function manualPage() {
	const open = outlet();
	return cluster => {
		const [address = '', file = 'docs/web.md', anchor] =
			/^manual\/([\w/-]+\.md)\/?(.*)/.exec(path().join('/')) ?? [];
		const chapter = (/** @type {string[]} */ [title, name]) =>
			link(title, `manual/docs/${name}.md`.split('/'), { 'aria-current': file === `docs/${name}.md` && 'page' });
		return open(address, () => {
			const article = h('article', { class: 'card manual' });
			load(article, file, anchor);
			return () => [
				h('nav', { class: 'tabs', 'aria-label': 'Chapters' }, Object.entries(CHAPTERS).map(chapter)),
				embed(article),
			];
		})(cluster);
	};
}
