// A running cluster of three with luci on the first node, and the situations in which a person must act.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inspect, page, request, scenario } from './browser.mjs';
import { answer, dialog, fill, heading, open, press, row, see, settled } from './controls.mjs';
import {
  confirm,
  importCluster,
  inBothLanguages,
  ORIGIN,
  PASSWORD,
  sh,
  update,
  keepTheLoginFresh,
} from './console.mjs';

const alarm = page.locator('.alarm');
const xml = page.getByRole('textbox', { name: 'cluster.conf' });
const delays = {};
const inspectInBothLanguages = (name) => inBothLanguages('standstills/' + name);
const buttons = (within) => within.getByRole('button').allInnerTexts();
const powerSwitch = (number, reachable) =>
  sh(number, `ip route ${reachable ? 'del' : 'add'} unreachable 192.168.110.47`);

/** Measures from a line in a daemon's log until the page has a text. All machines share one clock. */
async function timed({ machine, daemon, line }, text, cause) {
  const log = () => sh(machine, `cat /var/log/cluster/${daemon}.log`);
  const known = (await log()).length;
  await page.evaluate((wanted) => {
    window.shownMs = 0;
    new MutationObserver((_, observer) => {
      if (!document.body.textContent.includes(wanted)) return;
      window.shownMs = Date.now();
      observer.disconnect();
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
  }, text);
  await cause();
  await see(text);
  const entry = (await log())
    .slice(known)
    .split('\n')
    .find((one) => one.includes(line));
  const loggedMs = await sh(machine, `date -d '${entry.slice(0, 23)}' +%s%3N`);
  delays[daemon] = (await page.evaluate('window.shownMs')) - Number(loggedMs);
  console.log(`from ${daemon} to the page: ${delays[daemon]} ms`);
}

async function importsTheCluster() {
  await importCluster();
  const { problems } = JSON.parse(await sh(1, 'quorate check --json --timeout 20; :'));
  assert.ok(problems.some((one) => one.severity === 'notice'));
  for (const { title } of problems) await see(title);
  await inspectInBothLanguages('well');
}

async function type(text) {
  await xml.press('Control+End');
  await Promise.all([
    page.waitForResponse((response) => response.request().method() === 'PUT'),
    page.keyboard.insertText(text),
  ]);
}

async function listsWhatRunsWhateverTheDraftHolds() {
  await open('Services', 'web');
  await press('Remove…');
  await answer({ 'Type web to confirm': 'web' }, 'Remove');
  for (const number of [1, 2, 3])
    await sh(number, `printf '#!/bin/sh\\ntest $1 != stop -o ! -e /run/stuck\\n' > /etc/till; chmod +x /etc/till`);
  const address = '<resources><ip address="192.168.100.18/24"/></resources>';
  await update(2, `s,</rm>,${address}<service name="shop"><script name="till" file="/etc/till"/></service>&,`);
  await open('Services');
  await row(/web your draft removes it started/);
  await row(/shop newer than your draft started/);
  await inspectInBothLanguages('stale-draft');
  await open('XML');
  await type('<half');
  await open('Nodes', 'amcluster2');
  await see('not well-formed');
  await see('Drain…');
  await page.goto(ORIGIN + '/c/days/services?filter=till');
  await page.getByRole('link', { name: 'shop' }).click();
  await see(/^Runs on/);
  await inspectInBothLanguages('broken-draft');
  await press('Restart…');
  await page.goBack();
  await dialog.waitFor({ state: 'detached' });
  await page.route('**/draft', (route) => route.abort());
  await page.reload();
  await row(/shop started.*Restart/);
  await page.unroute('**/draft');
  await open('Review');
  await confirm('Discard');
}

async function reloadsEveryPage() {
  await open('Resources', '192.168.100.18/24');
  await page.reload();
  await heading('192.168.100.18/24');
  for (const name of await page.getByRole('navigation').getByRole('link').allInnerTexts()) {
    await open(name);
    await page.reload();
    await page.locator('nav [aria-current]', { hasText: name }).waitFor();
    await heading(/./);
  }
}

const endSession = () =>
  page.evaluate(async () => {
    const { csrf } = await (await fetch('/api/v1/session')).json();
    const headers = { 'Content-Type': 'application/json', 'X-CSRF-Token': csrf };
    await fetch('/api/v1/session', { method: 'DELETE', headers });
  });

async function logInAgain() {
  const cover = page.getByRole('dialog', { name: 'Your session has ended' });
  await cover.getByLabel('Password').fill(PASSWORD);
  await press('Log in', cover);
  await cover.waitFor({ state: 'detached' });
  await settled();
}

/** The session ends while a request is on its way. */
const endBefore = (path, end) => page.route(path, (route) => end().then(() => route.continue()), { times: 1 });

async function keepsTypedTextAcrossARestartOfLuci() {
  await open('XML');
  await endBefore('**/draft', () => sh(1, '/etc/init.d/luci stop; LUCI_OPTS="-i 1" /etc/init.d/luci start'));
  await type('<!-- typed late -->');
  await see('Your session has ended');
  await page.keyboard.press('Escape');
  await inspectInBothLanguages('session-ended');
  await logInAgain();
  await open('Review');
  await see('typed late');
  assert.doesNotMatch(await page.getByRole('main').innerText(), /hidden:|log in first/);
  await confirm('Discard');
}

async function warnsBeforeTheEndAndRepeatsNoAction() {
  await open('Services');
  await page.route('**/api/v1/session', (route) =>
    route.continue({ headers: { ...route.request().headers(), 'X-Unattended': '1' } }),
  );
  await see('Your session ends within a minute');
  await page.unroute('**/api/v1/session');
  await press('Stay logged in');
  await page.getByText('Your session ends').waitFor({ state: 'detached' });
  await press('Lock starts…');
  await endBefore('**/cluster-actions', endSession);
  await press('Lock starts', dialog);
  await logInAgain();
  await see('Nothing was done', dialog);
  await press('Cancel');
  assert.match(await sh(1, 'clusvcadm -S'), /unlocked/i);
  // The later steps may leave the page alone for longer than these short sessions last.
  await sh(1, '/etc/init.d/luci stop; /etc/init.d/luci start');
  await logInAgain();
}

async function runsTheExamplesOfTheApiGuide() {
  await page.goto(ORIGIN + '/account');
  await press('Add token…');
  await fill({ Name: 'guide', Roles: 'CLUSTER_ADMIN' });
  await press('Add');
  const guide = readFileSync(new URL('../../../docs/http-api.md', import.meta.url), 'utf8');
  const script = [
    `cd /run; TOKEN=${await dialog.locator('pre').innerText()} LUCI=https://localhost:8084 CLUSTER=days`,
    ...[...guide.matchAll(/```sh\n(.*?)```/gs)].map((block) => block[1].replace(/node(\d)/g, 'amcluster$1')),
  ].join('\n');
  const output = await sh(1, `echo ${btoa(script)} | base64 -d | bash -e -o pipefail`);
  assert.match(output, /service:web started.*gets version 5/s);
  assert.match(await sh(3, 'cat /etc/cluster/cluster.conf'), /PASSW0RD.*name="web" recovery="relocate"/s);
  await page.goto(ORIGIN + '/c/days');
}

async function endsAStopThatKeepsFailing() {
  await sh(2, 'clusvcadm -r shop -m amcluster2; touch /run/stuck');
  await open('Overview');
  await timed({ machine: 2, daemon: 'rgmanager', line: 'failed to stop' }, 'shop has failed', () =>
    sh(2, '! clusvcadm -s shop'),
  );
  await see(/stop.*till/, alarm);
  await page.setViewportSize({ width: 1280, height: 800 });
  const seat = page.locator('.seat', { hasText: 'may still be running' });
  assert.equal(await seat.evaluate((one) => one.scrollWidth - one.clientWidth), 0);
  await inspectInBothLanguages('failed-stop');
  await page.setViewportSize({ width: 1360, height: 800 });
  await confirm('Stop', alarm);
  await press('Dismiss');
  await press('It is stopped…', alarm);
  await inspect('standstills/confirm-stopped');
  await answer({ 'Type amcluster2 to confirm': 'amcluster2' }, 'It is stopped');
  await row(/^shop disabled/);
  await heading('All is well');
}

/** Their packets go to a hardware address that nobody has. */
async function cut(from, ...others) {
  for (const address of others.map((number) => '192.168.110.2' + number))
    await sh(
      from,
      `ip neigh replace ${address} lladdr 02:00:00:00:99:99 $(ip route get ${address} | grep -o 'dev [^ ]*')`,
    );
}

async function offersAMinorityNothingThatStopsTheOthers() {
  // This shortens the wait for the dead switch.
  await update(6, 's/post_join_delay="60"/post_join_delay="1"/; s/<fencedevice /&login_timeout="5" /');
  await sh(2, 'clusvcadm -r web -m amcluster2');
  await open('Overview');
  for (const number of [2, 3]) await powerSwitch(number, false);
  await timed({ machine: 1, daemon: 'cmand', line: 'not quorate' }, 'amcluster1 sees no quorum', async () => {
    await cut(1, 2, 3);
    for (const number of [2, 3]) await cut(number, 1);
  });
  assert.deepEqual(await buttons(alarm), ['Check their power…']);
  await inspectInBothLanguages('minority');
  await press('Check their power…');
  await see('probably running on amcluster2, amcluster3');
  assert.deepEqual(await buttons(dialog), ['Close']);
  await inspectInBothLanguages('minority-powered');
  await press('Close');
  await open('Nodes', 'amcluster2');
  assert.deepEqual(await buttons(page.locator('.head')), ['Connect machine…']);
  assert.equal(await request('owners'), '[am2]');
}

async function goesOnAfterTheOthersAndTheirSwitchAreGone() {
  await powerSwitch(1, false);
  for (const number of [2, 3]) await request('off', number);
  await open('Overview');
  await press('Check their power…');
  await see('This switches off amcluster2, amcluster3.');
  await inspectInBothLanguages('override');
  await fill({ 'I have seen that amcluster2 has no power': true, 'I have seen that amcluster3 has no power': true });
  await timed({ machine: 1, daemon: 'fenced', line: 'method 1 failed' }, 'method 1 failed', () =>
    answer({ 'Type days to confirm': 'days' }, 'Switch them off and go on'),
  );
  await inspectInBothLanguages('not-fenced');
  assert.equal(await request('owners'), '[]');
  for (const name of ['amcluster2', 'amcluster3']) {
    await press('It is off…', alarm.getByRole('listitem').filter({ hasText: name + ' is silent' }));
    await answer({ [`Type ${name} to confirm`]: name }, 'It is off');
  }
  await see('An override has left out amcluster2, amcluster3');
  await open('Services');
  await row(/web started/);
  await row(/shop disabled/);
  assert.equal(await request('owners'), '[am1]');
  await open('Activity');
  await row('amcluster3 fenced');
  await inspect('standstills/activity');
}

async function auditsBoth() {
  await page.goto(ORIGIN + '/audit');
  await row(/ann.*task \w+ confirm-stopped service:shop amcluster2.*succeeded/);
  await row(/ann.*switching off amcluster2 \(unknown\), amcluster3 \(unknown\).*allowed/);
}

async function reopensTheDraftOfAClosedEditor() {
  const address = () => sh(1, 'until grep -q ^http /run/editor; do sleep 0.1; done; grep ^http /run/editor | tail -1');
  await sh(1, 'setsid -f system-config-cluster -n /run/new.conf > /run/editor 2>&1');
  await page.goto(await address());
  await open('XML');
  await type('<!-- not saved -->');
  await settled();
  await page.evaluate('sessionStorage.clear()');
  await Promise.all([page.waitForEvent('dialog').then((question) => question.accept()), page.reload()]);
  await heading('The editor is closed');
  await page.goto(await address());
  await open('XML');
  await see('not saved');
}

function showedEachProblemWithinASecond() {
  for (const [daemon, ms] of Object.entries(delays)) assert.ok(ms < 1000, `${ms} ms from ${daemon}`);
}

page.setDefaultTimeout(45_000);
await keepTheLoginFresh();
await scenario(
  importsTheCluster,
  listsWhatRunsWhateverTheDraftHolds,
  reloadsEveryPage,
  keepsTypedTextAcrossARestartOfLuci,
  warnsBeforeTheEndAndRepeatsNoAction,
  runsTheExamplesOfTheApiGuide,
  endsAStopThatKeepsFailing,
  offersAMinorityNothingThatStopsTheOthers,
  goesOnAfterTheOthersAndTheirSwitchAreGone,
  auditsBoth,
  reopensTheDraftOfAClosedEditor,
  showedEachProblemWithinASecond,
);
