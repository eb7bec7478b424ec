// A running cluster of three with luci on the first node: several people, several windows, and the ways to log in.
import assert from 'node:assert/strict';
import { anotherUser, page, scenario } from './browser.mjs';
import { answer, dialog, fill, heading, open, press, see, settled } from './controls.mjs';
import { importCluster, ORIGIN, PASSWORD, sh } from './console.mjs';

const CLUSTER = ORIGIN + '/c/days';

async function logIn(window, user) {
  await window.goto(CLUSTER);
  await fill({ User: user, Password: PASSWORD }, window);
  await press('Log in', window);
  await see('Nodes in the cluster', window);
}

async function refusesAnAdministratorWhoCouldNotLogIn() {
  const token = (await sh(1, 'luci_admin init')).trim().split(' ').at(-1);
  const other = await anotherUser();
  await other.goto(ORIGIN);
  await other.getByRole('link', { name: 'Use a one-time password' }).click();
  await sh(1, 'useradd passwordless');
  for (const name of ['passwordless', 'carl']) {
    await other.reload();
    await fill({ 'One-time password': token, User: name }, other);
    await press('Create and log in', other);
    await see('this machine has no such account', other);
  }
  await fill({ Password: PASSWORD, repeated: 'correct horse batetry' }, other);
  await press('Create and log in', other);
  await see('The two passwords differ.', other);
  await fill({ repeated: PASSWORD }, other);
  await press('Create and log in', other);
  await see('Import a cluster', other);
}

async function neverReplacesAUser() {
  await sh(1, `useradd pam && echo 'pam:${PASSWORD}' | chpasswd`);
  await page.goto(ORIGIN + '/users');
  await press('Add user…');
  await fill({ Name: 'carl', 'System account of this machine': true, 'All clusters': 'OPERATOR' }, dialog);
  await press('Save', dialog);
  await see('this user exists already', dialog);
  await answer({ Name: 'pam' }, 'Save');
}

async function showsAFailureOnlyToItsOwner() {
  const other = await anotherUser();
  await logIn(other, 'pam');
  for (const number of [1, 2, 3]) await sh(number, "sed -i 's/^ *status)/reload) exit 1 ;; &/' /etc/init.d/worker-web");
  await page.goto(CLUSTER + '/activity');
  await other.goto(CLUSTER + '/services/service:web');
  await press('Reload…', other);
  await press('Reload', other.getByRole('dialog'));
  await other.locator('.messages .error').waitFor();
  await page.locator('tr', { hasText: /Reload web.*pam\s*failed/s }).waitFor();
  assert.equal(await page.locator('.messages .error').count(), 0);
}

async function logsInByCertificate() {
  await sh(
    1,
    'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=carl -keyout /run/key.pem -out /var/lib/luci/client-ca.pem',
  );
  await sh(1, '/etc/init.d/luci restart');
  const [cert, key] = [await sh(1, 'cat /var/lib/luci/client-ca.pem'), await sh(1, 'cat /run/key.pem')];
  const other = await anotherUser({
    clientCertificates: [{ origin: ORIGIN, cert: Buffer.from(cert), key: Buffer.from(key) }],
  });
  await other.goto(ORIGIN);
  await press('Log in with your certificate', other);
  await other.getByRole('link', { name: 'carl', exact: true }).waitFor();
}

/** The restart of luci has ended the session of the open page. */
async function goesOnAfterARestartOfLuci() {
  await dialog.getByLabel('Password').fill(PASSWORD);
  await dialog.getByLabel('Password').press('Enter');
  await dialog.waitFor({ state: 'detached' });
  await heading('Activity');
}

async function keepsTextThatAnotherWindowHasOvertaken() {
  await open('XML');
  await page.locator('.cm-content').waitFor();
  const second = await page.context().newPage();
  await second.goto(CLUSTER + '/settings');
  await second.getByLabel('Alias').fill('other');
  await second.getByLabel('Alias').blur();
  await see('Review draft', second);
  await page.locator('.cm-content').press('Control+End');
  await page.keyboard.insertText('<!-- typed -->');
  await see('This text is not saved.');
  await open('Review');
  await see('Text that you typed is not in the draft.');
  await open('XML');
  await press('Replace the draft with this text');
  await settled();
  await open('Review');
  await see('<!-- typed -->');
}

async function namesARollback() {
  await press('Apply');
  await see('Version 2 is applied.');
  await open('History');
  await press('Go back to 1');
  assert.equal(await page.getByLabel('Reason').inputValue(), 'rollback to version 1');
}

async function confirmsANewPassword() {
  await page.goto(ORIGIN + '/account');
  await press('Change password…');
  await answer({ 'New password': PASSWORD + '!', repeated: PASSWORD + '!' }, 'Save');
  await see('Your password is changed');
}

await scenario(
  importCluster,
  refusesAnAdministratorWhoCouldNotLogIn,
  neverReplacesAUser,
  showsAFailureOnlyToItsOwner,
  logsInByCertificate,
  goesOnAfterARestartOfLuci,
  keepsTextThatAnotherWindowHasOvertaken,
  namesARollback,
  confirmsANewPassword,
);
