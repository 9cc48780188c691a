/** Measures the waits of a learner who types edits in Explore and then sends requests. */
import type { Page } from '@playwright/test'
import {
  followLink,
  launchOnStartPage,
  timeNextFigure,
  timeUntilShown,
  withDesktopApp,
} from './desktop-app.ts'
import { readProcessTreeMb } from './process-tree.ts'
import { median } from './statistics.ts'
import { editedLabs, type Sample } from './suites.ts'

const firstTypingMs = 5_000
const laterTypingMs = 1_000
const readingMs = 1_500
const repetitions = 2
/** Matches once the run has ended and has been compared with the original. */
const verdict = '.edit-outcome:not(:has(> p.dim)) .result-verdict:not([data-status=running])'

/** Adds a statement at the end of the open file, and runs it without a pause. */
export async function timeEdit(page: Page, number: number, typingMs: number): Promise<number> {
  const line = `\nconsole.log('edit ${number}')`
  await page.locator('.view-lines').last().click({ force: true })
  await page.keyboard.press('Control+End')
  await page.keyboard.type(line, { delay: typingMs / line.length })
  const run = () => page.keyboard.press('Control+Enter')
  const ms = await timeUntilShown(page, verdict, run, { disappearsFirst: true })
  await page.waitForTimeout(readingMs)
  return ms
}

/** Sends the request that the form suggests. */
async function timeSend(page: Page): Promise<number> {
  const send = page.locator('.run-result form button[type=submit]')
  const ms = await timeUntilShown(page, '.send-outcome', () => send.click(), {
    disappearsFirst: true,
  })
  await page.waitForTimeout(readingMs)
  return ms
}

export async function openInExplore(page: Page, lab: string): Promise<void> {
  await timeNextFigure(page, () => followLink(page, `#${lab}`))
  await page.locator('header').getByText('Explore', { exact: true }).click()
  await page.getByRole('tab', { name: /^Code/ }).click()
  await page.locator('.view-line').first().waitFor()
}

async function measureLab(page: Page, lab: string): Promise<Sample> {
  await openInExplore(page, lab)
  const first = await timeEdit(page, 0, firstTypingMs)
  const later: number[] = []
  for (let edit = 1; edit <= repetitions; edit++)
    later.push(await timeEdit(page, edit, laterTypingMs))
  await page.getByRole('tab', { name: /^Send/ }).click()
  const sent: number[] = []
  for (let input = 0; input < repetitions; input++) sent.push(await timeSend(page))
  await page.getByRole('tab', { name: /^Result/ }).click()
  await page.locator('header').getByText('Read', { exact: true }).click()
  return { [`first-${lab}`]: first, [`later-${lab}`]: median(later), [`send-${lab}`]: median(sent) }
}

export function measure(): Promise<Sample> {
  return withDesktopApp(async (app) => {
    const { page, process: main } = await launchOnStartPage(app)
    const sample: Record<string, number> = {}
    const sizesMb: number[] = []
    for (const lab of editedLabs) {
      Object.assign(sample, await measureLab(page, lab))
      sizesMb.push(readProcessTreeMb(main.child.pid!))
    }
    return { ...sample, 'editing-memory': Math.max(...sizesMb) }
  })
}
