/** Tests the course pages. */
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'

test('edits and steps through a run beside a note, and resumes the course', async ({ orrery }) => {
  const page = await orrery.open('#/courses/large-scale-systems/performance')
  const note = page.locator('.course-note.current')
  const stage = page.locator('.course-stage')
  const show = (name: string) => stage.getByRole('button', { name, exact: true }).click()
  await expect(stage.locator('.figure-drawing')).toContainText('20 ms')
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

  await note.getByRole('button', { name: 'Apply and run' }).click()
  await expect(note).toContainText(/reports 29 ms \(\d+ ms with your code\)/)
  await stage.locator('.view-line', { hasText: /const\sresponseMs/ }).click()
  await page.keyboard.press('End')
  await page.keyboard.insertText("; throw new Error('broken')")
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(stage.locator('.edit-exception')).toContainText('broken')
  await show('Trace')
  const position = stage.getByText(/^Step [\d,]+ of/)
  await show('Route')
  await stage.locator('.trace-stop').last().click()
  const before = await position.innerText()
  await page.keyboard.press('ArrowLeft')
  await expect(position).not.toHaveText(before)
  await expect(page).toHaveURL(/performance\?section=response-time-distribution$/)
  await note.getByRole('link', { name: 'a busy server' }).click()
  await expect(note).toContainText(/reports 29 ms(?! \()/)

  await note.getByRole('link', { name: 'Read this in the lesson' }).click()
  await page.getByRole('button', { name: 'Skip to the paragraph' }).click()
  await expect(page.locator('.lesson .current')).toContainText('from fastest to slowest')
  await page.getByRole('link', { name: 'Courses' }).click()
  await expect(note).toContainText('Response time distribution')
  await page.getByRole('link', { name: 'Courses' }).click()
  await page.reload()
  await expect(note).toContainText('Response time distribution')
  await expect(page.locator('.course-outline progress')).toHaveAttribute('value', '1')

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('combobox').fill('riders join paid drivers')
  await page.getByRole('option', { name: /Clarifying questions/ }).click()
  await expect(stage).toContainText('Which five questions')
  // This worksheet has ten options, which must not take the key from the notes.
  await note.focus()
  await page.keyboard.press('j')
  await expect(note).toContainText('Why requirements matter')
})

test('opens the lines and the request of a note, and applies and undoes its edit', async ({
  orrery,
}) => {
  const page = await orrery.open(
    '#/courses/large-scale-systems/reliability?section=circuit-breakers',
  )
  const note = page.locator('.course-note.current')
  const getButton = (name: string) =>
    page.locator('.course-stage').getByRole('button', { name, exact: true })
  const apply = note.getByRole('button', { name: 'Apply and run' })
  const undo = note.getByRole('button', { name: 'Undo the change' })
  const editor = page.locator('.monaco-editor').first()
  await getButton('Trace').click()
  await expect(page.locator('.trace-line[aria-current]')).toContainText("transitionTo('open')")
  await apply.click()
  await expect(editor).toContainText('>= 500')
  await expect(page.locator('.changed-totals')).toContainText('Calls that timed out')
  await undo.click()
  await expect(getButton('Reset')).toBeDisabled()

  // Reading on keeps the tab, and undoes an edit that the learner has not added to.
  await apply.click()
  await expect(page.locator('.changed-totals')).toBeVisible()
  await page.keyboard.press('j')
  await expect(note).toContainText('Dead-letter queues')
  await expect(editor).not.toContainText('recordFailure')
  await expect(getButton('Code')).toHaveAttribute('aria-pressed', 'true')
  await page.keyboard.press('Shift+J')
  await expect(editor).toContainText('>= this.options.failureThreshold')

  await apply.click()
  await expect(page.locator('.changed-totals')).toBeVisible()
  await page.locator('.view-line', { hasText: /\[1\]\sConsecutive/ }).click()
  await page.keyboard.press('End')
  await page.keyboard.insertText(' (mine)')
  await undo.click()
  await expect(editor).toContainText('>= this.options.failureThreshold')
  await expect(editor).toContainText('(mine)')
  await getButton('Open in Explore').click()
  await expect(page).toHaveURL(/#circuit-breaker\?.*scenario=outage/)
})
