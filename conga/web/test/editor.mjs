// system-config-cluster: the demo's AMHA configuration, built from nothing in the forms of each page.
import assert from 'node:assert/strict';
import { inspect, page, request, scenario } from './browser.mjs';
import { add, answer, box, dialog, fill, heading, open, press, row, see } from './controls.mjs';

async function correctsMistakesOnTheStartPage() {
  await page.goto(await request('address'));
  await fill({ 'Cluster name': 'shop', 'Node 1': 'a', 'Node 2': 'b', 'Node 3': 'a' });
  await press('Next: fencing');
  await see('second clusternode "a"', page.getByRole('alert'));
  await inspect('start-cluster', true);
  await fill({ 'Node 3': '' });
  await press('Next: fencing');
  await press('Skip for now');
  await press('Set it up');
  await page.getByRole('searchbox').fill('dell board');
  await page.keyboard.press('Enter');
  await fill({ 'Address of a': '127.0.0.2', 'Address of b': '127.0.0.2', 'Device name': 'bmc' });
  await press('Next: service');
  await see('has the same target', page.getByRole('alert'));
  await inspect('start-fencing', true);
  await fill({ 'Address of b': '127.0.0.3' });
  await press('Next: service');
  await see(/<fencedevice name="bmc-b" agent="fence_idrac".* ip="127.0.0.3"/);
  await fill({ 'Service name': 'web', 'IP address': '10.0.0.256', 'Monitor the link': false });
  await press('Next: review');
  await see('is not an IP address', page.getByRole('alert'));
  await page.setViewportSize({ width: 375, height: 800 });
  await inspect('start-phone', true);
  await page.setViewportSize({ width: 1360, height: 800 });
  await fill({ 'IP address': '10.0.0.25' });
  await press('Next: review');
  await heading('Review');
  await see('<ip address="10.0.0.25" monitor_link="0"/>');
}

async function buildsAListOfDependencies() {
  for (const Name of ['my db', 'shop']) {
    await open('Services');
    await add('Add service…', { Name });
  }
  await fill({ 'service:my db': true, 'service:web': true, 'Start automatically': false });
  await inspect('form-service', true);
  await press('Add resource below shop…');
  await see('database on shared storage', dialog);
  assert.doesNotMatch(await dialog.innerText(), /oracledb/);
  await fill({ Search: 'database' }, dialog);
  await see('Oracle database Its agent is not installed here.', dialog);
  await inspect('form-types');
  await press('Cancel');
  await open('Review');
  await see('<service name="shop" autostart="0" depend="service:my db service:web"/>');
  await press('Discard…');
  await answer({}, 'Discard');
}

async function namesTheCluster() {
  await open('Settings');
  await see('Change logging settings');
  assert.doesNotMatch(await page.getByRole('main').innerText(), /gfs_controld|clvmd/);
  await fill({ name: 'AMHA', alias: 'AMHA', post_fail_delay: '0', post_join_delay: '3' });
  await inspect('settings');
  await open('Quorum');
  await press('Add multicast');
  await fill({ addr: '225.0.0.1' }, box('multicast'));
}

async function addsFencingAndNodes() {
  await open('Fencing');
  await add('Add fence device…', { name: 'chassis', agent: 'fence_bladecenter' });
  await fill({ ip: '192.168.110.47', username: 'USERID', password: 'PASSW0RD' });
  await inspect('device');
  await press('Test connection');
  await row('none answered chassis');
  await press('Close');
  for (const number of ['1', '2']) {
    await open('Nodes');
    await add('Add node…', { Name: 'amcluster' + number });
    await press('Add multicast');
    await press('More settings (1)', box('multicast'));
    await fill({ addr: '225.0.0.1', interface: 'bond0' }, box('multicast'));
    assert.equal(await page.getByRole('button', { name: /^Add fenc/ }).count(), 1);
    await add('Add fence method…', { Port: number });
  }
}

async function renamesTheDeviceWithItsUses() {
  await open('Fencing', 'chassis');
  await fill({ name: 'AMM' });
  await heading('AMM');
  await see('Used by amcluster1, amcluster2.');
  await open('Fencing');
  await row('amcluster2 AMM 2');
}

async function addsTheService() {
  await open('Domains');
  await add('Add failover domain…', { Name: 'AMHA', 'Services run only on these nodes': true });
  await see('Order: amcluster1 / amcluster2. A service stays');
  await inspect('domain');
  await open('Resources');
  await add('Add resource…', { address: '192.168.100.18' });
  for (const on of [false, true]) await fill({ 'Monitor the link': on });
  await open('Resources');
  await add('Add resource…', { Type: 'script', name: 'tomcat', file: '/etc/init.d/tomcat' });
  await open('Services');
  await add('Add service…', { Name: 'AMHA', 'Failover domain': 'AMHA' });
  await add('Add resource below AMHA…', { Type: 'ip:192.168.100.18' });
  await add('Add resource below 192.168.100.18…', { Type: 'script:tomcat' });
}

