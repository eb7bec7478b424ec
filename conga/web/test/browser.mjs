// A user in Chromium. The Java test that starts a scenario owns the machines, and runs what `request` prints.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

const [executablePath, pictures, tour] = process.argv.slice(2);
const answers = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const faults = [];

export async function request(...words) {
  console.log('@' + words.join(' '));
  return Buffer.from((await answers.next()).value, 'base64').toString();
}

const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-proxy-server'],
});

/** A window with its own cookies. */
export async function anotherUser(options = {}) {
  const context = await browser.newContext({
    ignoreHTTPSErrors: true,
    locale: 'en',
    reducedMotion: 'reduce',
    viewport: { width: 1360, height: 800 },
    ...options,
  });
  context.setDefaultTimeout(120_000);
  const window = await context.newPage();
  window.on('pageerror', (error) => faults.push(error.stack));
  window.on('console', (message) => /Content Security Policy/.test(message.text()) && faults.push(message.text()));
  return window;
}

export const page = await anotherUser();

/** Clicks a link or button, and returns the file that it saves. */
export async function downloaded(text) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByText(text, { exact: true }).click()]);
  const file = `${pictures}/${download.suggestedFilename()}`;
  await download.saveAs(file);
  return readFileSync(file, 'utf8');
}

/** Checks the page with axe in both themes. With the tour, it also takes pictures. */
export async function inspect(name, fullPage = false) {
  await page.getByRole('status').first().waitFor({ state: 'detached' });
  if (!(await page.evaluate('!!window.axe'))) await page.evaluate(axe.source);
  for (const [colorScheme, options] of [
    ['dark', { runOnly: ['color-contrast'] }],
    ['light', {}],
  ]) {
    await page.emulateMedia({ colorScheme });
    if (tour === 'true')
      await page.screenshot({ path: `${pictures}/${name}-${colorScheme}.png`, caret: 'initial', fullPage });
    const violations = await page.evaluate(
      async (given) => (await window.axe.run({ ...given, resultTypes: ['violations'] })).violations,
      options,
    );
    faults.push(...violations.map((one) => `${name}, ${colorScheme}: ${one.id}: ${one.nodes[0].html}`));
  }
  if (await page.evaluate('document.documentElement.scrollWidth > innerWidth')) faults.push(`${name}: too wide`);
}

/** Runs the steps in order, and exits. */
export async function scenario(...steps) {
  try {
    for (const step of steps) {
      await step();
      console.log(`${Math.round(process.uptime())} s: ${step.name}`);
    }
    assert.deepEqual(faults, []);
  } catch (failure) {
    process.exitCode = 1;
    console.log(failure, faults, await page.locator('body').innerText());
    await page.screenshot({ path: `${pictures}/failure.png` });
  }
  await browser.close();
  process.exit();
}
