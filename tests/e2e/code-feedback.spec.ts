/** Tests what the app says after a suggested edit and after a mistake in the language. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { findAxeViolations } from './axe.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const viewport = { width: 1440, height: 900 }

test('applies a suggested edit and switches between the two runs', async ({ orrery }) => {
  const page = await orrery.open('#idempotency', { viewport: { width: 1280, height: 760 } })
  const panes = new AppPageObject(page)
  const outcome = page.getByRole('region', { name: 'What the change did' })
  const caption = panes.bar.locator('figcaption')
  await expect(caption).toBeVisible()
  await panes.note
    .getByRole('button', { name: /^Show the answer/ })
    .first()
    .click()
  await panes.note.getByRole('button', { name: 'Edit and run' }).first().click()
  const button = (name: string) => panes.bar.getByRole('button', { name, exact: true })
  await button('Run this change').click()
  await expect(outcome.locator('.result-headline')).toContainText(/Passes.*Fails/)
  await expect(page.locator('.suggestion-diff ins')).toBeInViewport()
  await button('Figure').click()
  await expect(caption).toContainText('With the change')
  await panes.bar.getByRole('group', { name: 'Variant' }).getByRole('button').first().click()
  await expect(caption).not.toContainText('With the change')
  await button('With the change').click()
  await expect(caption).toContainText('With the change')
  await button('Code').click()
  await button('Compare all totals').click()
  await expect(outcome.getByRole('row', { name: /stored response/ })).toHaveText(/1\s*0/)
  await outcome.getByRole('button', { name: 'Show why' }).first().click()
  expect(await findAxeViolations(page, { within: '.edit-outcome' })).toEqual([])
})

test('a typed suggestion runs in its own scenario', async ({ orrery }) => {
  const page = await orrery.open('#two-phase-commit', { viewport })
  const { bar, note } = new AppPageObject(page)
  const caption = bar.locator('figcaption')
  await expect(caption).toBeVisible()
  const edit = note.getByRole('button', { name: 'Edit and run' }).first()
  if (!(await edit.isVisible()))
    await note
      .getByRole('button', { name: /^Show the answer/ })
      .first()
      .click()
  await note.getByText('sends the decision').first().click()
  await expect(caption).toContainText('In the second phase')
  // A real click could scroll the lesson to another paragraph.
  await edit.dispatchEvent('click')
  await bar.getByRole('button', { name: 'Write it' }).click()
  await expect(page.locator('.monaco-editor:focus-within')).toHaveCount(1)
  await page.keyboard.insertText("const status = 'committed'; console.log(status) // ")
  await page.keyboard.press('ControlOrMeta+Enter')
  await bar.getByRole('tab', { name: /^Output \d/ }).click()
  await expect(bar.getByRole('region', { name: 'Output' })).toContainText('committed')
  await bar.getByRole('button', { name: 'Figure', exact: true }).click()
  await expect(caption).toContainText('Your code · Coordinator crash after the decision')
})

const gateway = readFileSync(
  path.join(e2eRepositoryRoot, 'patterns/response-time/services/gateway.ts'),
  'utf8',
)
const createGateway = (declaration: string) =>
  gateway.replace('const arrivedMs', `console.log('received', page)\n  ${declaration}`)

test('explains an exception, shows the output, and draws the repaired system', async ({
  orrery,
}) => {
  const page = await orrery.open('#response-time?layout=solve', { viewport })
  const panes = new AppPageObject(page)
  const exercise = new ExercisePageObject(panes, 'time-the-wait')
  const { result } = exercise
  await exercise.enter()
  await exercise.typeAnswer(createGateway('long arrivedMs'))
  expect(await exercise.grade()).toContain('this looks like Java')

  await exercise.typeAnswer(createGateway('arrivedMs'))
  expect(await exercise.grade()).toMatch(/^ReferenceError: arrivedMs is not defined.*line \d+/s)
  await expect(result.getByRole('region', { name: 'Output' })).toContainText('received')
  await expect(result.getByRole('list', { name: 'Warnings' })).toContainText('const arrivedMs')
  expect(await exercise.listMarks()).toHaveLength(1)
  await page.getByRole('button', { name: 'Check my solution' }).press('ControlOrMeta+z')
  await expect(exercise.task).toBeVisible()

  await exercise.typeAnswer(`${gateway}console.log('looping'); for (;;);`)
  expect(await exercise.grade()).toContain('infinite loop')
  await expect(result.getByRole('region', { name: 'Output' })).toContainText('looping')

  await exercise.typeAnswer(`${createGateway('const arrivedMs')}Promise.resolve()`)
  await page.keyboard.press('ControlOrMeta+Enter')
  const repaired = page.getByRole('region', { name: 'Repaired system' })
  await expect(repaired.locator('figcaption')).toContainText(/your code/i)
  await expect(repaired.getByRole('slider')).not.toHaveValue('0')
  await expect(result.getByRole('region', { name: 'Output' })).toContainText('received')
  await expect(result.getByRole('list', { name: 'Warnings' })).toContainText('is not awaited')
  await expect(result.getByRole('button', { name: 'Back to my code' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(repaired).toHaveCount(0)
})

test('a warm-up also shows the values of a line that should have been removed', async ({
  orrery,
}) => {
  const page = await orrery.open('#message-queue?layout=solve', { viewport })
  const panes = new AppPageObject(page)
  await panes.lines.locator('.view-line', { hasText: 'JSON.parse' }).click()
  await page.keyboard.press('End')
  await page.keyboard.insertText('\nchannel.ack(message)')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(panes.lines).toContainText(/(ack\(\{.*){2}/)
})
