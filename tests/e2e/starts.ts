/** Starts of the window, timed from the beginning of the navigation to a lab's address. */
import { type BrowserContext, chromium, type Page } from '@playwright/test'
import { Orrery } from './orrery.ts'
import { Panes } from './panes.ts'
import { within } from './waits.ts'
import { expect, type Watch } from './window.ts'

/** When each was first in the page. */
export interface Start {
  readonly paintMs: number
  readonly textMs: number
  readonly codeMs: number
  /** A letter, typed after a click into the code as soon as there was any. */
  readonly typedMs: number
}

/** Is not in the code before it is typed. */
const letter = '~'
/** What a browser or a page has begun is over by then. */
const restMs = 1_500

/**
 * An Orrery, and a browser with a profile on the disk, both new. The tests' usual contexts are
 * private ones, with another cache than a reader has.
 */
export class Profile {
  readonly #orrery: Orrery
  readonly #context: BrowserContext
  #url: string | null = null

  private constructor(orrery: Orrery, context: BrowserContext) {
    this.#orrery = orrery
    this.#context = context
  }

  static async open(
    options: Parameters<typeof chromium.launchPersistentContext>[1],
    watch: Watch,
  ): Promise<Profile> {
    const orrery = new Orrery()
    orrery.preferTourDone()
    const context = await chromium.launchPersistentContext(`${orrery.folder}/browser`, options)
    await watch.follow(context)
    await context.addInitScript(noteTimes, letter)
    return new Profile(orrery, context)
  }

  /** Opens a lab in a new tab, the first time as soon as Orrery says where it is. */
  async start(lab: string): Promise<Start> {
    const page = await this.#context.newPage()
    await page.waitForTimeout(restMs)
    this.#url ??= await within(10, 'Orrery did not start', this.#orrery.start({ isCold: false }))
    await page.goto(`${this.#url}#${lab}`, { waitUntil: 'commit', timeout: 10_000 })
    const start = await within(15, 'no letter could be typed into the code', type(page))
    await within(20, 'the letter was not saved and taken back', takeBack(new Panes(page)))
    await page.close()
    return start
  }

  async remove(): Promise<void> {
    await this.#context.close()
    await this.#orrery.remove()
  }
}

/** What {@link noteTimes} leaves in the page. */
interface Noted {
  readonly orreryStart: Record<Exclude<keyof Start, 'paintMs'>, Promise<number>>
}

/** Runs in the page, before its program. */
function noteTimes(typed: string): void {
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
  Object.assign(window, { orreryStart } satisfies Noted)
}

async function type(page: Page): Promise<Start> {
  const { x, y } = await page.evaluate(async () => {
    await (window as unknown as Noted).orreryStart.codeMs
    const { left, top } = document.querySelector('.code-view')!.getBoundingClientRect()
    return { x: left + 200, y: top + 60 }
  })
  await page.mouse.click(x, y)
  await page.keyboard.press(letter)
  return page.evaluate(async () => {
    const { textMs, codeMs, typedMs } = (window as unknown as Noted).orreryStart
    const times = { textMs: await textMs, codeMs: await codeMs, typedMs: await typedMs }
    const [paint] = performance.getEntriesByName('first-contentful-paint')
    return { paintMs: paint?.startTime ?? Number.NaN, ...times }
  })
}

/** The next start finds the lab as it ships. */
async function takeBack(panes: Panes): Promise<void> {
  await expect(panes.status).toContainText('Saved')
  await panes.choose('Reset all files of the lab')
  await expect(panes.lines).not.toContainText(letter)
}
