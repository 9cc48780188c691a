import type { Page } from '@playwright/test'
import { followLink, launchOnStartPage, timeNextFigure, withDesktopApp } from './desktop-app.ts'
import { median } from './statistics.ts'
import type { Sample } from './suites.ts'

/** The labs whose first runs take longest. */
const slowLabs = ['indexing', 'cqrs', 'ambassador', 'acid-transactions']
const typicalLab = 'load-balancer'
/** A pause between actions, in which a learner would be reading. */
const readingMs = 2_000

/** Moves the core's slider three times, each time to a value whose run is not cached. */
async function timeSlider(page: Page): Promise<number> {
  const show = page.getByRole('button', { name: /^Show the answer/ }).filter({ visible: true })
  for (let shown = 0; (await show.count()) > 0; shown++) {
    await show.first().click()
    await page.locator('.question.judged').nth(shown).waitFor()
  }
  const paragraph = page.locator('[data-moment]:has(.paragraph-slider)').first()
  await paragraph.getByRole('link').first().click()
  await page.waitForTimeout(readingMs)
  const slider = paragraph.getByRole('slider').first()
  await slider.focus()
  const steps = await slider.evaluate(({ max, value, step }: HTMLInputElement) =>
    Math.floor((Number(max) - Number(value)) / Number(step)),
  )
  const times: number[] = []
  for (let move = 0; move < (steps === 0 ? 3 : Math.min(3, steps)); move++) {
    const key = steps === 0 ? 'ArrowLeft' : 'ArrowRight'
    times.push(await timeNextFigure(page, () => page.keyboard.press(key)))
    await page.waitForTimeout(300)
  }
  return median(times)
}

export function measure(): Promise<Sample> {
  return withDesktopApp(async (app) => {
    const { page } = await launchOnStartPage(app)
    const timeOpening = async (lab: string) => {
      const ms = await timeNextFigure(page, () => followLink(page, `#${lab}`))
      await page.waitForTimeout(readingMs)
      return ms
    }
    const open = await timeOpening(typicalLab)
    const slider = await timeSlider(page)
    const times: number[] = []
    for (const lab of slowLabs) times.push(await timeOpening(lab))
    return { open, slider, 'open-slowest': Math.max(...times) }
  })
}
