/** A learner describes a system in sentences, breaks a promise, and repairs it. */
import { readFileSync } from 'node:fs'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1280, height: 720 } })

test('the user models a system, tests it, and keeps it', async ({ orrery }) => {
  const page = await orrery.open('#/design')
  const app = new AppPageObject(page)
  const board = page.getByRole('region', { name: 'Architecture' })
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first()
  const field = (name: string) => page.getByRole('textbox', { name, exact: true })
  const choose = (name: string) => page.getByRole('menuitem', { name }).click()
  const expectAccessible = async () => expect.soft(await findAxeViolations(page)).toEqual([])
  const retry = page.locator('.requirement-list > li', { hasText: 'A retry adds no second row' })

  await test.step('sentences become a board, and an unfinished model is not tested', async () => {
    await button('New design').click()
    await field('Name of the design').fill('Bakery')
    await button('Add a table').click()
    await page.keyboard.type('order\nuser, Größe')
    await expect(button('Type of Größe: number')).toBeVisible()
    await page.keyboard.press('Enter')
    await button('Add an operation').click()
    await page.keyboard.type('buy\n')
    await button('Check').click()
    await expect(page.locator('.model-problem')).toContainText('buy has no steps')
    await button('Add a step').click()
    await choose('Add a row')
    await expect(board).toContainText('The busiest machine is')
  })

  await test.step('a new step takes the focus, and a stray word changes nothing', async () => {
    await button('Add a step').click()
    await choose('Call a provider')
    await expect(page.getByRole('menu')).toHaveCount(0)
    await expect(field('name')).toBeFocused()
    await button('Undo').click()
    await page.keyboard.type('email')
    await expect(board).toContainText('The busiest machine is')
  })

  await test.step('an increment can make a column a number', async () => {
    await button('Add a table').click()
    await page.keyboard.type('recurring donation plans\ncampaign, pledged\n')
    const table = button(/^Table recurring/).locator('.board-table-head')
    expect(await table.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0)
    await button('Add a step').click()
    await choose('Increment')
    await page.keyboard.press('Escape')
    await page
      .getByRole('button', { name: /^table:/ })
      .last()
      .click()
    await page.getByRole('menuitemradio', { name: 'recurring' }).click()
    await page.getByRole('button', { name: /^column:/ }).click()
    await page.getByRole('menuitemradio', { name: /pledged.*changes to number/ }).click()
    await expect(button('column: pledged')).toBeVisible()
    while (await table.isVisible()) await button('Undo').click()
  })

  await test.step('the stepper opens in the operation, and not in a call of the test', async () => {
    await button('Step through a request').click()
    await expect(page.getByText(/^handle buy/).first()).toBeVisible()
    await button('Back to my design').click()
  })

  await test.step('a broken promise leads to its table', async () => {
    await button('Check').click()
    await expect(retry).toHaveAttribute('data-state', 'failed')
    await expect(button('Show the history')).toBeVisible()
    await expectAccessible()
    await button('Indexes of order').click()
    await page.getByLabel('Index on request_id').getByText('unique').click()
    await page.keyboard.press('Escape')
    await expect(page.getByText('The design has changed since these results.')).toBeVisible()
  })

  await test.step('the index survives a new name and an undone deletion', async () => {
    await button(/^order user/).click()
    await field('Table name').fill('sales')
    await page.keyboard.press('Enter')
    await button('Delete the table').click()
    await expect(board).toContainText('Choose a table for this step.')
    await button('Undo').click()
    await expect(button('table: sales')).toBeVisible()
    await expect(page.getByText('Unique: request_id')).toBeVisible()
  })

  await test.step('an export of a deleted design can be imported and found', async () => {
    const download = page.waitForEvent('download')
    await button('Export and other actions').click()
    await choose('Export the board')
    const buffer = readFileSync(await (await download).path())
    await button('Export and other actions').click()
    await choose('Delete the design')
    await expect(page.getByText('Deleted designs', { exact: true })).toBeVisible()
    await expectAccessible()
    const file = { name: 'board.json', mimeType: 'application/json', buffer }
    await app.chooseFile(file, () => button('Import a board').click())
    await expect(page.getByText('Unique: request_id')).toBeVisible()
    await page.getByRole('link', { name: 'Design', exact: true }).click()
    await app.choose('Bakery')
  })

  await test.step('the repaired promise holds in the code', async () => {
    await page.getByRole('tab', { name: 'Code' }).click()
    await button('Continue in code').click()
    await expect(button('Back to the whiteboard')).toBeVisible()
    await button('Check').click()
    await expect(retry).toContainText(/Held in \d+ probes/)
  })
})
