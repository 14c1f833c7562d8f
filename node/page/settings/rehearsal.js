// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs that lead to the rehearsal of a crash.
import { proposeJob } from '../components/job.js';
import { dialog } from '../ui/dialog.js';
import { button, field, h, onValue } from '../ui/dom.js';

/** @import { Cluster } from '../model/cluster.js' */

/** Asks for the node, and then shows the plan. @param {Cluster} cluster */
export function rehearseCrash(cluster) {
	let node = (cluster.nodes.find(n => !n.self && !n.awaited) ?? cluster.nodes[0]).name;
	let migrate = false;
	function showPlan() {
		self.close();
		const args = ['rehearse', ...(migrate ? ['--migrate'] : []), '--crash', '--only', node, '--confirm', node];
		proposeJob(`Rehearse the crash of ${node}`, `Crash ${node}`, args, undefined, node);
	}
	const onchange = onValue(name => {
		node = name;
		self.draw();
	});
	const options = () =>
		cluster.nodes.map(n => !n.awaited && h('option', { value: n.name, selected: n.name === node }, n.name));
	const toggle = () => {
		migrate = !migrate;
	};
	const self = dialog('Rehearse a crash', frame => [
		h(
			'p',
			{},
			'Only a crash shows whether the watchdog or IPMI resets a node. It follows the other steps. ',
			h('b', {}, 'Guests that run on the node crash too,'),
			' and boot on its standby.',
		),
		field('Node', h('select', { name: 'node', onchange }, options())),
		node === cluster.self &&
			h('p', {}, `You are logged in to ${node}, so your login will end. Another node carries the rehearsal on.`),
		h(
			'fieldset',
			{},
			h(
				'label',
				{},
				h('input', { type: 'checkbox', checked: migrate, onchange: toggle }),
				'Also test live migration',
			),
		),
		h('footer', {}, button('Cancel', frame.close), button('Show the plan', showPlan, { class: 'main' })),
	]);
}
