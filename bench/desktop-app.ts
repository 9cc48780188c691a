import type { Page } from '@playwright/test'
import { chromiumFlags } from '../tests/e2e/browser.ts'
import { DesktopTestApp, uiUrl } from '../tests/e2e/desktop-app.ts'
import type { DesktopWindow } from '../tests/e2e/desktop-window.ts'
import { openDisplay } from '../tests/e2e/display.ts'
import { missingDesktopReason } from '../tests/e2e/electron.ts'

/** Calls `measure` with an app that has an empty data folder and has not started yet. */
export async function withDesktopApp<T>(measure: (app: DesktopTestApp) => Promise<T>): Promise<T> {
  if (missingDesktopReason !== null) throw new Error(missingDesktopReason)
  const display = await openDisplay()
  const app = new DesktopTestApp({
    environment: display.environment,
    switches: chromiumFlags,
    page: {},
    locale: 'en-US',
    monitor: async () => {},
  })
  try {
    return await measure(app)
  } finally {
    await app.remove()
    await display.close()
  }
}

/** Starts the app as a user does, so that its lab processes warm up, and waits for that. */
export async function launchOnStartPage(app: DesktopTestApp): Promise<DesktopWindow> {
  // Playwright can wait forever if it attaches during the window's first navigation.
  const window = await app.launch({ env: { ORRERY_BLANK_WINDOW: '1' } })
  await window.page.goto(uiUrl)
  await window.page.locator('main a').first().waitFor()
  await window.page.waitForTimeout(6_000)
  return window
}

/** Returns the time from the action's first input event until the figure shows another run. */
export const timeNextFigure = (page: Page, action: () => Promise<unknown>): Promise<number> =>
  timeUntilShown(page, 'figure[data-run]', action)

/** Like `timeNextFigure`, but waits until an element appears or names another run. */
export async function timeUntilShown(
  page: Page,
  selector: string,
  action: () => Promise<unknown>,
  { disappearsFirst = false } = {},
): Promise<number> {
  const timing = await page.evaluateHandle(
    ({ selector, disappearsFirst }) => {
      const readRun = () => {
        const element = document.querySelector<HTMLElement>(selector)
        return element && (element.dataset.run ?? '')
      }
      let before = readRun()
      let startMs = 0
      for (const type of ['keydown', 'click'])
        addEventListener(type, ({ timeStamp }) => (startMs ||= timeStamp), true)
      const elapsedMs = new Promise<number>((resolve, reject) => {
        const observer = new MutationObserver(() => {
          if (disappearsFirst && readRun() === null) before = null
          if ((readRun() ?? before) === before) return
          observer.disconnect()
          requestAnimationFrame(() => resolve(performance.now() - startMs))
        })
        observer.observe(document, { subtree: true, childList: true, attributes: true })
        setTimeout(() => reject(new Error(`${location.hash} did not show ${selector}.`)), 120_000)
      })
      elapsedMs.catch(() => {})
      return { elapsedMs }
    },
    { selector, disappearsFirst },
  )
  await action()
  return timing.evaluate(({ elapsedMs }) => elapsedMs)
}

/** Follows a link to an address in the app. */
export function followLink(page: Page, address: string): Promise<void> {
  return page.evaluate((href) => {
    const link = Object.assign(document.createElement('a'), { href })
    document.body.append(link)
    link.click()
    link.remove()
  }, address)
}
