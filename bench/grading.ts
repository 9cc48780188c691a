/** Measures the first submission of a correct answer, in the app and on the command line. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type Answer, createAnswers, timeInApp } from './answers.ts'
import { createTemporaryFolder, timeCommand } from './command-line.ts'
import { withDesktopApp } from './desktop-app.ts'
import type { Sample } from './suites.ts'

/** The first extension of each lab is graded. Only the second lab uses SQL. */
const labs = ['circuit-breaker', 'caching']

function timeOnCommandLine({ lab, exercise, code }: Answer): number {
  const folder = createTemporaryFolder()
  for (const [file, text] of Object.entries(code)) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
    writeFileSync(path.join(folder, file), text)
  }
  return timeCommand('exercise', lab, exercise, '--code', folder)
}

export async function measure(): Promise<Sample> {
  const answers = await createAnswers(labs, 'extension')
  const sample = { 'grade-app': 0, 'grade-command': 0 }
  await withDesktopApp(async (app) => {
    const { page } = await app.launch()
    await page.locator('.figure-play').waitFor()
    for (const answer of answers)
      sample['grade-app'] += (await timeInApp(page, answer)) / labs.length
  })
  for (const answer of answers) sample['grade-command'] += timeOnCommandLine(answer) / labs.length
  return sample
}
