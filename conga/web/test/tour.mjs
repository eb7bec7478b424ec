// Three bare machines with systemd: the actions that take long, and the pages that the other scenarios leave out.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { add, answer, box, fill, heading, inspect, open, page, press, row, scenario, see } from './browser.mjs';
import { addFencing, apply, enrol, PASSWORD, sh } from './console.mjs';

const ORIGIN = 'https://127.0.0.1:8084';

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
  for (const number of [1, 2]) {
    await press('Add node…');
    await fill({ Name: 'amcluster' + number });
    await enrol(number);
  }
  await fill({ 'Cluster name': 'tour' });
  await press('Create and start');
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
  await press('Migrate…');
  await fill({ Node: 'amcluster' + to });
  await see('clusvcadm -M vm:guest -m amcluster' + to);
  await inspect('migrate');
  await answer({}, 'Migrate');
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
  await press('Leave…');
  await answer({}, 'Leave');
  await see('offline');
  await restart('Reboot', {});
}

async function addsAQuorumDisk() {
  await sh(
    1,
    'truncate -s 1M /srv/shared/qdisk; echo y | QUORATE_ROOT=/var/empty mkqdisk -c /srv/shared/qdisk -l tour',
  );
  await open('Quorum');
  await press('Add quorumd');
  await fill({ device: '/srv/shared/qdisk', votes: '1' }, box('quorumd'));
  await add('Add heuristic…', { program: '/bin/true' });
  await open('Review');
  await inspect('review-disk');
  await apply(9, 'quorum disk');
  await open('Overview');
  await heading('The quorum disk gives no votes');
  await inspect('warning');
  await open('Nodes');
  await press('Start all…');
  await answer({}, 'Start all');
  // The finding must go while its page stays open.
  await open('Quorum');
  await see(/qdiskd/, page.locator('.finding'));
  await page.locator('.finding', { hasText: /qdiskd/ }).waitFor({ state: 'detached' });
  await open('Overview');
  await see('Votes of the quorum disk: 1.');
  await allIsWell(3);
}

async function showsTheLists() {
  for (const name of ['Topology', 'Nodes', 'Services', 'Resources', 'Fencing', 'Domains', 'Quorum']) {
    await open(name);
    await inspect('list-' + name.toLowerCase());
  }
  await page.goto(ORIGIN);
  await row(/tour/);
  await inspect('clusters');
  await open('Audit');
  await inspect('audit');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Export CSV').click()]);
  assert.match(readFileSync(await download.path(), 'utf8'), /"ann","system".*"fence amcluster3, task/);
}

async function operatesAServiceInTheEditor() {
  await sh(1, 'mkfifo /run/editor; setsid -f sh -c "exec system-config-cluster -n >/run/editor" >/dev/null 2>&1');
  await page.goto(await sh(1, 'grep -m1 ^http /run/editor'));
  await open('Management');
  await row(/guest started/);
  await inspect('management');
  await press('Disable…');
  await answer({}, 'Disable');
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
  showsTheLists,
  operatesAServiceInTheEditor,
);
