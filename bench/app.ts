/** Measures what a learner waits for in the desktop app, and the memory that the app keeps. */
import type { Page } from '@playwright/test'
import { compareWithBaseline, measureBaselineJob } from './baselines.ts'
import type { BenchmarkId } from './benchmark-list.ts'
import {
  followLink,
  launchOnStartPage,
  readProcessTreeMb,
  timeNextFigure,
  withDesktopApp,
} from './desktop-app.ts'
import { type BenchmarkResult, median } from './measure.ts'

/** The measured labs, each with the lab that precedes it on the interview path. */
const labs = {
  indexing: 'response-time',
  'load-balancer': 'availability',
  caching: 'degradation-point',
  'rate-limiting': 'content-delivery-network',
  consensus: 'cap-theorem',
  'saga-orchestrated': 'transactional-outbox',
}
/** A pause between actions, in which a learner would be reading. */
const readingMs = 4_000
const displayHz = 60

/** Moves the core's slider three times, each time to a value whose run is not cached. */
async function timeSlider(page: Page): Promise<number> {
  const skip = page.getByRole('button', { name: /^Skip/ }).filter({ visible: true })
  while ((await skip.count()) > 0) await skip.first().click()
  await page.waitForTimeout(readingMs)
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
    await page.waitForTimeout(800)
  }
  return median(times)
}

/** Plays the figure for three seconds, and returns its frames per second. */
async function measureFrameRate(page: Page): Promise<number> {
  await page.locator('.figure-scrubber input').press('Home')
  await page.locator('.figure-play').click()
  const rate = await page.evaluate(async () => {
    const startMs = await new Promise(requestAnimationFrame)
    for (let frames = 1; ; frames++) {
      const elapsedMs = (await new Promise(requestAnimationFrame)) - startMs
      if (elapsedMs > 3_000) return (1_000 * frames) / elapsedMs
    }
  })
  await page.locator('.figure-play').click()
  return rate
}

/** Returns the share of two seconds in which the window's main thread runs tasks. */
async function measureBusyShare(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  const readSeconds = async () => {
    const { metrics } = await session.send('Performance.getMetrics')
    return metrics.find(({ name }) => name === 'TaskDuration')!.value
  }
  await page.waitForTimeout(1_000)
  const before = await readSeconds()
  await page.waitForTimeout(2_000)
  return ((await readSeconds()) - before) / 2
}

/** Resolves with the page's time as soon as the editor shows a text. It runs in the page. */
function waitForCode(text: string): Promise<number> {
  return new Promise((resolve) => {
    const check = () => {
      if (!document.querySelector('.view-line')?.parentElement?.textContent?.includes(text)) return
      observer.disconnect()
      resolve(performance.now())
    }
    const observer = new MutationObserver(check)
    observer.observe(document, { subtree: true, childList: true })
    check()
  })
}

/** Starts a new app in Solve. The time begins when its window starts to load the page. */
function timeFirstCharacter(): Promise<number> {
  return withDesktopApp(async (app) => {
    const page = await app.open('#rate-limiting?layout=solve', { isCold: false })
    await page.evaluate(waitForCode, '')
    await page.evaluate(() =>
      document.querySelector<HTMLElement>('.monaco-editor [role=textbox]')!.focus(),
    )
    const [typedMs] = await Promise.all([page.evaluate(waitForCode, '~'), page.keyboard.press('~')])
    return typedMs
  })
}

export async function benchmarkApp(): Promise<BenchmarkResult[]> {
  const { open, slider, frames, busyShare } = await withDesktopApp(async (app) => {
    app.writePreferences({ course: 'interview' })
    const { page } = await launchOnStartPage(app)
    const times = { open: [] as number[], slider: [] as number[], frames: [] as number[] }
    for (const [lab, previous] of Object.entries(labs)) {
      await timeNextFigure(page, () => followLink(page, `#${previous}`))
      await page.waitForTimeout(2 * readingMs)
      times.open.push(await timeNextFigure(page, () => followLink(page, `#${lab}`)))
      times.slider.push(await timeSlider(page))
      times.frames.push(await measureFrameRate(page))
    }
    return { ...times, busyShare: await measureBusyShare(page) }
  })
  const typed: number[] = []
  while (typed.length < 3) typed.push(await timeFirstCharacter())
  const unit = await measureBaselineJob('wall')
  const compareTimes = (id: BenchmarkId, times: number[]) => {
    const amount = median(times)
    const text = `${amount.toFixed(0)} ms (slowest: ${Math.max(...times).toFixed(0)} ms)`
    return compareWithBaseline(id, { amount, text }, unit)
  }
  const rate = median(frames)
  return [
    compareTimes('app-open', open),
    compareTimes('app-slider', slider),
    compareWithBaseline(
      'app-frames',
      {
        amount: rate,
        text: `${rate.toFixed(0)} frames/s (slowest: ${Math.min(...frames).toFixed(0)})`,
      },
      { amount: displayHz, text: `${displayHz} Hz` },
    ),
    compareWithBaseline(
      'app-paused',
      { amount: busyShare, text: `${(1_000 * busyShare).toFixed(1)} ms per second` },
      { amount: 1, text: '1 s' },
    ),
    compareTimes('app-typed', typed),
  ]
}

export function benchmarkIdleMemory(): Promise<BenchmarkResult[]> {
  return withDesktopApp(async (app) => {
    const { page, process: main } = await launchOnStartPage(app)
    const measure = (suffix: string) => {
      const amount = readProcessTreeMb(main.child.pid!)
      return { amount, text: `${amount.toFixed(0)} MB${suffix}` }
    }
    const atStart = measure(' on the start page')
    await timeNextFigure(page, () => followLink(page, '#transactional-outbox'))
    await page.keyboard.press('x')
    const dialog = page.getByRole('dialog', { name: 'Search for failures' })
    await dialog.getByRole('button', { name: 'Search' }).click()
    await page.waitForTimeout(10_000)
    await dialog.getByRole('button', { name: 'Stop' }).click()
    await dialog.getByRole('button', { name: 'Stop' }).waitFor({ state: 'hidden' })
    await page.keyboard.press('Escape')
    await timeNextFigure(page, () => followLink(page, '#acid-transactions'))
    await page.waitForTimeout(120_000)
    return [compareWithBaseline('idle-memory', measure(''), atStart)]
  })
}
