/** Tests Copy as Markdown for a section of a course. */
import { expect, test } from './fixtures.ts'

test('copies what the learner sees of a section and of its run', async ({ orrery }) => {
  const page = await orrery.open('#/courses/cloud-patterns/transactional-outbox')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const note = page.locator('.course-note.current')
  const stage = page.locator('.course-stage')
  const copy = async (): Promise<string> => {
    await page.evaluate(() => navigator.clipboard.writeText(''))
    await note.getByRole('button', { name: 'Copy as Markdown' }).press('Enter')
    const read = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText())
    await expect.poll(read).not.toBe('')
    return read()
  }

  await expect(stage.locator('.figure-drawing')).toBeVisible()
  const asked = await copy()
  expect(asked).toMatch(/^# The dual-write problem\n/)
  expect(asked).toMatch(/^> \d\. It is stored and never shipped\.$/m)
  expect(asked).toContain("```ts\napp.post('/orders'")
  expect(asked).toContain('they would answer a prediction')
  expect(asked).not.toMatch(/Correct answer|Fails:|\*\*outbox\*\*/)

  await note.getByRole('button', { name: 'It is stored and never shipped.' }).click()
  await expect(note.getByRole('button', { name: 'Write it' })).toBeVisible()
  await expect.poll(copy).toContain('## History')
  const answered = await copy()
  expect(answered).toContain('Correct answer: It is stored and never shipped.')
  expect(answered).toMatch(/^ {2}Fails: Every stored order/m)
  // Neither the solution of the experiment nor its result has been shown.
  expect(answered).not.toMatch(/insert into outbox|relay publishes it after the restart/)
  await note.getByText('Hint', { exact: true }).click()
  expect(await copy()).toContain('insert into outbox')

  await page.getByRole('heading', { name: 'One row, many subscribers' }).click()
  await note.getByRole('textbox', { name: 'SQL' }).fill("select '```<b>' as mine")
  await note.getByRole('button', { name: 'Run SQL' }).click()
  await expect(note.getByRole('cell')).toHaveText('```<b>')
  expect(await copy()).toContain(
    "````sql\nselect '```<b>' as mine\n````\n\n````text\nmine\n```<b>\n1 row\n````",
  )
})
