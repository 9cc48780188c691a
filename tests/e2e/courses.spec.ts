/** Tests the course pages. */
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'

test('edits and steps through a run beside a note, and resumes the course', async ({ orrery }) => {
  const page = await orrery.open('#/courses/large-scale-systems/performance')
  const note = page.locator('.course-note.current')
  const stage = page.locator('.course-stage')
  const show = (name: string) => stage.getByRole('button', { name, exact: true }).click()
  await expect(stage.locator('.figure-drawing')).toContainText('20 ms')
  // K opens the parameters in a lab, but it must not leave a chapter.
  await page.keyboard.press('k')
  await page.keyboard.press('j')
  await expect(stage.locator('.figure-drawing')).toContainText('134 ms')
  expect(await findAxeViolations(page)).toEqual([])

  await show('Trace')
  const spans = stage.getByRole('listbox', { name: 'Spans of the request' })
  await stage.getByRole('button', { name: /^Followed request/ }).click()
  await page.getByRole('button', { name: 'Duration' }).click()
  await page.getByRole('listbox', { name: 'Requests' }).press('Enter')
  await expect(stage.locator('.trace-route')).toContainText('Starts after waiting')
  await show('Waterfall')
  await spans.getByText('queued', { exact: true }).click()
  const selected = spans.getByRole('option', { selected: true })
  await expect(selected).toContainText('queued')
  // The handler starts at the same event as its wait.
  await spans.press('ArrowUp')
  await expect(selected).toContainText('handler')

  await note.getByRole('button', { name: 'Show the change' }).click()
  await show('Run this change')
  await expect(note).toContainText(/records 29 ms \(\d+ ms with the change\)/)
  await show('Edit this code')
  await stage.locator('.view-line', { hasText: /const\sresponseMs/ }).click()
  await page.keyboard.press('End')
  await page.keyboard.insertText("; throw new Error('broken')")
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(stage.locator('.edit-exception')).toContainText('broken')
  await show('Trace')
  const position = stage.locator('.trace-line[aria-current]')
  await show('Route')
  await stage.locator('.trace-stop').last().click()
  const before = await position.innerText()
  await page.keyboard.press('ArrowLeft')
  await expect(position).not.toHaveText(before)
  await expect(page).toHaveURL(/performance\?section=response-time-distribution$/)
  await note.getByRole('link', { name: 'a busy server' }).click()
  await expect(note).toContainText(/records 29 ms(?! \()/)

  await note.getByText('Go deeper:').click()
  await expect(note).toContainText('from fastest to slowest')
  await note.getByRole('link', { name: 'Open the whole lesson' }).click()
  await page.getByRole('link', { name: 'Study' }).click()
  await expect(note).toContainText('Response time distribution')
  await page.getByRole('link', { name: 'Study' }).click()
  await page.reload()
  await page.getByRole('link', { name: 'Continue the course' }).click()
  await expect(note).toContainText('Response time distribution')
  // The first note was left, and the experiment of the second was run.
  await expect(page.locator('.outline-list [data-state=read]')).toHaveCount(2)

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('combobox').fill('clarifying questions')
  await page.getByRole('option', { name: /^Clarifying questions.*Large-scale/ }).click()
  await expect(stage).toContainText('Which five questions')
  // This worksheet has ten options, which must not take the key from the notes.
  await note.focus()
  await page.keyboard.press('j')
  await expect(note).toContainText('Why requirements matter')
})

test('keeps an answer if the learner leaves before it is evaluated', async ({ orrery }) => {
  const chapter = '#/courses/large-scale-systems/apis'
  const page = await orrery.open(chapter)
  const option = page.getByRole('button', { name: 'Not at any time' })
  // The question's lab is not open yet, and the page changes before it can load.
  await option.evaluate((button: HTMLElement) => {
    button.click()
    location.assign('#/')
  })
  await expect(page.locator('.course-note')).toHaveCount(0)
  await orrery.quit()

  const reopened = await orrery.open(`${chapter}?section=asynchronous-operations`)
  const question = reopened.locator('.course-note.current .question.judged')
  await expect(question.getByRole('status')).toContainText('Correct')
})
