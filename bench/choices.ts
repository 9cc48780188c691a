/** Measures the choices of a reader in a worked answer. */
import { followLink, launchOnStartPage, timeUntilShown, withDesktopApp } from './desktop-app.ts'
import { median } from './statistics.ts'
import type { Sample } from './suites.ts'

const readingMs = 8_000
const verdict = '.board[data-run]'
const options = ['Hash the URL', 'make the code and the key unique', 'A synchronous standby']

export function measure(): Promise<Sample> {
  return withDesktopApp(async (app) => {
    const { page } = await launchOnStartPage(app)
    await followLink(page, '#/interview/url-shortener')
    await page.getByRole('link', { name: 'Read the answer' }).click()
    await page.getByRole('textbox').fill('4000')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'It gets two different codes.' }).click()
    const timesMs: number[] = []
    for (const name of options) {
      await page.waitForTimeout(readingMs)
      const choose = () => page.getByRole('button', { name }).click()
      timesMs.push(await timeUntilShown(page, verdict, choose))
    }
    return { choice: median(timesMs) }
  })
}
