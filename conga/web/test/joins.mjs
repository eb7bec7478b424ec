// A running cluster of three without ssh, with luci on the first node: the starts and stops of nodes.
import assert from 'node:assert/strict';
import { page, scenario } from './browser.mjs';
import { answer, dialog, fill, heading, open, press, row, see } from './controls.mjs';
import { confirm, idle, importCluster, sh } from './console.mjs';

async function countStarts() {
  const counts = [];
  for (const number of [1, 2, 3])
    counts.push(await sh(number, 'grep -c "web started" /var/log/cluster/rgmanager.log; :'));
  return counts.map(Number);
}

async function allIsWell() {
  await idle();
  await open('Overview');
  await heading('All is well');
}

async function joinsTheSelectedNodes() {
  await open('Nodes', 'amcluster2');
  await confirm('Leave');
  await idle();
  await open('Nodes');
  await row('amcluster2 offline');
  await fill({ 'Select amcluster1': true, 'Select amcluster2': true });
  await press('Join…');
  await see('quorate start amcluster1 amcluster2', dialog);
  await see('The cluster software starts on amcluster2.', dialog);
  await answer({}, 'Join');
  await allIsWell();
}

async function stopsAllWithoutMovingAService() {
  const before = await countStarts();
  assert.ok(before.some((count) => count > 0));
  await open('Nodes');
  await press('Stop all…');
  await see('quorate stop --all', dialog);
  await dialog
    .getByLabel(/to confirm/)
    .fill(await sh(1, "cman_tool status | sed -n 's/^Cluster Name: //p' | tr -d '\\n'"));
  await answer({}, 'Stop all');
  await idle();
  await open('Overview');
  await heading('The cluster is stopped');
  assert.deepEqual(await countStarts(), before);
}

async function startsAll() {
  await open('Nodes');
  await confirm('Start all');
  await allIsWell();
  assert.match(await sh(3, 'clustat'), /web .*started/);
}

page.setDefaultTimeout(60_000);
await scenario(importCluster, joinsTheSelectedNodes, stopsAllWithoutMovingAService, startsAll);
