/** Measures the first search and the first edit, for which the app keeps little in memory. */
import type { Page } from '@playwright/test'
import { launchOnStartPage, withDesktopApp } from './desktop-app.ts'
import { openInExplore, timeEdit } from './editing.ts'
import type { Sample } from './suites.ts'

const typingMs = 2_000

/** The query is pasted, so the index has no time to load while the learner types. */
export async function timeSearch(page: Page, query: string): Promise<number> {
  const startMs = performance.now()
  await page.keyboard.press('Control+K')
  await page.locator('.palette-input').fill(query)
  // Code is found only in the index of texts.
  await page.waitForFunction(() => document.querySelector('.palette-list .sentence.mono'))
  const ms = performance.now() - startMs
  await page.keyboard.press('Escape')
  return ms
}

export function measure(): Promise<Sample> {
  return withDesktopApp(async (app) => {
    const { page } = await launchOnStartPage(app)
    const searchMs = await timeSearch(page, 'skip locked')
    await openInExplore(page, 'reference-shop')
    return { 'first-search': searchMs, 'first-edit': await timeEdit(page, 0, typingMs) }
  })
}
