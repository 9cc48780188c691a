/** Runs of other days: in the first page's last runs and in the lab's history, opened again. */
import { clipped } from './layout.ts'
import { Panes } from './panes.ts'
import { expect, test } from './window.ts'

test('history: a run outlives Orrery, and is the same when it is opened again', async ({
  context,
  orrery,
}) => {
  orrery.preferTourDone()
  const page = await context.newPage()
  // Whoever asks for a variant is shown its code, and the text makes no run of its own.
  await page.goto(`${await orrery.start()}#retry?variant=pattern`)
  const panes = new Panes(page)
  await panes.opened()
  await panes.lines.click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('// tried on Tuesday')
  await expect(panes.status).toContainText('Saved')
  await page.keyboard.press('ControlOrMeta+Enter')
  await panes.finished()
  await page.goto('about:blank')
  await orrery.stop()

  await page.goto(await orrery.start())
  const last = page.getByRole('region', { name: 'Your last runs' })
  const run = last.getByRole('button', { name: /with code of its own/ })
  await expect(run).toContainText('Retry')
  await expect(run.locator('.run-variant')).toContainText('mine')
  expect(await clipped(page)).toEqual([])
  await run.click()
  const replay = page.locator('.replay-line')
  await expect(replay).toContainText('identical', { timeout: 60_000 })
  await expect(page.getByRole('button', { name: 'Variant: replay' })).toBeVisible()

  await page.keyboard.press('b')
  const history = page.getByRole('region', { name: 'History' })
  await expect(history.locator('.kept-name')).toHaveCount(1)
  await expect(history.locator('.run-variant')).toHaveText([/^pattern.*code of its own/])
  await expect(history.locator('.kept-name')).toHaveText(/^seed \d/)
  await page.reload()
  await panes.opened()
  await page.keyboard.press('b')
  const earlier = history.getByRole('region', { name: 'Earlier' })
  await earlier.getByRole('button').first().click()
  await expect(replay).toContainText('identical', { timeout: 60_000 })
  await expect(earlier).toHaveCount(0)
})
