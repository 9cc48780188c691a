/** Tests the comparison of edited code with the reference solution. */

import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('shows where edited code diverges from the pattern and compares the metrics', async ({
  orrery,
}) => {
  orrery.preferExplore()
  const page = await orrery.open('#transactional-outbox')
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.variant('pattern')
  // Add one statement per order at the start of the handler.
  await panes.caretAfter("app.post('/orders', async")
  await page.keyboard.press('Enter')
  await page.keyboard.insertText("await pool.query('select 1')")
  await expect(panes.status).toContainText('Saved')
  await panes.run()
  await panes.clearFocus()
  await page.keyboard.press('m')
  await expect(page.getByRole('tabpanel', { name: 'Compare' })).toBeFocused()

  const view = page.getByRole('region', { name: 'Comparison' })
  await expect(view).toContainText('Choose what to compare the current run with')
  await view.locator('.compare-choices [data-variant=pattern]').click()
  await view.getByRole('button', { name: 'Events', exact: true }).click()
  await expect(view).toContainText(/The runs diverge at event \d+/)

  // The statement exists only in run A, and the timeline moves to it.
  await view.getByRole('button', { name: 'go to event' }).click()
  const events = view.getByRole('listbox', { name: 'Events of both runs' })
  const selected = events.getByRole('option', { selected: true })
  await expect(selected).toContainText('only in A')
  await expect(selected).toContainText('select 1')
  const { at } = await panes.event()
  expect(at).toBeGreaterThan(1)
  await page.keyboard.press('F7')
  await expect.poll(async () => (await panes.event()).at).toBeGreaterThan(at)
  await page.keyboard.press('Shift+F7')
  await expect.poll(async () => (await panes.event()).at).toBe(at)

  await view.getByRole('button', { name: 'Counters' }).click()
  const row = (name: string) => view.getByRole('row', { name: new RegExp(`^${name}`) })
  // Run B, the pattern, has fewer statements.
  await expect(row('SQL statements').first()).toContainText('−')
  // The number of requests is unchanged.
  await expect(row('Client requests')).toContainText('=')
  await view.getByRole('button', { name: 'Outcomes' }).click()
  await view.getByRole('button', { name: /requirements have the same result/ }).click()
  await expect(row('every stored order is published')).toContainText(/passed.*passed/)
})
