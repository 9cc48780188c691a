/** Measures the CPU time that the app uses while the learner does nothing. */
import { followLink, timeNextFigure, withDesktopApp } from './desktop-app.ts'
import { measureProcessTreeCpuMs } from './process-tree.ts'
import type { Sample } from './suites.ts'

export function measure(): Promise<Sample> {
  return withDesktopApp(async (app) => {
    const { page, process: main } = await app.launch()
    const play = page.locator('.figure-play[aria-label^=Play]')
    // The lab processes warm up while the figure plays for the first time.
    await page.waitForTimeout(15_000)
    await play.click()
    const home = await measureProcessTreeCpuMs(main.child.pid!, 5_000)
    await timeNextFigure(page, () => followLink(page, '#load-balancer'))
    await page.waitForTimeout(15_000)
    await play.waitFor()
    return { home, paused: await measureProcessTreeCpuMs(main.child.pid!, 20_000) }
  })
}
