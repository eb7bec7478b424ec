// A running cluster of three with luci on the first node: what the cluster has recorded of a failure.
import assert from 'node:assert/strict';
import { page, request, scenario } from './browser.mjs';
import { heading, open, row, see } from './controls.mjs';
import { becomeA, importCluster, inBothLanguages, sh } from './console.mjs';

const get = (path) => page.evaluate(async (url) => (await fetch(url)).json(), '/api/v1/clusters/days/' + path);

async function namesWhoHasMovedTheService() {
  await sh(1, 'clusvcadm -r web -m amcluster3; :');
  await open('Activity');
  await row(/Order: Move web → amcluster3, by root/);
}

async function explainsAPowerCut() {
  await request('off', 3);
  await page.getByRole('link', { name: 'amcluster3 lost its power' }).waitFor();
  await row(/amcluster3 lost its power web: [\d.]+ s/);
  await row('amcluster3 fenced');
  await inBothLanguages('record/activity', true);
  await open('Overview', 'amcluster3 lost its power');
  await see('Check the power supply of amcluster3');
  await row(/^web [\d.]+ s amcluster3 → amcluster[12]/);
  await page.getByText(/^Evidence/).press('Enter');
  await page.getByText(/^Evidence/).blur();
  await see(/Method 1 \(AMM\) fenced amcluster3/, page.locator('.note'));
  await inBothLanguages('record/incident', true);
}

async function keepsTheRouteOfStates() {
  const states = (await get('events')).filter((one) => one.subject === 'amcluster3').map((one) => one.state);
  assert.deepEqual(states.slice(0, 4), ['offline', 'fenced', 'lost', 'member']);
}

async function drawsTheMarginsOnAPhone() {
  await open('Margins');
  await page.setViewportSize({ width: 375, height: 800 });
  await see(/, limit 3 s/, page.getByRole('listitem').filter({ hasText: 'Silence of a node' }));
  await inBothLanguages('record/margins', true);
  await page.setViewportSize({ width: 1360, height: 800 });
}

async function fitsTheCertificateOnAPhone() {
  const before = page.url();
  await page.setViewportSize({ width: 375, height: 800 });
  await page.goto(new URL('/certificate', before).href);
  await see('Issued to');
  await inBothLanguages('record/certificate');
  await page.setViewportSize({ width: 1360, height: 800 });
  await page.goto(before);
}

async function showsAViewerTheCauseAndNoUser() {
  await becomeA('VIEWER', 'vera');
  await open('Activity', 'amcluster3 lost its power');
  await heading('amcluster3 lost its power');
  await see('Errors and users are shown to those who may read the logs.');
  assert.doesNotMatch(JSON.stringify(await get('incidents?details=true')), /"root"|by root|clusvcadm/);
}

page.setDefaultTimeout(40_000);
await scenario(
  importCluster,
  namesWhoHasMovedTheService,
  explainsAPowerCut,
  keepsTheRouteOfStates,
  drawsTheMarginsOnAPhone,
  fitsTheCertificateOnAPhone,
  showsAViewerTheCauseAndNoUser,
);
