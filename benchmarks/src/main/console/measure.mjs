// Runs at the client of the demo's site, beside luci. See ../sh/console.sh.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { setTimeout as pause } from 'node:timers/promises';
import { chromium } from '../../../../conga/web/node_modules/playwright-core/index.mjs';
import { newIdentity, simulate } from './agents.mjs';

const [executablePath, token] = process.argv.slice(2);
const ORIGIN = 'https://127.0.0.1:8084';
const password = 'benchmark password';
const onNode = (line) => execFileSync('sh', ['/run/quorate-site/ground/site.sh', 'enter', 'node1', 'sh', '-c', line]);
const pss = (rollup) => `${Math.round(/Pss:\s+(\d+)/.exec(rollup)[1] / 1024)} MiB PSS`;
const luciPid = Number(readFileSync('/run/console/run/cluster/luci.pid'));
const luci = `/proc/${luciPid}`;
const luciMemory = () => pss(readFileSync(`${luci}/smaps_rollup`));
const luciCpuMs = () =>
  readFileSync(`${luci}/stat`, 'utf8')
    .split(' ')
    .slice(13, 15)
    .reduce((sum, ticks) => sum + 10 * ticks, 0);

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
await page.goto('/c/shop');
await page.getByText('All is well').waitFor();
const login = await page.context().storageState();

await sample('overview in a new browser profile', 5, async () => {
  const cold = await newPage(login);
  await cold.goto('/c/shop', { waitUntil: 'commit' });
  const ms = await (
    await cold.waitForFunction(() => document.querySelector('.board') && performance.now())
  ).jsonValue();
  await cold.close();
  return ms;
});

/** Runs an action that freezes or unfreezes a service and returns when it began. Returns the time until that is drawn. */
async function untilShown(round, action) {
  await pause(500);
  await page.evaluate(
    (text) => {
      window.shown = new Promise((done) => {
        const observer = new MutationObserver(() => {
          if (!document.querySelector('h1').textContent.endsWith(text)) return;
          observer.disconnect();
          requestAnimationFrame(() => setTimeout(() => done(Date.now())));
        });
        observer.observe(document.body, { subtree: true, characterData: true, childList: true });
      });
    },
    round % 2 ? 'All is well' : 'is paused',
  );
  const began = action();
  return (await page.evaluate('shown')) - began;
}

await sample('start of clusvcadm on a node until the page shows it', 10, (round) =>
  untilShown(round, () => Number(onNode(`date +%s%3N; clusvcadm -q ${round % 2 ? '-U' : '-Z'} web`))),
);
console.log('ricci:', pss(onNode('cat /proc/$(cat /run/cluster/ricci.pid)/smaps_rollup')));
console.log('luci with one page:', luciMemory());

const read = async (path) => (await page.request.get('/api/v1' + path)).json();
const headers = { 'X-CSRF-Token': (await read('/session')).csrf };
const write = (method, path, data) =>
  page.request.fetch('/api/v1' + path, { method, headers, data, failOnStatusCode: true });

const { agents, change } = await simulate(
  (await read('/clusters/shop/state')).status,
  await read('/clusters/shop/forms'),
);
for (const agent of Object.values(agents)) await write('POST', '/agents/enrol', agent);
await write('POST', '/import', { agents });
await page.goto('/c/large');
await page.getByText('All is well').waitFor();

// 25 users with 8 pages each, less the real page. A browser uses one connection for all its pages.
const users = Array.from({ length: 25 }, (_, i) => `viewer${i}`);
// They log in by certificate, because checking their passwords would double the time for hashing.
const identities = users.map(newIdentity);
writeFileSync('/run/console/var/lib/luci/client-ca.pem', identities.join(''));
process.kill(luciPid, 'SIGHUP');
await write('POST', '/session/fresh', { password });
for (const user of users) await write('PUT', `/users/${user}`, { password, roles: { '*': 'VIEWER' } });
let streams = 1;
for (const pem of identities) {
  const connection = connect(ORIGIN, { rejectUnauthorized: false, key: pem, cert: pem });
  const [answer] = await once(
    connection
      .request({ ':method': 'POST', ':path': '/api/v1/session', 'content-type': 'application/json' })
      .end(JSON.stringify({ certificate: true }))
      .resume(),
    'response',
  );
  const cookie = answer['set-cookie'][0].split(';')[0];
  for (let i = 0; i < 8 && streams < 200; i++, streams++) {
    const [opened] = await once(
      connection
        .request({ ':path': '/api/v1/clusters/large/stream', 'accept-encoding': 'gzip', cookie })
        .on('close', () => streams--)
        .resume(),
      'response',
    );
    if (opened[':status'] !== 200) throw new Error(`stream refused with ${opened[':status']}`);
  }
}
await pause(3000);
const cpuBefore = luciCpuMs();
await sample('16 simulated nodes with 100 services each: 100 move, until the page shows it', 20, (round) =>
  untilShown(round, () => {
    change();
    return Date.now();
  }),
);
console.log(
  `luci with ${streams} streams: ${luciMemory()}, ${(luciCpuMs() - cpuBefore) / 20} ms of CPU for each change`,
);
await browser.close();
process.exit();
