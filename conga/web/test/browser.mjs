// A user in Chromium. The Java test that starts a scenario owns the machines, and runs what `request` prints.
import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

const [executablePath, pictures] = process.argv.slice(2);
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
export const page = await browser.newPage({
  ignoreHTTPSErrors: true,
  locale: 'en',
  reducedMotion: 'reduce',
  viewport: { width: 1360, height: 800 },
});
page.setDefaultTimeout(120_000);
page.on('pageerror', (error) => faults.push(error.stack));
page.on('console', (message) => /Content Security Policy/.test(message.text()) && faults.push(message.text()));

export const dialog = page.getByRole('dialog').last();
export const box = (name) => page.getByRole('group', { name, exact: true });
export const see = (text, within = page) => within.getByText(text).first().waitFor();
export const heading = (name) => page.getByRole('heading', { name, level: 1 }).waitFor();
export const row = (name) => page.getByRole('row', { name }).first().waitFor();
export const settled = () => page.locator('main[aria-busy=true]').waitFor({ state: 'detached' });
export const press = (name, within = page) => within.getByRole('button', { name, exact: true }).first().click();

export async function open(name, item) {
  await page.getByRole('navigation').getByRole('link', { name, exact: true }).click();
  if (item) await page.getByRole('main').getByRole('link', { name: item, exact: true }).click();
  await settled();
}

export async function fill(values, within = page) {
  for (const [label, value] of Object.entries(values)) {
    const field = within.getByLabel(label, { exact: true }).first();
    if (typeof value === 'boolean') await field.setChecked(value);
    else if (await field.evaluate((element) => element.tagName === 'SELECT')) await field.selectOption(value);
    else await field.fill(value);
    await field.blur();
    await settled();
  }
}

/** Fills in the open dialog and waits until it has closed. */
export async function answer(values, verb) {
  await fill(values, dialog);
  await press(verb, dialog);
  await dialog.waitFor({ state: 'detached' });
}

export async function add(button, values, within = page) {
  await press(button, within);
  await answer(values, 'Add');
}

/** Checks the page with axe and takes its picture, in both themes. */
export async function inspect(name) {
  await page.getByRole('status').first().waitFor({ state: 'detached' });
  if (!(await page.evaluate('!!window.axe'))) await page.evaluate(axe.source);
  for (const [colorScheme, options] of [
    ['dark', { runOnly: ['color-contrast'] }],
    ['light', {}],
  ]) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: `${pictures}/${name}-${colorScheme}.png`, caret: 'initial' });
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
