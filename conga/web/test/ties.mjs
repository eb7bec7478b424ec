// A running cluster of three with luci on the first node: replicas, what is tied to them, and what an order strands.
import assert from 'node:assert/strict';
import { page, scenario } from './browser.mjs';
import { answer, dialog, heading, open, press, row, see } from './controls.mjs';
import { importCluster, inBothLanguages, installScripts, script, sh, update } from './console.mjs';

const state = (service) => sh(1, `clustat -x -s ${service} | grep -o 'state_str="[a-z]*"'`);

async function showsReplicasAndTheirFollower() {
  await installScripts([1, 2, 3], 'pair');
  await update(
    2,
    `s,</rm>,<service name="pair" instances="all">${script('pair')}<primary/></service><service name="app" with="pair"/>&,`,
  );
  await see('Services running: 3 of 3');
  await heading('All is well');
  await open('Services', 'pair');
  await row(/^amcluster\d replica yes/);
  await see('Followed by');
  await inBothLanguages('ties/healthy', true);
}

async function asksBeforeItStrandsTheFollower() {
  await press('Disable…');
  await see('Goes down: app.', dialog);
  await inBothLanguages('ties/stranding');
  await press('Disable', dialog);
  assert.ok(await dialog.isVisible());
  assert.match(await state('pair'), /started/);
  await answer({ 'I accept that these services go down: app': true }, 'Disable');
  await open('Services');
  await row(/app.*stopped/);
  await row(/pair.*disabled/);
  await sh(1, 'clusvcadm -e pair --wait');
  await open('Services', 'pair');
}

async function showsThatNoReplicaCanTakeOver() {
  const { instances } = JSON.parse(await sh(1, 'quorate check --json -t 20; :'));
  for (const { node } of instances.filter((one) => one.role !== 'primary'))
    await sh(node.at(-1), 'touch /etc/init.d/pair.broken');
  await page.getByText('cannot take over').nth(1).waitFor();
  await inBothLanguages('ties/broken', true);
  await open('Overview');
  await see('Goes down: app, pair.');
  await inBothLanguages('ties/overview', true);
}

page.setDefaultTimeout(60_000);
await scenario(
  importCluster,
  showsReplicasAndTheirFollower,
  asksBeforeItStrandsTheFollower,
  showsThatNoReplicaCanTakeOver,
);
