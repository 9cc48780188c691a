/** Measures the memory of the app while a learner solves the rebuild of the shop. */
import { createAnswers, timeInApp } from './answers.ts'
import { launchOnStartPage, withDesktopApp } from './desktop-app.ts'
import { measureProcessTreePeakMb } from './process-tree.ts'
import type { Sample } from './suites.ts'

export async function measure(): Promise<Sample> {
  const [answer] = await createAnswers(['reference-shop'], 'rebuild')
  return withDesktopApp(async (app) => {
    const { page, process: main } = await launchOnStartPage(app)
    const peakMb = await measureProcessTreePeakMb(main.child.pid!, () => timeInApp(page, answer!))
    return { 'solve-memory': peakMb }
  })
}
