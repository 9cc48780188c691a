/** Tests reading a lesson with motion: playback, steps, answer keys, a slider's goal, and cards. */
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('follows a lesson from its first step to its cards', async ({ orrery }) => {
  const page = await orrery.open('#load-balancer', { viewport: { width: 1440, height: 900 } })
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const { note, bar } = new AppPageObject(page)
  const drawing = bar.locator('.figure-drawing')
  const next = note.getByRole('button', { name: /^Next step/ })
  const question = note.getByRole('region', { name: 'What do you expect?' }).first()
  await expect(drawing).toContainText('round robin')

  await test.step('the steps play up to the question and stop there', async () => {
    await next.click()
    await expect(bar.getByRole('button', { name: 'Pause' })).toBeVisible()
    await page.keyboard.press('+')
    await expect(bar.getByRole('combobox', { name: 'Playback speed' })).toHaveText('2×')
    while (await next.isEnabled()) await next.click()
    await expect(question).toHaveClass(/current/)
    await expect(note.locator('.withheld-notice').first()).toBeVisible()
  })

  await test.step('a letter answers the question, and the figure keeps its size', async () => {
    await expect(bar).toContainText('The run continues when you answer.')
    const size = await drawing.boundingBox()
    await page.keyboard.press('b')
    await expect(question.getByRole('listitem').nth(1)).toContainText('Your answer')
    await page.keyboard.press('b')
    await expect(bar).not.toContainText('The run continues when you answer.')
    expect(await drawing.boundingBox()).toEqual(size)
  })

  await test.step('no row of an excerpt wraps', async () => {
    const heights = await note
      .locator('.code-row:visible')
      .evaluateAll((rows) => rows.map((row) => row.clientHeight))
    expect(Math.max(...heights)).toBe(19)
  })

  await test.step('the slider plots each attempt and confirms its goal', async () => {
    const task = note.locator('.paragraph-slider').first()
    await task.scrollIntoViewIfNeeded()
    for (const [value, verdict] of [
      ['2400', 'misses the requirement'],
      ['900', 'so does a higher value'],
      ['1300', 'You reached the goal with 1,300 ms.'],
    ] as const) {
      await task.getByRole('slider').fill(value)
      await expect(task.getByRole('status')).toContainText(verdict)
    }
    await expect(task.locator('.slider-attempts circle')).toHaveCount(4)
  })

  await test.step('the note takes the focus and leaves the lesson visible', async () => {
    await page
      .getByRole('banner')
      .getByRole('button', { name: /Load balanc/ })
      .click()
    await page.getByRole('menuitem', { name: 'My note' }).click()
    await expect(page.getByRole('menu')).toHaveCount(0)
    await page.keyboard.type('abc')
    await expect(note.getByRole('textbox')).toHaveValue('abc')
    await expect(note.getByRole('article', { name: 'Lesson' })).toBeInViewport({ ratio: 0.99 })
  })

  await test.step('a missed card returns before the deck ends', async () => {
    await page.getByRole('tab', { name: 'Cards' }).click()
    const card = page.getByRole('article', { name: 'Card' })
    await expect(card).toBeFocused()
    await card.getByRole('button', { name: 'Previous card' }).click()
    const missed = await card.locator('.card-question').innerText()
    for (const key of ['Space', '1']) await page.keyboard.press(key)
    await expect(page.getByRole('heading', { name: '1 card to repeat' })).toBeVisible()
    await expect(card).toContainText(missed)
    for (const key of ['Space', '3']) await page.keyboard.press(key)
    await expect(card).toHaveCount(0)
  })
})
