// A running cluster of three with luci on the first node: the reboot of the other two in turn.
import { page, request, scenario } from './browser.mjs';
import { dialog, fill, open, press, row, see } from './controls.mjs';
import { importCluster, inBothLanguages, sh } from './console.mjs';

const installReboot = (number, lines) =>
  sh(number, `f=/usr/local/sbin/reboot; echo ${btoa('#!/bin/sh\n' + lines)} | base64 -d > $f; chmod +x $f`);

async function showsARefusedRebootAndGoesNoFurther() {
  await installReboot(2, 'echo "<b>not over ssh</b>" >&2; exit 3');
  await installReboot(3, 'touch /run/asked');
  await open('Nodes');
  await fill({ 'Select amcluster2': true, 'Select amcluster3': true });
  await press('Reboot…');
  await press('Reboot', dialog);
  await see('amcluster2: <b>not over ssh</b>', dialog);
  await sh(3, 'test ! -e /run/asked');
  await inBothLanguages('reboots/refused');
}

/** These machines start no daemon at boot, so the second node is away until the test starts them. */
async function rebootsTheNextNodeOnlyWhenTheLastIsBack() {
  await installReboot(2, 'for s in rgmanager fenced cman ccsd; do /etc/init.d/$s stop; done; exec /usr/sbin/reboot');
  await sh(2, 'touch /run/before');
  await press('Reboot', dialog);
  await see('Waiting until amcluster2 is back', dialog);
  await request('booted', 2);
  await sh(2, '/etc/init.d/ricci start');
  await row(/amcluster2 offline .*Version/);
  await sh(3, 'test ! -e /run/asked');
  await sh(2, 'for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit; done');
  await dialog.waitFor({ state: 'detached' });
  await sh(3, 'timeout 60 sh -c "until test -e /run/asked; do sleep 0.1; done"');
}

page.setDefaultTimeout(60_000);
await scenario(importCluster, showsARefusedRebootAndGoesNoFurther, rebootsTheNextNodeOnlyWhenTheLastIsBack);
