/** Tests reopening runs from earlier sessions on the Labs page and in a lab's history. */

import { expect, test } from './fixtures.ts'
import { findClippedElements } from './layout.ts'
import { AppPageObject } from './panes.ts'

test('keeps a run across a restart and replays it identically', async ({ orrery }) => {
  orrery.preferExplore()
  // With a variant in the URL, the app shows its code and the lesson does not start a run.
  let page = await orrery.open('#retry?variant=pattern')
  let panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.focusEditor()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('// tried on Tuesday')
  await expect(panes.status).toContainText('Saved')
  await panes.run()
  await orrery.quit()

  page = await orrery.open('#/labs')
  panes = new AppPageObject(page)
  const last = page.getByRole('region', { name: 'Recent runs' })
  const run = last.getByRole('button', { name: /with edited code/ })
  await expect(run).toContainText('Retry')
  await expect(run.locator('.run-variant')).toContainText('Your code')
  expect(await findClippedElements(page)).toEqual([])
  await run.click()
  const replay = page.locator('.replay-line')
  await expect(replay).toContainText('identical')
  await expect(page.getByRole('button', { name: 'Variant to run: replay' })).toBeVisible()

  await page.keyboard.press('b')
  const history = page.getByRole('region', { name: 'Runs', exact: true })
  await expect(history.locator('.kept-name')).toHaveCount(1)
  await expect(history.locator('.run-variant')).toHaveText([/^(?!Your code).+edited code/])
  await expect(history.locator('.kept-name')).toHaveText(/^seed \d/)
  await page.reload()
  await panes.waitForLab()
  await page.keyboard.press('b')
  const earlier = history.getByRole('region', { name: 'Earlier' })
  await earlier.getByRole('button').first().click()
  await expect(replay).toContainText('identical')
  await expect(earlier).toHaveCount(0)
})
