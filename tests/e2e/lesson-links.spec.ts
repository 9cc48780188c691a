/** Tests a lesson's event links, measured numbers, and questions. */
import type { Page } from '@playwright/test'
import { copyLabWithFixtureLesson } from './copy-lab.ts'
import { expect, test } from './fixtures.ts'
import type { OrreryTestApp } from './orrery.ts'
import { AppPageObject } from './panes.ts'

test('follows lesson links and answers a question by mouse', async ({ orrery }) => {
  const panes = await openCircuitBreaker(orrery)
  const { page, note } = panes
  const selected = panes.steps.getByRole('option', { selected: true })
  const moment = (name: string) => note.getByRole('link', { name, exact: true })

  await test.step('a link starts its run and selects its event', async () => {
    await moment('the breaker opens').click()
    await panes.waitForRunEnd()
    await expect(moment('the breaker opens')).toHaveAttribute('aria-current', 'location')
    const opened = await panes.event()
    await moment('That call').click()
    await expect(moment('That call')).toHaveAttribute('aria-current', 'location')
    await expect.poll(async () => (await panes.event()).at).toBeGreaterThan(opened.at)
    await moment('three timeouts').click()
    await expect(moment('three timeouts')).toHaveAttribute('aria-current', 'location')
    await panes.showSequence()
    await expect(selected).toContainText('502')
  })

  await test.step('a question hides its answer and then reveals it', async () => {
    const question = note.getByRole('region', { name: 'What do you expect?' })
    await expect(question.getByRole('link', { name: 'It keeps failing.' })).toHaveCount(0)
    await question.scrollIntoViewIfNeeded()
    await question.getByRole('button', { name: 'It recovers immediately.' }).click()
    await expect(question.getByRole('status')).toHaveText(
      'Not quite. The correct answer is “It keeps failing.”',
    )
    await expect(question).toContainText('Your answer')
    const answer = question.getByRole('link', { name: 'It keeps failing.' })
    await moment('returns to its normal speed').click()
    await answer.click()
    await expect(answer).toHaveAttribute('aria-current', 'location')
    await expect(panes.checks.locator('li.failed')).toContainText(['Checkout recovers after'])
  })

  await test.step('a parameter in the lesson starts a new run, and the changed numbers are marked', async () => {
    await note.getByRole('button', { name: /^5: Failure threshold/ }).click()
    const field = page.getByRole('textbox', { name: /Failure threshold/ })
    await field.fill('20')
    await field.press('Enter')
    await page.getByRole('button', { name: 'Run with this value' }).click()
    const number = note.getByRole('button', { name: /^20: Failure threshold/ })
    await expect(number).toBeVisible()
    await expect(note.locator('.run-number.own')).not.toHaveCount(1)
  })
})

test('follows lesson links and answers a question by keyboard', async ({ orrery }) => {
  const panes = await openCircuitBreaker(orrery)
  const { page, note } = panes
  const link = note.getByRole('link', { name: 'payments becomes unreachable' })
  await note.getByRole('article').focus()
  await tabTo(page, 'payments becomes unreachable')
  await page.keyboard.press('Enter')
  await panes.waitForRunEnd()
  await expect(link).toHaveAttribute('aria-current', 'location')
  await expect(link).toBeFocused()

  const question = note.getByRole('region', { name: 'What do you expect?' })
  await tabTo(page, 'It keeps failing.')
  await page.keyboard.press('Enter')
  await expect(question.getByRole('status')).toHaveText('Correct.')
  // The buttons have been removed, so the question takes the focus and Tab continues from there.
  await expect(question).toBeFocused()
  await tabTo(page, 'It keeps failing.')
  await page.keyboard.press('Enter')
  await expect(panes.checks.locator('li.failed')).toContainText(['Checkout recovers after'])
})

async function openCircuitBreaker(orrery: OrreryTestApp): Promise<AppPageObject> {
  orrery.preferExplore()
  const panes = new AppPageObject(
    await orrery.open(copyLabWithFixtureLesson(orrery, 'circuit-breaker')),
  )
  await panes.waitForLab()
  return panes
}

/** Presses Tab until the element with the given text has the focus. */
async function tabTo(page: Page, text: string): Promise<void> {
  for (let presses = 0; presses < 40; presses++) {
    if ((await page.locator(':focus').innerText()).trim() === text) return
    await page.keyboard.press('Tab')
  }
  throw new Error(`40 times Tab, and no "${text}"`)
}
