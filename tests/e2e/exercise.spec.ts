/** Tests an exercise from a wrong solution, through its failing run, to a correct solution. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { findAxeViolations } from './axe.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const shipped = readFileSync(
  path.join(e2eRepositoryRoot, 'patterns/transactional-outbox/services/order.ts'),
  'utf8',
)
const marking =
  "await pool.query('update outbox set sent_at = now() where sequence = $1', [sequence])"
const deleting = "await pool.query('delete from outbox where sequence = $1', [sequence])"
const right = shipped.replace(marking, deleting)
const tooEarly = shipped
  .replace(`    ${marking}\n`, '')
  .replace('    await publish(', `    ${deleting}\n    await publish(`)

test('grades a wrong and a correct solution by keyboard', { tag: '@smoke' }, async ({ orrery }) => {
  const viewport = { width: 1280, height: 720 }
  const page = await orrery.open('#transactional-outbox?layout=solve', { viewport })
  const panes = new AppPageObject(page)
  const exercise = new ExercisePageObject(panes, 'tidy-outbox')
  const { task, result } = exercise
  const press = (name: string) => page.getByRole('button', { name }).press('Enter')
  const expectAccessible = async () =>
    expect(await findAxeViolations(page, { within: '.solve' })).toEqual([])
  await exercise.enter()
  await panes.expectCode('update outbox set sent_at')
  await task.getByText('Hint', { exact: true }).press('Enter')
  await expect(task.getByText('A row is safe to delete only after')).toBeVisible()

  await test.step('a failure says what happened and leaves room for the code', async () => {
    await panes.replaceCode(tooEarly)
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(result).toContainText('0 events were published for it')
    await expect(result).toContainText(/Scenario: .*order crashes/i)
    expect(await exercise.listMarks()).toContain('Not met')
    expect(await exercise.listMarks()).toContain('Not checked')
    const editor = await panes.code.locator('.code-view').boundingBox()
    expect(editor!.height / 20).toBeGreaterThanOrEqual(20)
    await expectAccessible()
  })

  await test.step('the failing run opens in the figure and then in Explore', async () => {
    await press('Figure')
    const moment = page.getByRole('region', { name: 'Failing run' })
    await expect(moment.locator('figcaption')).toBeVisible()
    await press('Open in Explore')
    await expect(page.locator('.playback-and-status')).toContainText('Not met')
    const { at, of } = await panes.event()
    expect(at).toBeGreaterThan(0)
    expect(at).toBeLessThan(of)
    await press('Back to the exercise')
  })

  await task.getByText('Solution', { exact: true }).press('Enter')
  await expect(task.locator('.removed').last()).toContainText('update outbox set sent_at')
  await expect(task.locator('.added').last()).toContainText('delete from outbox')

  await test.step('success answers the question and replaces the failing run', async () => {
    await panes.replaceCode(right)
    await expect(result).toContainText('Code changed')
    expect(await exercise.grade()).toMatch(/^Solved\. All \d+ runs passed\./)
    await expect(task).toContainText('You lose the record of which events')
    expect(new Set(await exercise.listMarks())).toEqual(new Set(['Met']))
    await expectAccessible()
    await panes.showLayout('Explore')
    await panes.waitForRunEnd()
    await expect(page.locator('.playback-and-status')).not.toContainText('Not met')
    await panes.showLayout('Solve')
    await press('Next:')
    await expect(page.getByRole('navigation', { name: 'Exercises' })).toContainText('Exercise 4')
  })

  await page.reload()
  await exercise.enter()
  await expect(task).toContainText('Solved')
})
