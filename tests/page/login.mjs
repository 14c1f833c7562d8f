// SPDX-License-Identifier: GPL-3.0-or-later
// The story of tests/net/57-admins.sh: login.mjs RINGLET FOLDER-FOR-PICTURES, in the folder of its pretended cluster.
/* global fetch, Buffer */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { applyPlan, codeOf, confirm, enrol, freshCode, givePassword, logInWithCode, scan } from './admin.mjs';
import { browser, says } from './browser.mjs';
import { closeAll } from './clicks.mjs';
import { open } from './manage.mjs';

const [ringlet, pictures] = process.argv.slice(2);
const URL = 'http://127.0.0.1:9090';
const sh = line => execFileSync('sh', ['-ec', line], { encoding: 'utf8' });
const inside = line => execFileSync('chroot', [process.env.ROOT, 'sh', '-c', line], { encoding: 'utf8' });
const root = { name: 'root', password: 'ringlet' };
const anna = { name: 'anna', password: 'Grüße: "aus" $Köln' };
const ben = { name: 'ben.k', password: 'correct horse battery' };
const browsers = [0, 1].map(() => browser('chromium', ['--no-proxy-server']));
let said = '';

/** From the admin PC. */
function onAdminPc(command) {
	said += sh(`${ringlet} ${command} c.conf --ssh-config none 2>&1`);
}
async function apply() {
	said += await applyPlan(page);
	await closeAll(page);
}

/** As the login form does it. */
async function getsIn({ name, password }, code = '') {
	const send = (how, text) =>
		fetch(`${URL}/cockpit/login`, {
			headers: { authorization: `${how} ${Buffer.from(text).toString('base64')}`, connection: 'close' },
		});
	const first = await send('Basic', `${name}:${password}`);
	const question = /^X-Conversation \S+/.exec(first.headers.get('www-authenticate'));
	return (question ? await send(question[0], code) : first).ok;
}
const call = (on, file, expression) =>
	on.ask(`import('/cockpit/@localhost/ringlet/${file}.js').then(m => m.${expression})`);
const idle = minutes => page.ask(`localStorage.setItem('ringlet-used', Date.now() - ${minutes} * 60000)`);
const shoot = name => page.shoot(`${pictures}/${name}.png`);
async function choose(...labels) {
	await open(page, 'Administrators');
	for (const label of labels) await page.click(label);
}
async function isLoggedOut(on) {
	await on.click('Log in again');
	await on.wait(says('Log in with your own name'));
}

