/** Tests the page that runs transactions in every order. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'

const updates = 'update counters set n = n + 1 where id = ID;\n'.repeat(8)
const longSearch = [
  'create table counters (id integer primary key, n integer);',
  'insert into counters values (1, 0), (2, 0), (3, 0);',
  ...['1', '2', '3'].map((id) => `-- session s${id}\n${updates.replaceAll('ID', id)}`),
].join('\n')

test('finds a deadlock, steps through it, and keeps each text', async ({ orrery }) => {
  const page = await orrery.open('#/labs', { viewport: { width: 1366, height: 768 } })
  const result = page.getByRole('region', { name: 'Result' })
  const levels = result.locator('.race-levels button')
  const steps = result.getByRole('region', { name: 'Steps of the order' })
  const rows = result.getByRole('region', { name: 'Rows' })
  const lines = page.locator('.race-editor .view-lines')
  const ownFile = path.join(orrery.dataFolder, 'races', 'own.sql')
  const choose = async (name: string): Promise<void> => {
    await page.getByRole('combobox', { name: 'Example or your own transactions' }).click()
    await page.getByRole('option', { name, exact: true }).click()
  }
  const replaceText = async (text: string): Promise<void> => {
    await lines.click()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.insertText(text)
  }

  await test.step('each level has a verdict, and the order shows its waits', async () => {
    await page.getByRole('link', { name: 'Transactions in every order' }).click()
    await page.getByRole('button', { name: 'Run' }).click()
    await expect(levels).toHaveText([/^Read CommittedFailed.*deadlock/, /Failed/, /Failed/])
    await expect(result).toContainText(/Tried all \d+ orders/)
    await expect(steps).toContainText(
      /Waits for the row of accounts with id = \d, which session second/,
    )
    await expect(steps).toContainText('deadlock detected (40P01)')
  })

  await test.step('stepping marks the rows that differ', async () => {
    await page.getByRole('button', { name: 'Next step' }).click()
    await expect(rows).toContainText('Session second would read')
    await expect(rows.locator('[data-differs]')).toHaveCount(0)
    await page.keyboard.press('ArrowRight')
    await expect(rows.locator('[data-differs] td:last-child')).toHaveText(['40', '50'])
    expect(await findAxeViolations(page)).toEqual([])
    await page.keyboard.press('ArrowLeft')
    await expect(result).toContainText('After step 1 of')
  })

  await test.step('an edit outdates the result, and a mistake marks its line', async () => {
    await replaceText('-- session a\nselect 1;\n-- session b\nselec 2;')
    await expect(result).toContainText('This result is outdated')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(result).toContainText('Mistake in line 4')
    await expect(page.locator('.race-mistake-line')).toBeVisible()
  })

  await test.step('a stopped search is inconclusive', async () => {
    await choose('Your own transactions')
    await expect(lines).toContainText('Create your tables')
    await replaceText(longSearch)
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(result).toContainText('so far')
    await page.getByRole('button', { name: 'Stop' }).click()
    await expect(levels).toHaveText([/Inconclusive/, /Inconclusive/, /Inconclusive/])
    await expect(result).toContainText('because the search was stopped')
  })

  await test.step('each text is kept, and a reset can be undone', async () => {
    await choose('Deadlock (edited)')
    await expect(lines).toContainText('selec 2')
    await page.getByRole('button', { name: 'Reset' }).click()
    await expect(lines).toContainText('Two transfers')
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect(lines).toContainText('selec 2')
    await expect.poll(() => readFileSync(ownFile, 'utf8').replaceAll('\r', '')).toBe(longSearch)
  })

  await test.step('a stored text opens without running', async () => {
    writeFileSync(ownFile, '-- from elsewhere')
    await orrery.open('#/races/own')
    await expect(lines).toContainText('from elsewhere')
    await expect(result).toContainText('Can these transactions deadlock')
  })

  await test.step('the ACID lesson and Search lead to the page', async () => {
    await page.evaluate(() => location.assign('#acid-transactions'))
    const link = page.getByRole('link', { name: 'run its transactions in every order' })
    // A prediction hides the rest of the lesson until its answer is shown.
    await expect(async () => {
      await page.keyboard.press('u')
      await expect(link).toBeVisible({ timeout: 2_000 })
    }).toPass()
    await link.click()
    await expect(lines).toContainText('from elsewhere')
    await page.getByRole('link', { name: 'Labs', exact: true }).click()
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.insertText('deadlock')
    await page
      .getByRole('option', { name: /transactions in every order/i })
      .first()
      .click()
    await expect(result).toBeVisible()
  })
})
