/** A learner leaves an experiment in Explore for a note or the lesson, and finds it again. */
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('the note leaves an edited run in place, and the lesson offers it back', async ({
  orrery,
}) => {
  const page = await orrery.open('#retry?layout=explore')
  const panes = new AppPageObject(page)
  const variant = page.getByRole('button', { name: /^Variant/ })
  await panes.waitForRunEnd()
  await panes.show('Code')
  await panes.focusEditor()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.insertText("console.log('mine')\n")
  await panes.run()
  await expect(variant).toContainText('Your code')

  await panes.chooseInLabMenu('My note')
  const note = page.getByRole('dialog').getByRole('textbox', { name: 'Your note' })
  await expect(note).toBeFocused()
  await page.keyboard.type('It retries.')
  await page.keyboard.press('Escape')
  await expect(variant).toContainText('Your code')

  await panes.showLayout('Read')
  await panes.chooseInLabMenu('My note')
  await expect(panes.note.getByRole('textbox')).toHaveValue('It retries.')
  await expect(page).not.toHaveURL(/mine/)
  await panes.showLayout('Explore')
  await page.getByRole('button', { name: 'Return to my run' }).click()
  await expect(variant).toContainText('Your code')
})
