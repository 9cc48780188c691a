/** Measures how soon the app rejects the shipped wrong answers. */
import { existsSync, readdirSync } from 'node:fs'
import { drawWrongAnswers, timeInApp } from './answers.ts'
import { launchOnStartPage, withDesktopApp } from './desktop-app.ts'
import { median } from './statistics.ts'
import type { Sample } from './suites.ts'

export async function measure(): Promise<Sample> {
  const labs = readdirSync('patterns').filter((id) => existsSync(`patterns/${id}/exercises.ts`))
  const answers = await drawWrongAnswers(labs.sort().filter((_, index) => index % 4 === 0))
  return withDesktopApp(async (app) => {
    const { page } = await launchOnStartPage(app)
    const timesMs: number[] = []
    for (const answer of answers) timesMs.push(await timeInApp(page, answer))
    return { 'failure-median': median(timesMs), 'failure-slowest': Math.max(...timesMs) }
  })
}
