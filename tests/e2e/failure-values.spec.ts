/** After a wrong answer, Solve shows the values of the failed run. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const shipped = readFileSync(
  path.join(e2eRepositoryRoot, 'patterns/rate-limiting/services/lib/token-bucket.ts'),
  'utf8',
)

test('a wrong answer shows its values, executions, and variables', async ({ orrery }) => {
  const page = await orrery.open('#rate-limiting?layout=solve', {
    viewport: { width: 1280, height: 720 },
  })
  const app = new AppPageObject(page)
  const exercise = new ExercisePageObject(app, 'cap-the-bucket')
  const values = app.code.locator('.mark-value')
  const executions = page.getByRole('region', { name: /^Each execution/ })
  const submit = async (code: string) => {
    await app.focusEditor()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.insertText(shipped.replace('return Math.min(burst,', code))
    await expect(values).toHaveCount(0)
    await expect(page.getByText('These values are outdated')).toBeVisible()
    await exercise.grade()
  }
  await exercise.enter()

  await test.step('a warm-up shows the values of unchanged lines only on request', async () => {
    await exercise.grade()
    const show = page.getByRole('button', { name: 'Show the values of the failed run' })
    await expect(show).toBeVisible()
    await expect(values.or(executions)).toHaveCount(0)
    await show.click()
    await expect(values.filter({ hasText: 'nowMs =' }).first()).toBeVisible()
  })

  await test.step('the changed line shows its operands without a click', async () => {
    await submit('return Math.min(limit,')
    await expect(values.filter({ hasText: 'min(50,' })).toBeInViewport({ ratio: 1 })
    await expect(executions).toContainText(/line 13.*the 6 requests that this requirement counts/)
    await expect(executions.getByRole('option', { selected: true })).toContainText('5.013')
    await expect(page.getByRole('region', { name: 'Variables' })).toContainText(/burst\s*5/)
  })

  await test.step('a variable, a line number, and the keys lead to more values', async () => {
    await app.lines.locator('.view-line', { hasText: 'Math.min(limit' }).getByText('limit').hover()
    await expect(page.locator('.monaco-hover:visible')).toContainText('limit = 50')
    await page.keyboard.press('Escape')
    await app.code.locator('.line-numbers', { hasText: /^11$/ }).click()
    await expect(executions).toContainText('line 11')
    await page.keyboard.press('F10')
    await expect(executions).toContainText('line 12')
    await page.keyboard.press('F4')
    await expect(executions).toContainText('line 11')
    const trace = page.getByRole('button', { name: 'Trace', exact: true })
    await trace.press('Enter')
    await expect(page.getByRole('button', { name: 'Back to my code' })).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(trace).toBeFocused()
  })

  await test.step('an exception is shown at its line, and the next line is dimmed', async () => {
    await submit('bucket.last.ms = nowMs\nreturn Math.min(burst,')
    await expect(app.code.locator('.mark-value.fail').first()).toContainText('throws TypeError')
    await expect(
      app.code.locator('.mark-unexecuted', { hasText: 'tokensPerMs' }).first(),
    ).toBeVisible()
  })

  await test.step('an infinite loop shows its condition', async () => {
    await submit('while (burst < limit) nowMs++\nreturn Math.min(burst,')
    await expect(values.filter({ hasText: '5 < 50 is true' })).toBeVisible()
  })
})

test('the failing line stays in view when the values open below it', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?exercise=repair-the-relay', {
    viewport: { width: 1366, height: 768 },
  })
  const app = new AppPageObject(page)
  await new ExercisePageObject(app, 'repair-the-relay').grade()
  await page.getByRole('button', { name: 'Show the values of the failed run' }).click()
  await expect(page.getByRole('region', { name: 'Variables' })).toContainText('sequence')
  await expect(app.lines.locator('.view-line', { hasText: /await\s+publish/ })).toBeInViewport({
    ratio: 1,
  })
})