const [page, other] = await Promise.all(browsers.map(one => one.open(URL)));
const story = {
	async 'without administrators, five failures lock root out, but not at the console'() {
		inside('/usr/lib/ringlet/admins');
		for (let n = 0; n < 5; n++) assert(!(await getsIn({ ...root, password: 'wrong' })));
		assert(!(await getsIn(root)));
		inside(`grep '^@include common-auth' /etc/pam.d/login && ! grep -h '^[^#]*faillock' /etc/pam.d/login`);
		inside(`echo ${root.password} | setpriv --reuid=nobody su -c 'faillock --user root --reset'`);
		await givePassword(page, root);
		await page.wait(says('root on node1'));
	},
	async 'without administrators, the idle login of root ends, unless a download runs'() {
		const used = "Number(localStorage.getItem('ringlet-used'))";
		inside('mkfifo /t/slow');
		await page.ask('void (HTMLAnchorElement.prototype.click = function () { fetch(this.href).catch(() => {}); })');
		await call(page, 'components/download', "downloadFile(null, '/t/slow')");
		await page.wait(`${used} > ${await page.ask(used)}`);
		inside('echo end >/t/slow');
		await idle(15);
		await page.wait(says('Log in with your own name'));
		await givePassword(page, root);
		await page.wait(says('root on node1'));
	},
	async 'the login has the names, and the page has its manual and the logs'() {
		await other.wait("document.querySelector('#brand').innerText === 'Ringlet · c'");
		await other.shoot(`${pictures}/login.png`);
		await page.click('Manual');
		await page.wait("document.querySelector('.manual img').naturalWidth > 0");
		assert.equal(await page.ask('location.href'), `${URL}/#/manual`);
		await shoot('manual');
		inside('logger -p warning a disk is slow');
		await page.go('#/nodes/node1/logs');
		await page.wait(says('a disk is slow'));
		assert.deepEqual(Object.keys(JSON.parse(inside('journalctl --list-boots --output=json'))[0]), [
			'index',
			'boot_id',
			'first_entry',
			'last_entry',
		]);
	},
	async 'an upload to a node arrives whole, and its progress is never a piece ahead of the disk'() {
		const size = (33 << 20) + 5;
		const to = JSON.stringify({ folder: '/t/up', name: 'base.iso', mount: '/t', room: size });
		const file = `new File([new Uint8Array(${size}).map((_, i) => i % 251)], 'base.iso')`;
		inside('mkdir /t/up && echo former >/t/up/.base.iso.part');
		const look = "cockpit.script('stat -c%s /t/up/.base.iso*.part')";
		const note = `bytes => bytes > (16 << 20) && (window.written ??= ${look})`;
		await call(page, 'model/transfer', `sendToNode(null, ${to}, ${file}, ${note}, new AbortController().signal)`);
		assert.ok(Number(await page.ask('written')) >= 16 << 20);
		const sum = createHash('sha256').update(new Uint8Array(size).map((_, i) => i % 251));
		assert.equal(inside('sha256sum </t/up/base.iso').slice(0, 64), sum.digest('hex'));
	},
	async 'of two uploads at once, the later one arrives and the earlier one says so'() {
		const to = JSON.stringify({ folder: '/t/up', name: 'base.iso', mount: '/t', room: 0 });
		const upload = (bytes, progress) =>
			`sendToNode(null, ${to}, new File([${bytes}], 'a'), ${progress}, new AbortController().signal)`;
		const second = `bytes => bytes > (16 << 20) && (window.second ??= m.${upload("'later'", '() => {}')})`;
		const first = `${upload('new Uint8Array(65 << 20)', second)}.catch(error => error.message)`;
		assert.match(await call(page, 'model/transfer', first), /another upload/);
		await page.ask('second');
		assert.equal(inside('cd /t/up && ls -A && cat base.iso').trim(), 'base.iso\nlater');
	},
	async 'a file of another node is downloaded whole, and one that breaks off is never finished'() {
		const name = "Büro's (1) €.vmdk";
		inside(`head -c 5M /dev/urandom >"/t/${name}"`);
		await browsers[0].saveIn(`${process.cwd()}/saved`);
		for (const file of ['lib', name])
			await call(page, 'components/download', `downloadFile('node2', ${JSON.stringify(`/t/${file}`)})`);
		sh(`timeout 300 sh -c 'until ls saved/*.vmdk; do sleep 0.1; done' 2>&1`);
		sh(`cmp "saved/${name}" "$ROOT/t/${name}" && [ ! -e saved/lib ]`); /* cat fails on a folder */
	},
	async 'a login from before an upgrade lacks the new files, and the page offers another'() {
		inside('mv /usr/share/cockpit/ringlet/model /t');
		await givePassword(other, root);
		await other.wait(says('cannot be loaded'));
		inside('mv /t/model /usr/share/cockpit/ringlet');
		await other.ask('document.body.remove(); location.reload()');
		await other.click('Log in again');
		await givePassword(other, root);
		await other.wait(says('root on node1'));
		await other.click('Log out');
	},
	async 'an enrolment needs a free name and a right code'() {
		await choose('Add an administrator …');
		await page.type('dialog [name=name]', 'backup');
		for (const [name, words] of [
			['name', 'needs 12 to'],
			['password', 'passwords differ'],
			['again', 'backup is taken'],
		]) {
			if (name !== 'name') await page.type(`dialog [name=${name}]`, anna.password);
			await page.click('Next');
			await page.wait(says(words));
		}
		await shoot('account');
		await scan(page, anna);
		await page.type('dialog [name=code]', codeOf(anna, 1));
		await page.click('Confirm');
		await page.wait(says('This code is wrong'));
		await shoot('qr');
		assert.equal(
			sh(`zbarimg -q --nodbus --raw ${pictures}/qr.png`),
			`otpauth://totp/Ringlet:anna@c?secret=${anna.key}&issuer=Ringlet\n`,
		);
		/* A busy browser tells late that the plan is closed. The form below it must not ask to discard its input. */
		await page.ask(`addEventListener('close', event => {
			event.stopImmediatePropagation();
			setTimeout(() => event.target.onclose(), 300);
		}, true)`);
		await confirm(page, anna);
		await apply();
		await page.click('Log out');
		await logInWithCode(page, anna, `${pictures}/code.png`);
	},
	async 'both factors count, and a code counts once'() {
		inside('/usr/lib/ringlet/admins');
		assert(!(await getsIn(anna, codeOf(anna, anna.used))));
		assert(!(await getsIn(anna)));
		const code = await freshCode(anna);
		assert(!(await getsIn({ ...anna, password: 'wrong' }, code)));
		assert(await getsIn(anna, code));
		assert(!(await getsIn({ ...root, password: 'wrong' })));
		assert(!(await getsIn({ name: 'nobody-here', password: 'wrong' })));
		assert(await getsIn(root));
		assert.match(inside('getent shadow anna'), /^anna:!:/);
	},
	async 'the journal names the person'() {
		await call(page, 'model/ringctl', "run(null, ['ringctl', 'guest', 'start', 'one'])");
		await call(page, 'model/ringctl', "run('node2', ['ringctl', 'guest', 'start', 'two'])");
		await call(page, 'model/tasks', "startTask('node2', ['guest', 'start', 'three'])");
		await page.wait(
			"[...document.querySelectorAll('.task.failed')].some(t => t.textContent.includes('begun by anna'))",
		);
		await page.wait(
			"import('/cockpit/@localhost/ringlet/model/tasks.js')" +
				".then(m => [...m.tasks.values()].some(t => t.args[2] === 'one' && t.by === 'anna'))",
		);
		const journal = inside('journalctl --sync; journalctl -t ringctl -o cat');
		assert.match(journal, /^anna: ringctl guest start one$/m);
		assert.match(journal, /^anna from 127.0.0.1 port \d+: ringctl guest start two$/m);
		assert.match(journal, /^anna \(web task\): ringctl guest start three$/m);
	},
	async 'a closed channel ends its command, although root runs it'() {
		for (const pty of [false, true]) {
			const argv = await call(page, 'model/ringctl', "commandOn(null, ['sleep', '4711'])");
			await page.ask(`void (window.held = cockpit.spawn(${JSON.stringify(argv)}, {pty: ${pty}}))`);
			inside('timeout 300 sh -c \'until pgrep -u root -xf "sleep 4711"; do sleep 0.1; done\'');
			await page.ask("held.catch(() => {}); void held.close('cancelled')");
			inside('timeout 300 sh -c \'while pgrep -xf "sleep 4711"; do sleep 0.1; done\'');
		}
	},
	async 'the profile closes the login of root'() {
		await givePassword(other, root);
		await other.wait(says('root on '));
		await choose('Close login: root');
		await apply();
		await isLoggedOut(other);
		assert(!(await getsIn(root)));
		assert.match(said, /Begun by anna@node1/);
	},
	async 'five failures lock a name'() {
		await enrol(page, ben);
		const begun = Date.now();
		for (let n = 0; n < 5; n++)
			assert(!(await getsIn(n % 2 ? { ...ben, password: 'wrong' } : ben, codeOf(ben, n))));
		assert(Date.now() - begun > 5000);
		assert(!(await getsIn(ben, await freshCode(ben))));
		await givePassword(other, ben);
		await other.wait("document.querySelector('#error-group').offsetParent && true");
		await other.shoot(`${pictures}/locked.png`);
		inside('faillock --user ben.k --reset');
		await logInWithCode(other, ben);
	},
	async 'a new enrolment and a removal end the logins of that person'() {
		const lost = { ...ben };
		await choose();
		await page.wait(says('anna (you)'));
		await shoot('list');
		await page.click('Enrol again: ben.k');
		await scan(page, ben);
		await confirm(page, ben);
		await apply();
		await isLoggedOut(other);
		assert(!(await getsIn(lost, await freshCode(lost))));
		await logInWithCode(other, ben);
		await choose('Remove: ben.k');
		await apply();
		await isLoggedOut(other);
		assert(!(await getsIn(ben, await freshCode(ben))));
		assert.equal((await call(page, 'model/ringctl', "run(null, ['whoami'])")).out, 'root\n');
	},
	async 'an idle login ends'() {
		await idle(14.5);
		await page.wait(says('Are you still there?'));
		await shoot('idle');
		await page.click('Stay logged in');
		await page.wait(`!${says('Are you still there?')}`);
		await idle(15);
		await page.wait(says('Log in with your own name'));
	},
	async 'a rotation keeps the enrolment, and no secret was shown'() {
		onAdminPc('pull');
		onAdminPc('apply --new-secrets --only page');
		assert(await getsIn(anna, await freshCode(anna)));
		said +=
			inside('journalctl -o export; cat /t/*.log') +
			sh(`cat node1/root/.ringlet/history.json; ${ringlet} plan c.conf node1`);
		for (const secret of [anna.key, anna.password, ben.key, ben.password, 'rounds='])
			assert(!said.includes(secret), secret);
	},
	async 'the way back of the manual works'() {
		sh('sed -i /^root/d node1/etc/ringlet/login/denied "$ROOT/etc/ringlet/login/denied"');
		await givePassword(page, root);
		await choose('Open login: root');
		await apply();
		sh('! grep ^root node?/etc/ringlet/login/denied');
	},
	async 'without [web], only root is left'() {
		onAdminPc('pull');
		sh("sed -i '/^.web/,$d' c.conf");
		onAdminPc('apply');
		inside('! getent passwd anna');
		assert(await getsIn(root));
	},
};
try {
	for (const [name, part] of Object.entries(story)) {
		await part().catch(error => {
			console.error(`not seen: ${name}`);
			throw error;
		});
		console.log(`seen: ${name}`);
	}
} finally {
	browsers.forEach(one => one.close());
}
