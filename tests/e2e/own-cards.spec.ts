/** A learner types answers on cards, and adds and edits cards from Review. */
import { expect, test } from './fixtures.ts'

test('a card is added, answered, and edited without losing its rating', async ({ orrery }) => {
  const page = await orrery.open('#/review')
  const button = (name: string | RegExp) => page.getByRole('button', { name })
  const dialog = page.getByRole('dialog')
  await button('Add a card').dblclick()
  await dialog.getByLabel('Question').fill('What is 2*3*4?')
  await dialog.getByLabel('Answer').fill('24')
  await expect(dialog.getByRole('region', { name: 'Preview' })).toContainText('What is 2*3*4?')
  await expect(dialog.getByRole('alert')).toHaveText('Choose a subject to save the card.')

  // Closing the form and reloading the window both keep the text.
  await page.keyboard.press('Escape')
  await expect(button('Continue the card')).toBeVisible()
  await button('Add a card').click()
  await expect(dialog.getByLabel('Answer')).toHaveValue('24')
  await page.reload()
  await button('Continue the card').click()
  await dialog.getByRole('combobox').click()
  await page.getByRole('option', { name: 'Retry', exact: true }).click()
  await button(/^Save/).click()
  const own = page.getByRole('region', { name: 'Your cards' })
  await expect(own).toContainText('What is 2*3*4?')

  await button('Review cards').click()
  const card = page.getByRole('article', { name: 'Card' })
  await expect(card).toBeFocused()
  for (const text of ['-1', '[a]', '"b"']) {
    await page.keyboard.type(text)
    await expect(card.getByRole('textbox')).toHaveValue(text)
    await card.getByRole('textbox').clear()
    await card.focus()
  }

  // Undo finds a card that was edited after its rating.
  for (const key of ['Space', '1']) await page.keyboard.press(key)
  const progress = page.getByRole('progressbar')
  await expect(progress).toHaveAttribute('aria-valuemax', '2')
  await button('Edit card').click()
  await dialog.getByLabel('Question').fill('What is 4*3*2?')
  await button(/^Save/).click()
  await expect(card).toContainText('What is 4*3*2?')
  await card.press('ControlOrMeta+z')
  await expect(progress).toHaveAttribute('aria-valuemax', '1')
  await expect(card).toBeFocused()

  await page.keyboard.type('round robin uses 24 queues')
  await expect(card.getByRole('textbox')).toHaveValue('round robin uses 24 queues')
  await page.keyboard.press('ControlOrMeta+Enter')
  await page.keyboard.press('3')
  await expect(card).toHaveCount(0)

  await page
    .locator('.top')
    .getByRole('link', { name: /^Review/ })
    .click()
  for (const question of ['What is 4!?', 'What is four factorial?']) {
    await own.getByRole('button', { name: 'Edit card' }).click()
    await dialog.getByLabel('Question').fill(question)
    await button(/^Save/).click()
    await expect(own.getByRole('listitem')).toHaveText([new RegExp(question.slice(0, 9))])
  }
  await page.reload()
  await expect(own).toContainText('four factorial')
  await expect(button('Continue the card')).toHaveCount(0)
  await expect(button('Review cards')).toHaveCount(0)
})
