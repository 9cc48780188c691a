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

  await show('Code')
  await expect(stage.locator('.monaco-editor.focused')).toContainText('startedMs')
  await page.keyboard.press('End')
  await page.keyboard.insertText(' - 50')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(note).toContainText('reports 79 ms')
  await expect(stage.locator('.changed-check[data-failed]').first()).toBeVisible()
  await show('Trace')
  const position = stage.getByText(/^event [\d,]+ of/)
  const before = await position.innerText()
  await page.keyboard.press('ArrowLeft')
  await expect(position).not.toHaveText(before)
  await expect(page).toHaveURL(/performance\?section=response-time-distribution$/)
  await note.getByRole('link', { name: 'a busy server' }).click()
  await expect(note).toContainText('reports 29 ms')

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
  // This worksheet has an option J, which must not take the key from the notes.
  await note.focus()
  await page.keyboard.press('j')
  await expect(note).toContainText('Why requirements matter')
})
