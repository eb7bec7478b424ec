// Steps that the scenarios with luci share.
import { add, answer, dialog, fill, open, press, request, see } from './browser.mjs';

export const PASSWORD = 'correct horse battery';
export const sh = (machine, line) => request('sh', machine, line);

export async function enrol(number) {
  await press('Show fingerprint');
  const [, fingerprint, , code] = (await sh(number, 'ricci_admin enrol')).split(/\s+/);
  await see(fingerprint, dialog);
  await answer({ 'The fingerprints are the same': true, Code: code }, 'Connect');
}

export async function apply(version, reason) {
  await fill({ Reason: reason });
  await press('Apply');
  await see(`Version ${version} is applied.`);
  await press('Dismiss');
}

export async function addFencing(...numbers) {
  await open('Fencing');
  await add('Add fence device…', { name: 'AMM', agent: 'fence_bladecenter' });
  await fill({ ip: '192.168.110.47', username: 'USERID', password: 'PASSW0RD' });
  for (const number of numbers) {
    await open('Nodes', 'amcluster' + number);
    await add('Add fence method…', { Port: number });
  }
}
