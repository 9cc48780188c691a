/** Measures the waits of a learner who reads consecutive course notes and tries each of them. */
import type { Page } from '@playwright/test'
import { followLink, launchOnStartPage, timeUntilShown, withDesktopApp } from './desktop-app.ts'
import { median } from './statistics.ts'
import type { Sample } from './suites.ts'

/** From here on, each note has another lab. */
const firstChapter = '#/courses/large-scale-systems/reliability'
const noteCount = 12
const readingMs = 4_000
const readingDiffMs = 2_000

async function selectNextNote(page: Page): Promise<void> {
  await page.keyboard.press('j')
  const isAtPractice = await page.evaluate(() => location.hash.endsWith('section=practice'))
  if (isAtPractice) await page.keyboard.press('j')
}

/** The selectors also fit version 0.7.0, which has other labels and offers Trace in fewer notes. */
export function measure(): Promise<Sample> {
  return withDesktopApp(async (app) => {
    const { page } = await launchOnStartPage(app)
    const [note, stage] = [page.locator('.course-note.current'), page.locator('.course-stage')]
    const getButton = (name: string) => stage.locator(`button:text-is("${name}")`)
    const times = { note: [] as number[], trace: [] as number[], apply: [] as number[] }
    for (let index = 0; index < noteCount; index++) {
      const select = () => (index === 0 ? followLink(page, firstChapter) : selectNextNote(page))
      times.note.push(await timeUntilShown(page, 'figure[data-run]:has(.figure-drawing)', select))
      await page.waitForTimeout(readingMs)
      const answer = note.locator('button:visible', { hasText: /^(Show the answer|Skip)/ })
      if ((await answer.count()) > 0) await answer.click()
      const values = '[aria-label=Variables][aria-busy=false]'
      if ((await getButton('Trace').count()) > 0)
        times.trace.push(await timeUntilShown(page, values, () => getButton('Trace').click()))
      await note.locator('.course-try button', { hasNotText: 'Write it' }).first().click()
      await page.waitForTimeout(readingDiffMs)
      const apply = () => stage.locator('.suggestion-head .primary').click()
      times.apply.push(await timeUntilShown(page, '.edit-outcome .result-headline', apply))
      await getButton('Figure').click()
      await page.waitForTimeout(500)
    }
    return { note: median(times.note), trace: median(times.trace), apply: median(times.apply) }
  })
}
