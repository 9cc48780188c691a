/** Tests how a lesson controls the simulation view and hides the answers to its questions. */

import { copyLabWithFixtureLesson } from './copy-lab.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

// The lesson animates the run between its steps, which the other specs turn off.
test.use({ contextOptions: { reducedMotion: 'no-preference' } })

test('answers a question with the run, and follows the lesson', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open(copyLabWithFixtureLesson(orrery, 'transactional-outbox'), {
    viewport: { width: 1440, height: 900 },
  })
  const panes = new AppPageObject(page)
  const { note, bar } = panes
  const question = note.getByRole('region', { name: 'What do you expect?' })
  const follow = note.getByRole('button', { name: 'Follow lesson' })
  const moment = (name: string) => note.getByRole('link', { name, exact: true })

  await test.step('the first step starts its run, which Explore never hides', async () => {
    await expect(moment('the fifth order')).toHaveAttribute('aria-current', 'location')
    await expect(bar.getByRole('tab', { name: /^Requirements/ })).toHaveText(/^Requirements\s*2$/)
  })

  await test.step('the text that reveals the answer is hidden too', () => showAnswer(panes))

  await test.step('answering continues the run, and the answer is saved', async () => {
    await panes.show('Requirements')
    await question.getByRole('button', { name: 'It is shipped after' }).click()
    await expect(question.getByRole('status')).toContainText('Not quite.')
    await expect(question.getByRole('group')).toContainText('o-505 is stored, but 0 events')
    await expect(question).toContainText('Your answer')
    await expect(panes.checks.locator('li.failed')).toHaveCount(2)
    const { at, of } = await panes.event()
    expect(at).toBe(of)
  })

  await test.step('scrolling controls the view until the user interacts with it', async () => {
    await expect(follow).toHaveCount(0)
    await moment('in the table').scrollIntoViewIfNeeded()
    await moment('in the table').evaluate((link) => {
      const text = link.closest('article')!
      const topPx =
        link.closest('p')!.getBoundingClientRect().top - text.getBoundingClientRect().top
      text.scrollBy(0, topPx - 0.37 * text.clientHeight)
    })
    // A short scroll advances by one step, and a run block precedes this paragraph.
    await expect(question).not.toHaveClass(/current/)
    await note.getByRole('article').evaluate((text) => text.scrollBy(0, 30))
    await expect(moment('in the table')).toHaveAttribute('aria-current', 'location')
    await expect(panes.table('orders')).toContainText('o-505')
    await page.keyboard.press('Shift+ArrowRight')
    await expect(follow).toBeVisible()
    const { at } = await panes.event()
    const paragraph = note.locator('.current[data-moment]').first()
    const before = await paragraph.getAttribute('data-moment')
    await note.getByRole('article').evaluate((text) => text.scrollBy(0, -500))
    await expect(paragraph).not.toHaveAttribute('data-moment', before!)
    await panes.waitForRender()
    expect((await panes.event()).at).toBe(at)
    await follow.click()
    await expect(follow).toHaveCount(0)
    await expect(moment('the fifth order')).toHaveAttribute('aria-current', 'location')
  })

  await test.step('with all panes open, the lesson is one line that shortcuts advance', () =>
    readByKey(panes))
})

/**
 * Checks that a shortcut reveals the hidden text and that resetting the question hides it again.
 */
async function showAnswer({ page, note }: AppPageObject): Promise<void> {
  const answer = note.getByRole('link', { name: 'in the table', exact: true })
  await expect(answer).toBeHidden()
  await note.getByRole('heading', { name: 'How it works' }).click()
  await page.keyboard.press('u')
  await expect(answer).toBeVisible()
  await note.getByRole('button', { name: 'Reset question' }).click()
  await expect(answer).toBeHidden()
}

async function readByKey(panes: AppPageObject): Promise<void> {
  const { page, note } = panes
  await page.keyboard.press('i')
  await expect(note).toHaveCount(0)
  await page.keyboard.press('l')
  const line = page.getByRole('region', { name: 'Lesson' })
  await expect(line).toContainText('1 of')
  await page.keyboard.press('j')
  await page.keyboard.press('j')
  await expect(line).toContainText('The order is in the table')
  await expect(line).not.toContainText('Publishing the event first')
  await expect(panes.table('orders').locator('tr.added.fresh')).toContainText('o-505')
  await page.keyboard.press('i')
  await expect(note.getByRole('link', { name: 'in the table', exact: true })).toBeInViewport()
}

test('navigates to every lesson step except those that would reveal an answer', async ({
  orrery,
}) => {
  orrery.preferExplore()
  const page = await orrery.open(copyLabWithFixtureLesson(orrery, 'transactional-outbox'), {
    viewport: { width: 1440, height: 900 },
  })
  const panes = new AppPageObject(page)
  const { note, bar } = panes
  const rail = note.getByRole('slider', { name: 'Lesson steps' })
  const question = note.getByRole('region', { name: 'What do you expect?' })
  await panes.waitForRunEnd()
  await expect(page).toHaveTitle('Transactional outbox · Orrery')

  await rail.locator('i').nth(2).click()
  await expect(rail).toHaveAttribute('aria-valuenow', '1')
  await rail.press('ArrowDown')
  await expect(rail).toHaveAttribute('aria-valuetext', 'Step 6 of 14: How it works')
  await expect(note.locator('.current')).toBeInViewport()
  await expect(bar.getByRole('button', { name: /^Scenario: .*after publishing/ })).toBeVisible()
  await rail.press('Home')
  await expect(bar.getByRole('button', { name: /^Scenario: .*before publishing/ })).toBeVisible()

  // After the answer, the end of the run shows the lost order in both tables.
  await question.getByRole('button', { name: 'It is never shipped.' }).click()
  await expect(question).toContainText('It is never shipped. Your answer')
  const orders = bar.locator('.map-tray', { hasText: /^orders/ })
  await expect(orders.locator('.followed', { hasText: 'o-505' })).toBeVisible()
  expect(await orders.locator('i').count()).toBeGreaterThan(1)
  await expect(bar.locator('.map-tray .missing')).toContainText('o-505')
  await rail.locator('i').nth(2).click()
  await expect(note.locator('.current')).toContainText('has no record that its event')
  await expect(panes.table('orders')).toContainText('o-505')
})
