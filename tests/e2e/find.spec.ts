/** Tests the full-text search, including keyboard use and typo tolerance. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from './fixtures.ts'

const folder = process.env.ORRERY_SHOTS

test('opens each search result at its location from any page', async ({ context, orrery }) => {
  orrery.preferTourDone()
  const data = path.join(orrery.folder, 'data')
  mkdirSync(path.join(data, 'notes'), { recursive: true })
  writeFileSync(path.join(data, 'notes', 'retry.md'), 'Ask Mira about jitter on Tuesday.\n')
  const page = await context.newPage()
  await page.goto(await orrery.start())
  const field = page.getByRole('combobox', { name: 'Find' })
  const first = page.getByRole('option').first()
  const search = async (query: string) => {
    await page.keyboard.press('Control+k')
    await field.fill(query)
  }

  // Shortcuts work only after the UI has rendered.
  await expect(page.getByRole('navigation', { name: 'Labs' })).toContainText('Retry')
  await search('circut braker')
  await expect(first).toContainText('Circuit breaker')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'Circuit breaker', level: 1 })).toBeVisible()

  await search('stripe idempotency-key')
  await expect(first).toContainText('Stripe takes an Idempotency-Key')
  if (folder) await page.screenshot({ path: `${folder}/find-light.png` })
  await page.keyboard.press('Enter')
  const highlight = page.getByRole('article', { name: 'Lesson' }).locator('.found')
  await expect(highlight).toContainText('Stripe')
  await expect(highlight).toBeInViewport()

  await search('mira tuesday')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('textbox', { name: 'Your note' })).toHaveValue(/Mira/)

  await search('fencing token who')
  await page.getByRole('option', { name: /What is a fencing token/ }).click()
  await expect(page.getByRole('article', { name: 'Card' })).toContainText('fencing token')

  await search('theme dark')
  await page.keyboard.press('Enter')
  await expect(field).toBeHidden()
  await search('order')
  await expect(first).toBeVisible()
  if (folder) await page.screenshot({ path: `${folder}/find-dark.png` })
})
