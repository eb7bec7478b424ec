// Steps that the scenarios with luci share.
import { request } from './browser.mjs';
import { answer, dialog, fill, open, press, see } from './controls.mjs';

export const PASSWORD = 'correct horse battery';
export const sh = (machine, line) => request('sh', machine, line);

export async function enrol(number) {
  await press('Show fingerprint');
  const [, fingerprint, , code] = (await sh(number, 'ricci_admin enrol')).split(/\s+/);
  await see(fingerprint, dialog);
  await answer({ 'The fingerprints are the same': true, Code: code }, 'Connect');
}

export async function enrolAll(...numbers) {
  for (const number of numbers) {
    await press('Add node…');
    await fill({ Name: 'amcluster' + number }, dialog);
    await enrol(number);
  }
}

/** Presses a button, and confirms its dialog. */
export async function confirm(verb, within) {
  await press(verb + '…', within);
  await answer({}, verb);
}

/** Changes the configuration behind the console's back. */
export const update = (version, script) =>
  sh(
    1,
    `sed 's/config_version="[0-9]*"/config_version="${version}"/; ${script}' /etc/cluster/cluster.conf > /run/next.conf && ccs_tool update /run/next.conf`,
  );

export async function apply(version, reason) {
  await fill({ Reason: reason });
  await press('Apply');
  await see(`Version ${version} is applied.`);
  await press('Dismiss');
}

/** By the start page. It ends on the page of the last node. */
export async function addFencing(...numbers) {
  await open('Overview', 'Get started');
  await fill({
    agent: 'fence_bladecenter',
    ip: '192.168.110.47',
    name: 'AMM',
    username: 'USERID',
    password: 'PASSW0RD',
  });
  for (const number of numbers) await fill({ ['Plug of amcluster' + number]: number });
  await press('Next: service');
  await see('Service name');
  await open('Nodes', 'amcluster' + numbers.at(-1));
}
