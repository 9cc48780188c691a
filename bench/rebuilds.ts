/** Measures the first submission of a correct rebuild in the app. */
import { createAnswers, timeInApp } from './answers.ts'
import { launchOnStartPage, withDesktopApp } from './desktop-app.ts'
import { editedLabs, type Sample } from './suites.ts'

export async function measure(): Promise<Sample> {
  const answers = await createAnswers(editedLabs, 'rebuild')
  return withDesktopApp(async (app) => {
    const { page } = await launchOnStartPage(app)
    const sample: Record<string, number> = {}
    for (const answer of answers) sample[`rebuild-${answer.lab}`] = await timeInApp(page, answer)
    return sample
  })
}
