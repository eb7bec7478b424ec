// Three bare machines with systemd: the actions that take long, and the pages that the other scenarios leave out.
import assert from 'node:assert/strict';
import { downloaded, inspect, page, scenario } from './browser.mjs';
import { add, answer, box, dialog, fill, heading, open, press, row, see } from './controls.mjs';
import { addFencing, apply, confirm, enrol, enrolAll, PASSWORD, sh, update } from './console.mjs';

const ORIGIN = 'https://127.0.0.1:8084';
const PACKAGES = 'Install the fence agents (needs ricci -I)';

async function allIsWell(nodes) {
  await open('Overview');
  await see(`Nodes in the cluster: ${nodes} of ${nodes}`);
  await heading('All is well');
}

async function logIn() {
  await heading('Log in');
  await fill({ User: 'ann', Password: PASSWORD });
  await press('Log in');
}

async function makesAGroupAdministrator() {
  await sh(1, `groupadd admins && useradd -G admins ann && echo 'ann:${PASSWORD}' | chpasswd`);
  await page.goto(ORIGIN);
  await fill({ 'One-time password': (await sh(1, 'luci_admin init')).trim().split(' ').at(-1), User: '@admins' });
  await press('Create and log in');
  await heading('Log in');
  await inspect('login');
  await logIn();
  await open('Account');
  await press('Add token…');
  await fill({ Name: 'monitor', Addresses: '10.0.0.0/24' });
  await press('Add');
  await press('Close');
  await row(/monitor.*10.0.0.0/);
  await inspect('tokens');
}

async function replacesTheCertificate() {
  await open('Certificate');
  await press('Replace…');
  const pem = await sh(1, 'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=console -days 9 -keyout - 2>/dev/null');
  await inspect('certificate-dialog');
  await answer({ 'Key and certificates': pem }, 'Replace');
  await see('It expires within 30 days');
  await inspect('certificate');
}

async function createsAPair() {
  await open('Clusters');
  await press('Create a cluster');
  await enrolAll(1, 2);
  await fill({ 'Cluster name': 'tour', 'Do not start it yet': true, [PACKAGES]: true });
  await press('Create');
  await see('installs no packages');
  await fill({ [PACKAGES]: false });
  await press('Create');
  await heading('The cluster is stopped');
  await open('Nodes');
  await row('amcluster1 offline');
  await row('amcluster2 offline');
  await confirm('Start all');
  await open('Overview');
  await see('amcluster2 cannot be fenced');
  await addFencing('1', '2');
  await open('Review');
  await apply(2, 'fencing');
  await allIsWell(2);
  await sh(2, 'systemctl is-active rgmanager');
}

async function addsAThirdNode() {
  await open('Nodes');
  await add('Add node…', { Name: 'amcluster3' });
  await add('Add fence method…', { Port: '3' });
  await open('Review');
  await inspect('review-node');
  await apply(3, 'third node');
  await open('Nodes', 'amcluster3');
  await press('Connect machine…');
  await enrol(3);
  await allIsWell(3);
}

/** With the calls of OpenNebula's driver. */
async function migratesAVirtualMachine() {
  for (const number of [2, 3]) {
    const [, fingerprint, , code] = (await sh(number, 'virsh serve; ricci_admin enrol')).split(/\s+/);
    await sh(1, `ccs -h amcluster${number} --fingerprint ${fingerprint} -p ${code} --getversion`);
  }
  for (const command of [
    '--checkconf',
    '--addfailoverdomain guest',
    '--addfailoverdomainnode guest amcluster2',
    '--addfailoverdomainnode guest amcluster3',
    '--addvm guest domain=guest use_virsh=1 hypervisor=qemu migration_mapping=amcluster2:am2,amcluster3:am3',
    '--sync --activate',
    '--checkconf',
  ])
    await sh(1, 'ccs -h localhost ' + command);
  await open('Services');
  await page.getByRole('link', { name: /guest/ }).first().click();
  const to = /amcluster2/.test(await page.getByText(/^Runs on/).innerText()) ? 3 : 2;
  await press('Move…');
  await fill({ Node: 'amcluster' + to }, dialog);
  await see('quorate service move vm:guest amcluster' + to);
  await inspect('migrate');
  await answer({}, 'Move');
  await see('Runs on amcluster' + to);
  assert.equal(await sh(to, `cat /srv/shared/to-am${to}.there; virsh domstate guest`), 'guest\nrunning\n');
}

/** The machine rejoins by itself, and cman starts its ricci. */
async function restart(verb, values) {
  await sh(3, 'touch /run/before');
  await press(verb + '…');
  await answer(values, verb);
  await see(/ricci on amcluster3.*does not answer/);
  await allIsWell(3);
  await sh(3, 'test ! -e /run/before');
}

async function fencesANode() {
  await press('Log out');
  await logIn();
  await open('Nodes', 'amcluster3');
  await restart('Fence', { 'Type amcluster3 to confirm': 'amcluster3' });
}

/** It leaves first, because reboot(8) of these machines does not shut down. */
async function rebootsANode() {
  await open('Nodes', 'amcluster3');
  await confirm('Leave');
  await see('offline');
  await restart('Reboot', {});
}

