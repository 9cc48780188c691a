/** Opens Home and Review with a long history of cards and with a short one. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { uiUrl } from '../tests/e2e/desktop-app.ts'
import { timeUntilShown, withDesktopApp } from './desktop-app.ts'
import type { Sample } from './suites.ts'

const dayMs = 86_400_000
const labs = ['retry', 'caching', 'sharding', 'replication', 'idempotency']

/** Each card has ten reviews, whose dates and grades differ between cards. */
export function writeHistory(folder: string, count: number): void {
  const cards = Array.from({ length: count }, (_, index) => ({
    lab: labs[index % labs.length]!,
    question: `What happens in case ${index} if the response is lost after the commit?`,
    answer: 'The client repeats the request, so the server must recognize it.',
    source: '#/review',
  }))
  const reviews = Array.from({ length: 10 * count }, (_, index) => {
    const { lab, question } = cards[index % count]!
    const daysAgo = 400 - 38 * Math.floor(index / count) - ((index * 7) % 31)
    const at = new Date(Date.now() - daysAgo * dayMs).toISOString()
    return { lab, question, grade: [3, 3, 4, 2, 3, 1, 3][(index + Math.floor(index / 11)) % 7], at }
  })
  mkdirSync(folder, { recursive: true })
  for (const [name, lines] of Object.entries({ cards, reviews })) {
    const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('')
    writeFileSync(path.join(folder, `${name}.jsonl`), text)
  }
}

const measurePages = (count: number, suffix: string): Promise<Sample> =>
  withDesktopApp(async (app) => {
    writeHistory(app.dataFolder, count)
    const { page } = await app.launch({ env: { ORRERY_BLANK_WINDOW: '1' } })
    const startMs = performance.now()
    await page.goto(uiUrl)
    await page.locator('.front-review').waitFor()
    const homeMs = performance.now() - startMs
    await page.waitForTimeout(3_000)
    const link = page.locator('.top').getByRole('link', { name: /^Review/ })
    const reviewMs = await timeUntilShown(page, '.review-page .due', () => link.click())
    await page.waitForTimeout(2_000)
    const longestMs = await page.evaluate(() => {
      const observer = new PerformanceObserver(() => {})
      observer.observe({ type: 'longtask', buffered: true })
      return Math.max(0, ...observer.takeRecords().map(({ duration }) => duration))
    })
    return {
      [`cards-home${suffix}`]: homeMs,
      [`cards-review${suffix}`]: reviewMs,
      [`cards-block${suffix}`]: longestMs,
    }
  })

export const measure = async (): Promise<Sample> => ({
  ...(await measurePages(50, '-usual')),
  ...(await measurePages(5_000, '')),
})
