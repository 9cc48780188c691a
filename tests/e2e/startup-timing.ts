/** Measures UI startup, beginning with the navigation to a lab's URL. */
import { type BrowserContext, chromium, type Page } from '@playwright/test'
import { expect } from './fixtures.ts'
import type { PageViolationMonitor } from './page-monitor.ts'
import { AppPageObject } from './panes.ts'
import { awaitWithinSeconds } from './waits.ts'
import { WebTestApp } from './web-app.ts'

/** The times at which each part of the page first appeared. */
export interface StartupTimes {
  readonly paintMs: number
  readonly textMs: number
  readonly codeMs: number
  /** The time at which a character appeared that was typed as soon as the code was visible. */
  readonly typedMs: number
}

/** A character that does not occur in the lab's code. */
const marker = '~'
/** The time allowed for the startup work of the browser or page to finish. */
const settleMs = 1_500

/**
 * A new Orrery instance and a browser with a new on-disk profile. The default test contexts are
 * incognito, so their cache behaves differently from a user's.
 */
export class StartupBrowserProfile {
  readonly #orrery: WebTestApp
  readonly #context: BrowserContext
  #url: string | null = null

  private constructor(orrery: WebTestApp, context: BrowserContext) {
    this.#orrery = orrery
    this.#context = context
  }

  static async open(
    options: Parameters<typeof chromium.launchPersistentContext>[1],
    watch: PageViolationMonitor,
  ): Promise<StartupBrowserProfile> {
    const orrery: WebTestApp = new WebTestApp(() => context)
    orrery.preferExplore()
    const context = await chromium.launchPersistentContext(`${orrery.folder}/browser`, options)
    await watch.follow(context)
    await context.addInitScript(recordTimes, marker)
    return new StartupBrowserProfile(orrery, context)
  }

  /**
   * Opens a lab in a new tab. The first call starts Orrery and navigates as soon as it prints its
   * URL.
   */
  async start(lab: string): Promise<StartupTimes> {
    const page = await this.#context.newPage()
    await page.waitForTimeout(settleMs)
    this.#url ??= await awaitWithinSeconds(
      10,
      'Orrery did not start',
      this.#orrery.start({ isCold: false }),
    )
    await page.goto(`${this.#url}#${lab}`, { waitUntil: 'commit', timeout: 10_000 })
    const start = await awaitWithinSeconds(15, 'no letter could be typed into the code', type(page))
    await awaitWithinSeconds(
      20,
      'the letter was not saved and taken back',
      resetLab(new AppPageObject(page)),
    )
    await page.close()
    return start
  }

  async remove(): Promise<void> {
    await this.#context.close()
    await this.#orrery.remove()
  }
}

/** The global that {@link recordTimes} adds to the page. */
interface TimingGlobals {
  readonly orreryStart: Record<Exclude<keyof StartupTimes, 'paintMs'>, Promise<number>>
}

/** Runs in the page before the app's scripts. */
function recordTimes(typed: string): void {
  const first = (selector: string, text = '') =>
    new Promise<number>((resolve) => {
      const watch = new MutationObserver(() => {
        if (!document.querySelector(selector)?.textContent?.includes(text)) return
        watch.disconnect()
        resolve(performance.now())
      })
      watch.observe(document, { subtree: true, childList: true })
    })
  const orreryStart = {
    textMs: first('.lesson p'),
    codeMs: first('.view-line'),
    typedMs: first('.view-lines', typed),
  }
  Object.assign(window, { orreryStart } satisfies TimingGlobals)
}

async function type(page: Page): Promise<StartupTimes> {
  const { x, y } = await page.evaluate(async () => {
    await (window as unknown as TimingGlobals).orreryStart.codeMs
    const { left, top } = document.querySelector('.code-view')!.getBoundingClientRect()
    return { x: left + 200, y: top + 60 }
  })
  await page.mouse.click(x, y)
  await page.keyboard.press(marker)
  return page.evaluate(async () => {
    const { textMs, codeMs, typedMs } = (window as unknown as TimingGlobals).orreryStart
    const times = { textMs: await textMs, codeMs: await codeMs, typedMs: await typedMs }
    const [paint] = performance.getEntriesByName('first-contentful-paint')
    return { paintMs: paint?.startTime ?? Number.NaN, ...times }
  })
}

/** Resets the lab so that the next start sees the shipped code. */
async function resetLab(panes: AppPageObject): Promise<void> {
  await expect(panes.status).toContainText('Saved')
  await panes.choose('Reset all files of the lab')
  await expect(panes.lines).not.toContainText(marker)
}
