// Runs at the client of the demo's site, beside luci. See ../sh/console.sh.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { setTimeout as pause } from 'node:timers/promises';
import { chromium } from '../../../../conga/web/node_modules/playwright-core/index.mjs';

const [executablePath, token] = process.argv.slice(2);
const ORIGIN = 'https://127.0.0.1:8084';
const password = 'benchmark password';
const onNode = (line) => execFileSync('sh', ['/run/quorate-site/ground/site.sh', 'enter', 'am1', 'sh', '-c', line]);
const pss = (rollup) => `${Math.round(/Pss:\s+(\d+)/.exec(rollup)[1] / 1024)} MiB PSS`;
const luciMemory = () =>
  pss(readFileSync(`/proc/${Number(readFileSync('/run/console/run/cluster/luci.pid'))}/smaps_rollup`));

async function sample(what, rounds, measure) {
  const values = [];
  for (let round = 0; round < rounds; round++) values.push(Math.round(await measure(round)));
  values.sort((a, b) => a - b);
  console.log(`${what}: median ${values[rounds >> 1]} ms, longest ${values.at(-1)} ms of ${rounds}`);
}

const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--no-proxy-server'] });
const newPage = (storageState) =>
  browser.newPage({ ignoreHTTPSErrors: true, baseURL: ORIGIN, locale: 'en', storageState });
const page = await newPage();
page.setDefaultTimeout(240_000);
await page.request.post('/api/v1/setup', { data: { token, user: 'admin', password } });
await page.goto('/c/AMHA');
await page.getByText('All is well').waitFor();
const login = await page.context().storageState();

await sample('overview in a new browser profile', 5, async () => {
  const cold = await newPage(login);
  await cold.goto('/c/AMHA', { waitUntil: 'commit' });
  const ms = await (
    await cold.waitForFunction(() => document.querySelector('.board') && performance.now())
  ).jsonValue();
  await cold.close();
  return ms;
});

await page.evaluate(() =>
  new MutationObserver(() => (window.changedAt = Date.now())).observe(document.querySelector('h1'), {
    subtree: true,
    characterData: true,
    childList: true,
  }),
);
await sample('start of clusvcadm on a node until the page shows it', 10, async (round) => {
  const began = Number(onNode(`date +%s%3N; clusvcadm -q ${round % 2 ? '-U' : '-Z'} AMHA`));
  await page.getByRole('heading', { name: round % 2 ? 'All is well' : 'AMHA is frozen' }).waitFor();
  return (await page.evaluate('changedAt')) - began;
});
console.log('ricci:', pss(onNode('cat /proc/$(cat /run/cluster/ricci.pid)/smaps_rollup')));
console.log('luci with one page:', luciMemory());

// The large cluster is made up: this measures the page, not the servers.
const state = await (await page.request.get('/api/v1/clusters/AMHA/state')).json();
const { status } = state;
status.nodes = Array.from({ length: 16 }, (_, i) => ({ ...status.nodes[0], name: `node${i}` }));
status.services = Array.from({ length: 1600 }, (_, i) => ({ ...status.services[0], name: `service:s${i}` }));
await page.addInitScript(
  () =>
    (window.EventSource = class extends EventTarget {
      self = (window.stream = this);
    }),
);
await page.reload();
await page.waitForFunction(() => window.stream);
await sample('redrawing 16 nodes with 100 services each, all moved', 10, (round) => {
  status.services.forEach((service, i) => (service.owner = `node${(i + round) % 16}`));
  return page.evaluate(async (data) => {
    const began = performance.now();
    window.stream.dispatchEvent(new MessageEvent('snapshot', { data }));
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    if (!document.querySelector('.seat.here')) throw new Error('the board was not drawn');
    return performance.now() - began;
  }, JSON.stringify(state));
});

// 25 users with 8 pages each. A browser uses one connection for all its pages.
const headers = { 'X-CSRF-Token': (await (await page.request.get('/api/v1/session')).json()).csrf };
const users = Array.from({ length: 25 }, (_, i) => `viewer${i}`);
await page.request.post('/api/v1/session/fresh', { headers, data: { password } });
for (const user of users)
  await page.request.put(`/api/v1/users/${user}`, { headers, data: { password, roles: { '*': 'VIEWER' } } });
await browser.close();
for (const user of users) {
  const connection = connect(ORIGIN, { rejectUnauthorized: false });
  const [answer] = await once(
    connection
      .request({ ':method': 'POST', ':path': '/api/v1/session', 'content-type': 'application/json' })
      .end(JSON.stringify({ user, password }))
      .resume(),
    'response',
  );
  const cookie = answer['set-cookie'][0].split(';')[0];
  for (let i = 0; i < 8; i++) {
    const [opened] = await once(
      connection.request({ ':path': '/api/v1/clusters/AMHA/stream', cookie }).resume(),
      'response',
    );
    if (opened[':status'] !== 200) throw new Error(`stream refused with ${opened[':status']}`);
  }
}
onNode('clusvcadm -Z AMHA && clusvcadm -U AMHA');
await pause(10_000);
console.log('luci with 200 streams:', luciMemory());
process.exit();