/** The tree ends as it began. */
async function rearrangesTheResources() {
  const [address, script] = ['ip 192.168.100.18', 'script tomcat'];
  const handle = (name) => page.getByRole('button', { name: 'Move ' + name });
  const nested = (outer, inner) => box(outer).getByRole('group', { name: inner });
  await handle(script).press('Alt+ArrowLeft');
  await nested(address, script).waitFor({ state: 'detached' });
  await handle(script).and(page.locator(':focus')).waitFor();
  await handle(address).click();
  await answer({ Place: 'last below ' + script }, 'Move');
  await see('start 1 · stop 2', page.locator('.branch', { hasText: script }));
  await handle(address).dragTo(page.locator('.branch').first(), { targetPosition: { x: 200, y: 4 } });
  await nested(script, address).waitFor({ state: 'detached' });
  await handle(script).dragTo(page.locator('.branch').first(), { targetPosition: { x: 200, y: 28 } });
  await nested(address, script).waitFor();
  await press('Make private', box(script));
  await press('Make shared', box(script));
  await see('Make private', box(script));
}

async function navigatesTheXml() {
  await page.getByRole('link', { name: 'Show in XML' }).click();
  await page.getByRole('link', { name: 'fencedevice AMM' }).click();
  await page.waitForFunction(() => String(getSelection()).includes('<fencedevice '));
  await press('Find');
  await page.keyboard.type('nodeid="2"');
  await page.keyboard.press('Enter');
  await press('Show form');
  await heading('amcluster2');
}

async function findsAndFixesAMistakeInTheXml() {
  await open('XML');
  await page.locator('.cm-line', { hasText: '<clusternodes>' }).click();
  assert.doesNotMatch(await page.content(), /PASSW0RD/);
  await page.keyboard.press('End');
  await page.keyboard.insertText('<clusternode name="third" nodeid="2"/>');
  await see(/nodeid/, page.locator('.finding.error'));
  await page.locator('.cm-lintRange-error').first().waitFor();
  await page.keyboard.press('Control+f');
  await inspect('xml');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+z');
  await page.locator('.finding.error').first().waitFor({ state: 'detached' });
}

async function saves() {
  await open('Review');
  await press('Save');
  await see('Version 2 is saved.');
}

async function convertsAGulmFileAndItsTransport() {
  const nodes = ['a', 'b', 'c'].map((name) => `<clusternode name="${name}"/>`).join('\n');
  const text = `<?xml version="1.0" encoding="ISO-8859-1"?>
<cluster name="old" config_version="1"><!-- Zürich -->
<gulm><lockserver name="a"/></gulm>
<clusternodes>${nodes}</clusternodes>
</cluster>`;
  await open('Settings');
  await press('Import a file…');
  await page
    .getByLabel('File', { exact: true })
    .setInputFiles({ name: 'old.conf', mimeType: 'text/xml', buffer: Buffer.from(text, 'latin1') });
  await press('Import');
  await see('Replace GULM');
  await inspect('legacy');
  await answer({}, 'Convert');
  await open('Quorum');
  await fill({ a: true });
  await see('would keep quorum');
  await fill({ b: true });
  await see('would lose quorum');
  await inspect('calculator');
  await press('Transport and multicast address…');
  await answer({ Transport: 'udpu' }, 'Change the draft');
  await heading('Quorum');
  await open('Review');
  await see('<cman transport="udpu"/>');
  await see('<clusternode name="c" nodeid="3" votes="1"/>');
  await see('Zürich');
  assert.doesNotMatch(await page.getByRole('main').innerText(), /gulm/);
}

async function indentsTheXmlAndListsItsSettings() {
  await open('XML');
  await page.getByRole('textbox', { name: 'cluster.conf' }).press('Control+a');
  await press('Indent selection');
  await see(/^ {4}<clusternode name="b"/);
  await open('Settings');
  await fill({ 'Only values other than the default': true });
  assert.deepEqual(await page.locator('.caption code').allInnerTexts(), ['name', 'config_version', 'transport']);
}

async function quitsWithoutSaving() {
  await press('Quit');
  await answer({}, 'Quit');
  await heading('The editor is closed');
}

await scenario(
  correctsMistakesOnTheStartPage,
  buildsAListOfDependencies,
  namesTheCluster,
  addsFencingAndNodes,
  renamesTheDeviceWithItsUses,
  addsTheService,
  rearrangesTheResources,
  navigatesTheXml,
  findsAndFixesAMistakeInTheXml,
  saves,
  convertsAGulmFileAndItsTransport,
  indentsTheXmlAndListsItsSettings,
  quitsWithoutSaving,
);
