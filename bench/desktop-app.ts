/** Starts the built desktop app for a benchmark, and observes its window and its memory. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { chromiumFlags } from '../tests/e2e/browser.ts'
import { DesktopTestApp } from '../tests/e2e/desktop-app.ts'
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
  const window = await app.launch({ isCold: false })
  await window.page.locator('main a').first().waitFor()
  await window.page.waitForTimeout(6_000)
  return window
}

/** Returns the time from the action's first input event until the figure shows another run. */
export async function timeNextFigure(page: Page, action: () => Promise<unknown>): Promise<number> {
  const timing = await page.evaluateHandle(() => {
    const readRun = () => document.querySelector<HTMLElement>('figure[data-run]')?.dataset.run
    const before = readRun()
    let startMs = 0
    for (const type of ['keydown', 'click'])
      addEventListener(type, ({ timeStamp }) => (startMs ||= timeStamp), true)
    const elapsedMs = new Promise<number>((resolve, reject) => {
      const observer = new MutationObserver(() => {
        if ((readRun() ?? before) === before) return
        observer.disconnect()
        requestAnimationFrame(() => resolve(performance.now() - startMs))
      })
      observer.observe(document, { subtree: true, childList: true, attributes: true })
      setTimeout(() => reject(new Error(`The figure of ${location.hash} did not change.`)), 120_000)
    })
    elapsedMs.catch(() => {})
    return { elapsedMs }
  })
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

/** Returns the proportional set size of a process and its descendants in MB. It needs Linux. */
export function readProcessTreeMb(root: number): number {
  if (process.platform !== 'linux') throw new Error('The memory benchmark needs Linux.')
  const parents = execFileSync('ps', ['-eo', 'pid=,ppid='], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/ +/).map(Number))
  const sum = (pid: number): number => {
    const rollup = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8')
    const ownMb = Number(/^Pss: +(\d+)/m.exec(rollup)?.[1] ?? 0) / 1_024
    const children = parents.filter(([, parent]) => parent === pid)
    return children.reduce((total, [child]) => total + sum(child!), ownMb)
  }
  return sum(root)
}
