/** Tests the full-text search, including keyboard use, terms, and suggestions. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'

/** A lesson highlights a result for only two seconds, which polling can miss on a busy machine. */
async function watchHighlight(page: Page): Promise<() => Promise<string>> {
  const last = await page.evaluateHandle(() => {
    const seen = { text: '' }
    new MutationObserver(() => {
      const found = document.querySelector('[data-pane=note] article .found')
      seen.text = found?.textContent ?? seen.text
    }).observe(document, { attributeFilter: ['class'], childList: true, subtree: true })
    return seen
  })
  return () => last.evaluate(({ text }) => text)
}

test('opens each search result at its location from any page', async ({ orrery }) => {
  orrery.preferExplore()
  const data = orrery.dataFolder
  mkdirSync(path.join(data, 'notes'), { recursive: true })
  writeFileSync(path.join(data, 'notes', 'retry.md'), 'Ask Mira about jitter on Tuesday.\n')
  const page = await orrery.open('#/labs')
  const field = page.getByRole('combobox', { name: 'Find' })
  const first = page.getByRole('option').first()
  const search = async (query: string) => {
    await page.keyboard.press('Control+k')
    await field.fill(query)
  }

  // Shortcuts work only after the UI has rendered.
  await expect(page.getByRole('navigation', { name: 'Labs' })).toContainText('Retry')
  await search('circut braker')
  await expect(first).toContainText('Did you mean “Circuit breaker”?')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'Circuit breaker', level: 1 })).toBeVisible()

  const readHighlight = await watchHighlight(page)
  await search('stripe idempotency-key')
  await expect(first).toContainText('Stripe accepts an Idempotency-Key')
  await page.keyboard.press('Enter')
  await expect.poll(readHighlight).toContain('Stripe')
  await expect(page.getByRole('article').getByText('accepts an Idempotency-Key')).toBeInViewport()

  await search('mira tuesday')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('textbox', { name: 'Your note' })).toHaveValue(/Mira/)

  await search('fencing term protect failover')
  await page.getByRole('option', { name: /How does fencing with a term/ }).click()
  await expect(page.getByRole('article', { name: 'Card' })).toContainText('fencing with a term')

  await search('deadlock')
  const racePage = /^Run transactions in every order/
  await expect(page.getByRole('option').nth(1)).toHaveText(racePage)
  await field.fill('two transactions')
  await expect(first).toHaveText(racePage)

  await field.fill('theme dark')
  await page.keyboard.press('Enter')
  await expect(field).toBeHidden()
  await search('order')
  await expect(first).toBeVisible()
})

test('opens a term at its explanation and keeps predictions hidden', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#/labs', { viewport: { width: 1280, height: 720 } })
  await expect(page.getByRole('navigation', { name: 'Labs' })).toContainText('Retry')
  const dialog = page.getByRole('dialog')
  const field = page.getByRole('combobox', { name: 'Find' })
  const first = page.getByRole('option').first()
  const search = async (query: string) => {
    await expect(dialog).toHaveCount(0)
    await page.keyboard.press('Control+k')
    await field.fill(query)
  }
  const checkDialog = async () => {
    expect(await findAxeViolations(page, { within: '.palette' })).toEqual([])
  }

  const readHighlight = await watchHighlight(page)
  await search('hot partition')
  await expect(first).toContainText('A hot spot is')
  await page.keyboard.press('Enter')
  const lesson = page.getByRole('article', { name: 'Lesson' })
  await expect.poll(readHighlight).toContain('hot spot')
  await expect(lesson.getByText('hot spot').locator('visible=true').first()).toBeInViewport()

  // This sentence answers the lesson's first prediction. Quotes exclude the related labs.
  const spoiler = '"hash values have the same remainder"'
  await search(spoiler)
  await expect(dialog).toContainText('Nothing matches')
  await page.keyboard.press('Escape')
  await lesson.getByRole('button', { name: /About a fifth/ }).click()
  await search(spoiler)
  await expect(first).toContainText('hash values have the same remainder')

  await field.fill('2PC')
  await expect(first).toContainText('Two-phase commit')
  await checkDialog()
  await field.fill('idempetency')
  await expect(first).toContainText('Did you mean “idempotency”?')

  await page.emulateMedia({ colorScheme: 'dark' })
  // No lesson explains this term, so the dialog shows its definition.
  await field.fill('DDoS')
  await expect(first).toContainText('Distributed denial of service')
  await page.keyboard.press('Enter')
  const definition = dialog.getByRole('article', { name: 'Distributed denial of service' })
  await expect(definition).toBeFocused()
  await checkDialog()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(field).toBeFocused()
  await expect(field).toHaveValue('DDoS')
  await first.click()
  await definition.getByRole('button', { name: /Rate limiting/i }).click()
  await expect(page.getByRole('heading', { name: /Rate limiting/i, level: 1 })).toBeVisible()
})

test('the name of a language finds the exercises that have starters', async ({ orrery }) => {
  const page = await orrery.open('#/labs')
  await expect(page.getByRole('navigation', { name: 'Labs' })).toContainText('Retry')
  await page.keyboard.press('ControlOrMeta+k')
  const dialog = page.getByRole('dialog', { name: 'Find' })
  for (const name of ['Go', 'Java', 'Python']) {
    await dialog.getByRole('combobox').fill(name.toLowerCase())
    const offers = dialog.getByRole('option').filter({ hasText: `Solve this exercise in ${name}.` })
    await expect(offers).toHaveCount(5)
  }
  await page.keyboard.press('Enter')
  await expect(page.locator('.program-language [aria-pressed=true]')).toHaveText('Python')
})
