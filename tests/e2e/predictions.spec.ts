/** Tests the order of a prediction's options, and answers that were saved for other wordings. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from './fixtures.ts'

test('keeps the order of the options and the outcome of a saved answer', async ({ orrery }) => {
  orrery.preferExplore()
  const saved = { 'Who hears of this order?': { said: 'An earlier option', shown: 'Nobody, ever' } }
  const data = orrery.dataFolder
  mkdirSync(data, { recursive: true })
  writeFileSync(path.join(data, 'answers.json'), JSON.stringify({ 'transactional-outbox': saved }))
  const page = await orrery.open('#transactional-outbox')
  const question = page.getByRole('region', { name: 'What do you expect?' })
  await expect(question.locator('.wrong')).toContainText('An earlier option')
  await expect(question.locator('.right').getByRole('link')).toBeVisible()

  await question.getByRole('button', { name: 'Reset question' }).click()
  const options = question.getByRole('listitem').getByRole('button')
  await expect(options).toHaveCount(3)
  const order = await options.allInnerTexts()
  await page.reload()
  await expect(options).toHaveText(order)

  await options.first().focus()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(question).toContainText(`${order[1]} Your answer`)
})