async function addsAQuorumDisk() {
  await sh(
    1,
    'truncate -s 1M /srv/shared/qdisk; echo y | QUORATE_ROOT=/var/empty mkqdisk -c /srv/shared/qdisk -l tour',
  );
  await open('Quorum');
  await press('Add quorum disk');
  await fill({ device: '/srv/shared/qdisk', votes: '1' }, box('quorumd'));
  await add('Add heuristic…', { program: '/bin/true' });
  await open('Review');
  await inspect('review-disk');
  await apply(9, 'quorum disk');
  await open('Overview');
  await see('Votes of the quorum disk: 1.');
  await allIsWell(3);
  for (const number of [3, 2, 1]) await sh(number, 'systemctl stop qdiskd');
  await heading('The quorum disk gives no votes');
  await inspect('warning');
  // The finding must go while its page stays open.
  await open('Quorum');
  await see(/qdiskd/, page.locator('.finding'));
  for (const number of [1, 2, 3]) await sh(number, 'systemctl start --no-block qdiskd');
  await page.locator('.finding', { hasText: /qdiskd/ }).waitFor({ state: 'detached' });
  await open('Overview');
  await see('Votes of the quorum disk: 1.');
  await allIsWell(3);
}

async function showsAFailedResource() {
  for (const number of [1, 2, 3])
    await sh(number, `printf '#!/bin/sh\\ntest $1 != status\\n' > /etc/unwell; chmod +x /etc/unwell`);
  const service = [
    '<service name="shop" domain="guest" depend="vm:guest" depend_mode="soft">',
    '<ip address="192.168.100.18"><script name="till" file="/bin/true"/></ip>',
    '<script name="report" file="/etc/unwell" __independent_subtree="2"><action name="status" interval="1"/></script>',
    '</service>',
  ];
  await update(10, `s,</rm>,${service.join('\\n')}\\n&,`);
  await open('Services', 'shop');
  await see('disabled', page.locator('.branch', { hasText: 'report' }));
  await see('started', page.locator('.branch', { hasText: 'till' }));
  await press('Copy…', box('script till'));
  await answer({ name: 'second', file: '/bin/true' }, 'Add');
  await open('Resources');
  await press('Find duplicates');
  await row('till (shop), second (shop)');
  await press('Close');
  await open('Services', 'shop');
  await fill({ file: '/bin/echo' }, box('script second'));
}

async function provesAndReordersFenceMethods() {
  await open('Nodes', 'amcluster1');
  await press('Test connection');
  await see('amcluster3', dialog);
  await press('Close');
  await see('answered');
  await add('Add fence method…', { Port: '9' });
  await see('not tested');
  await page.getByRole('button', { name: 'Move method 2' }).press('Alt+ArrowUp');
  await see('method 2', page.locator('.branch').first());
}

async function showsThePagesWideAndOnAPhoneInChinese() {
  await open('Settings');
  await fill({ Filter: 'alias', alias: 'mine' });
  await update(11, 's/ name="tour"/& alias="theirs"/');
  const lists = ['', 'topology', 'nodes', 'services', 'resources', 'fencing', 'domains', 'quorum', 'history', 'review'];
  const views = [
    'nodes/amcluster1',
    'services/shop',
    'source',
    'history/3',
    'settings?filter=delay',
    'activity?hours=1&only=failures',
    'logs?node=amcluster2&level=warn',
  ];
  for (const [width, nextLanguage] of [
    [1360, '中文'],
    [375, 'English'],
  ]) {
    await page.setViewportSize({ width, height: 800 });
    for (const path of [...lists, ...views]) {
      await page.goto(`${ORIGIN}/c/tour/${path}`);
      await heading(/./);
      await inspect(`tour/${width}-${path.split('?')[0].replace('/', '-') || 'overview'}`, true);
    }
    await press(nextLanguage);
    await page.getByRole('button', { name: nextLanguage }).waitFor({ state: 'detached' });
  }
  await page.setViewportSize({ width: 1360, height: 800 });
}

async function exportsTheAuditLog() {
  await page.goto(ORIGIN);
  await row(/tour/);
  await inspect('clusters');
  await open('Audit');
  await inspect('audit');
  assert.match(await downloaded('Export CSV'), /"ann","system".*"quorate node fence amcluster3, task/);
}

async function operatesAServiceInTheEditor() {
  await sh(1, 'mkfifo /run/editor; setsid -f sh -c "exec system-config-cluster -n >/run/editor" >/dev/null 2>&1');
  await page.goto(await sh(1, 'grep -m1 ^http /run/editor'));
  await open('Management');
  await row(/guest started/);
  await inspect('management');
  await confirm('Stop', page.getByRole('row', { name: /guest/ }));
  await row(/guest disabled/);
  assert.match(await sh(2, 'clustat'), /guest.*disabled/);
  await press('Quit');
}

await scenario(
  makesAGroupAdministrator,
  replacesTheCertificate,
  createsAPair,
  addsAThirdNode,
  migratesAVirtualMachine,
  fencesANode,
  rebootsANode,
  addsAQuorumDisk,
  showsAFailedResource,
  provesAndReordersFenceMethods,
  showsThePagesWideAndOnAPhoneInChinese,
  exportsTheAuditLog,
  operatesAServiceInTheEditor,
);
