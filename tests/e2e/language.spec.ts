/** Tests switching the UI language, saving the choice, and setting `lang` for screen readers. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, isolatedTest, test } from './fixtures.ts'

test('switches to German and back by keyboard while the lesson stays in English', async ({
  orrery,
}) => {
  orrery.preferExplore()
  const page = await orrery.open('#retry')
  const root = page.locator('html')
  const heading = page.getByRole('heading', { level: 1, name: 'Retry' })
  await expect(heading).toBeVisible()
  await expect(root).toHaveAttribute('lang', 'en')

  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: 'Find' }).fill('deutsch')
  await expect(page.getByRole('option').first()).toContainText('Language: Deutsch')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: 'Darstellung' })).toBeVisible()
  await expect(root).toHaveAttribute('lang', 'de')
  await expect(heading).toBeVisible()
  expect(await heading.evaluate((element) => element.closest('[lang]')?.getAttribute('lang'))).toBe(
    'en',
  )
  const preferencesFile = path.join(orrery.dataFolder, 'preferences.json')
  await expect.poll(() => JSON.parse(readFileSync(preferencesFile, 'utf8')).language).toBe('de')

  await page.reload()
  await page.getByRole('button', { name: 'Darstellung' }).press('Enter')
  await page.getByRole('menuitemradio', { name: 'English' }).press('Enter')
  await expect(page.getByRole('button', { name: 'Appearance' })).toBeVisible()
  await expect(root).toHaveAttribute('lang', 'en')
})

test.describe('on a system in Austrian German', () => {
  test.use({ locale: 'de-AT' })

  isolatedTest('uses the system language on the first start', async ({ orrery }) => {
    const page = await orrery.open()
    await expect(page.getByRole('heading', { level: 1 }).last()).toContainText('Systementwurf')
  })
})
