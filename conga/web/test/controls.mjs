// Finds and operates the controls of a page by their roles and names.
import { page } from './browser.mjs';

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

/** A field is named by its label, or by its attribute in the XML. */
export async function fill(values, within = page) {
  for (const [label, value] of Object.entries(values)) {
    const field = within
      .getByLabel(label, { exact: true })
      .or(within.locator(`[name=${JSON.stringify(label)}]`))
      .first();
    const tag = await field.evaluate((element) => element.tagName);
    if (typeof value === 'boolean') await field.setChecked(value);
    else if (tag === 'FIELDSET') await field.locator(`[value="${value}"]`).check();
    else if (tag === 'SELECT') await field.selectOption(value);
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
