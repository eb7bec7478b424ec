// system-config-cluster: the demo's AMHA configuration, built from nothing by clicks.
import assert from 'node:assert/strict';
import { add, box, fill, heading, inspect, open, page, press, request, scenario, see } from './browser.mjs';

async function namesTheCluster() {
  await page.goto(await request('address'));
  await open('Settings');
  await fill({ name: 'AMHA', alias: 'AMHA', post_fail_delay: '0', post_join_delay: '3' });
  await inspect('settings');
  await open('Quorum');
  await press('Add multicast');
  await fill({ addr: '225.0.0.1' }, box('multicast'));
  await inspect('quorum');
}

async function addsFencingAndNodes() {
  await open('Fencing');
  await add('Add fence device…', { name: 'chassis', agent: 'fence_bladecenter' });
  await fill({ ip: '192.168.110.47', username: 'USERID', password: 'PASSW0RD' });
  await inspect('device');
  for (const number of ['1', '2']) {
    await open('Nodes');
    await add('Add node…', { Name: 'amcluster' + number });
    await press('Add multicast');
    await press('More settings (1)', box('multicast'));
    await fill({ addr: '225.0.0.1', interface: 'bond0' }, box('multicast'));
    await add('Add fence method…', { Port: number });
  }
}

async function renamesTheDeviceWithItsUses() {
  await open('Fencing', 'chassis');
  await fill({ name: 'AMM' });
  await heading('AMM');
  await see('Used by amcluster1, amcluster2.');
}

async function addsTheService() {
  await open('Domains');
  await add('Add failover domain…', { Name: 'AMHA', 'Services run only on these nodes': true });
  await inspect('domain');
  await open('Resources');
  await add('Add resource…', { address: '192.168.100.18' });
  await fill({ monitor_link: '1' });
  await open('Resources');
  await add('Add resource…', { Type: 'script', name: 'tomcat', file: '/etc/init.d/tomcat' });
  await open('Services');
  await add('Add service…', { Name: 'AMHA', 'Failover domain': 'AMHA' });
  await add('Add resource below AMHA…', { Type: 'ip:192.168.100.18' });
  await add('Add resource below 192.168.100.18…', { Type: 'script:tomcat' });
}

async function findsAndFixesAMistakeInTheXml() {
  await open('XML');
  await page.locator('.cm-line', { hasText: '<clusternodes>' }).click();
  assert.doesNotMatch(await page.content(), /PASSW0RD/);
  await page.keyboard.press('End');
  await page.keyboard.insertText('<clusternode name="third" nodeid="2"/>');
  await see(/nodeid/, page.locator('.finding.error'));
  await page.locator('.cm-lintRange-error').first().waitFor();
  await inspect('xml');
  await page.keyboard.press('Control+z');
  await page.locator('.finding.error').first().waitFor({ state: 'detached' });
}

async function saves() {
  await open('Review');
  await press('Save');
  await see('Version 2 is saved.');
  await press('Quit');
  await heading('The editor is closed');
}

await scenario(
  namesTheCluster,
  addsFencingAndNodes,
  renamesTheDeviceWithItsUses,
  addsTheService,
  findsAndFixesAMistakeInTheXml,
  saves,
);
