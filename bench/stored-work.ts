/** Searches, and lists earlier work, with much stored work and with a hundredth of it. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { ApiTransport } from '../app/contract/client.ts'
import { uiUrl } from '../tests/e2e/desktop-app.ts'
import { writeHistory } from './cards.ts'
import { withDesktopApp } from './desktop-app.ts'
import { timeSearch } from './first-use.ts'
import type { Sample } from './suites.ts'

const measureWith = (cards: number, suffix: string): Promise<Sample> =>
  withDesktopApp(async (app) => {
    writeHistory(app.dataFolder, cards)
    mkdirSync(path.join(app.dataFolder, 'notes'))
    for (let index = 0; index < cards / 50; index++)
      writeFileSync(path.join(app.dataFolder, 'notes', `removed-${index}.md`), 'A note.')
    const { page } = await app.launch({ env: { ORRERY_BLANK_WINDOW: '1' } })
    await page.goto(`${uiUrl}#/review`)
    await page.locator('.own-cards li').first().waitFor()
    const earlierMs = await page.evaluate(async () => {
      const startMs = performance.now()
      await (window as unknown as { orrery: ApiTransport }).orrery.call('listEarlierWork', {})
      return performance.now() - startMs
    })
    const searchMs = await timeSearch(page, 'skip locked')
    return { [`stored-earlier${suffix}`]: earlierMs, [`stored-search${suffix}`]: searchMs }
  })

export const measure = async (): Promise<Sample> => ({
  ...(await measureWith(50, '-usual')),
  ...(await measureWith(5_000, '')),
})
