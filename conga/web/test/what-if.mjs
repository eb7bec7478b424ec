// Steps about the board and its predictions. They expect three members, and the service web on amcluster3.
import assert from 'node:assert/strict';
import { inspect, page } from './browser.mjs';
import { dialog, fill, open, press, row, see } from './controls.mjs';

const board = page.locator('.board');

/** Replaces a text in the draft, or discards the draft. */
async function editDraft(...replacement) {
  await page.evaluate(async ([from, to]) => {
    const path = '/api/v1/clusters/factory/draft';
    const { csrf } = await (await fetch('/api/v1/session')).json();
    const { revision, text } = await (await fetch(path)).json();
    await fetch(path, {
      method: from ? 'PUT' : 'DELETE',
      headers: { 'Content-Type': 'application/json', 'X-CSRF-Token': csrf },
      body: JSON.stringify({ revision, text: text.replace(from, to) }),
    });
  }, replacement);
  await page.reload();
}

export async function predictsFailures() {
  await open('Overview');
  await row(/^If it fails.*Nothing moves.*Nothing moves.*Moves: web/);
  await editDraft('<service name="web"', '<service name="web" needs="gpu=1"');
  await editDraft('nodeid="3"', 'nodeid="3" capacity="gpu=1"');
  await press('What if… amcluster3');
  await see('moves from amcluster3 to amcluster2', dialog);
  await fill({ 'With your draft applied': true }, dialog);
  await see('Goes down: web.', dialog);
  await see('amcluster1: needs gpu=1', dialog);
  await inspect('what-if');
  await fill({ amcluster2: true }, dialog);
  await see('Quorum is lost', dialog);
  await editDraft();

  await page.setViewportSize({ width: 375, height: 800 });
  await see('started', board);
  assert.ok(await board.evaluate((element) => element.scrollWidth <= element.clientWidth), 'the board fits a phone');
  await page.setViewportSize({ width: 1360, height: 800 });
}

/** While amcluster2 and amcluster3 are drained. */
export async function offersNoNodeThatCannotTakeTheService() {
  await open('Overview');
  await row(/^web amcluster1 started cannot take it cannot take it/);
  await see('Goes down: web.', board);
  await press('started', board);
  await press('Move…');
  await see('would fail', dialog);
  await see('amcluster2 cannot take it: drained', dialog);
  await press('Close');
}
