/** Tests an exercise from a wrong solution, through its failing run, to a correct solution. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { Locator } from '@playwright/test'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const shipped = readFileSync(
  path.join(e2eRepositoryRoot, 'patterns/transactional-outbox/services/order.ts'),
  'utf8',
)
const marking =
  "await db.query('update outbox set sent_at = now() where sequence = $1', [sequence])"
const deleting = "await db.query('delete from outbox where sequence = $1', [sequence])"
const right = shipped.replace(marking, deleting)
const tooEarly = shipped
  .replace(`    ${marking}\n`, '')
  .replace('    await resumeTrace(trace', `    ${deleting}\n    await resumeTrace(trace`)

const press = (button: Locator) => button.press('Enter')

test('grades a wrong and a correct solution by keyboard', { tag: '@smoke' }, async ({ orrery }) => {
  orrery.preferTourDone()
  const page = await orrery.open('#transactional-outbox')
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  const exercises = panes.note.getByRole('tab', { name: /^Exercises/ })
  await press(exercises)
  const card = panes.note.locator('.exercise', { hasText: 'Keep the outbox small' })
  const button = (name: string | RegExp) => card.getByRole('button', { name })
  const verdict = card.getByRole('status')
  await expect(button('Show a solution')).toHaveCount(0)
  await press(button('Hint'))
  await expect(card).toContainText('A row is safe to delete only after')

  await press(button('Go to the code'))
  await expect(page.getByRole('region', { name: 'Exercise answer' })).toBeVisible()
  await panes.replaceCode(tooEarly)
  await press(button('Check my solution'))
  await expect(verdict).toContainText('0 events were published for it', {
    timeout: 90_000,
  })
  await expect(verdict).toContainText(/run \d+: Order service crash .*, seed \d+/)

  await press(button('Show the failure'))
  await panes.waitForRunEnd()
  await expect(panes.checks.locator('li.failed').first()).toContainText(
    'every stored order is published',
  )
  const { at, of } = await panes.event()
  expect(at).toBeGreaterThan(0)
  expect(at).toBeLessThan(of)

  await press(button('Show a solution'))
  await expect(card.locator('.diff .removed').last()).toContainText('update outbox set sent_at')
  await expect(card.locator('.diff .added').last()).toContainText('delete from outbox')
  await expect(card).toContainText('You lose the record of which events')

  await panes.replaceCode(right)
  await expect(verdict).toContainText('Your code has changed since')
  await press(button('Check my solution'))
  await expect(verdict).toContainText(/Solved: all \d+ runs passed\./, { timeout: 90_000 })
  await page.reload()
  await press(exercises)
  await expect(card.getByRole('heading')).toContainText('solved')
})
