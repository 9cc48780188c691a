/** Tests that SQL queries follow the timeline and cannot change data. */

import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('shows query results for the selected event and updates them with the timeline', async ({
  orrery,
}) => {
  orrery.preferExplore()
  const page = await orrery.open('#transactional-outbox')
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.variant('pattern')
  await panes.showFile('order.ts')
  await expect(panes.lines).toContainText('outbox')
  await panes.run()

  await page.getByRole('button', { name: 'SQL', exact: true }).click()
  const field = page.getByRole('textbox', { name: 'Query' })
  const answer = page.getByRole('region', { name: 'Query result' })
  const queryStatus = page.locator('.sql-standing')
  await expect(field).toBeFocused()
  await page.getByRole('combobox', { name: 'Database' }).click()
  await page.getByRole('option', { name: 'order', exact: true }).click()
  await field.fill('select count(*) as stored, null as nothing from orders')
  await field.press('ControlOrMeta+Enter')
  const stored = answer.locator('tbody td').first()
  await expect(stored).toHaveText(/^\d+$/)
  await expect(answer).toContainText('bigint')
  await expect(answer.locator('.null')).toHaveText('null')
  const atTheEnd = Number(await stored.textContent())
  expect(atTheEnd).toBeGreaterThan(2)
  // In the query field, the shortcut runs the query and does not start a new run.
  await panes.waitForRunEnd()

  // The result must belong to the event that is selected on the timeline.
  const settled = async () => {
    const { at } = await panes.event()
    const when = `Result for event ${at.toLocaleString('en')}`
    return (
      (await queryStatus.textContent()) === '1 row' &&
      (await queryStatus.getAttribute('title')) === when
    )
  }
  await panes.dragTo(0)
  await expect(stored).toHaveText('0')
  await expect.poll(settled).toBe(true)
  await panes.dragTo(0.2)
  await expect.poll(settled).toBe(true)
  const atAFifth = Number(await stored.textContent())
  expect(atAFifth).toBeGreaterThan(0)
  expect(atAFifth).toBeLessThan(atTheEnd)

  await field.fill('delete from orders')
  await field.press('ControlOrMeta+Enter')
  await expect(page.locator('.sql-problem')).toContainText('Queries are read-only')

  await page.getByRole('combobox', { name: 'Database' }).click()
  await page.getByRole('option', { name: 'The whole run' }).click()
  await page.getByRole('button', { name: 'Run query', exact: true }).click()
  await expect(answer).toContainText('shipping')
  await expect(queryStatus).toHaveAttribute('title', 'Result for the whole run')
})
