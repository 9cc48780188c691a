/** Creates answers to exercises, and measures how long the app grades them. */

import path from 'node:path'
import type { Page } from '@playwright/test'
import type { ApiTransport } from '../app/contract/client.ts'
import { createSupervisor } from '../app/judge/create-supervisor.ts'
import type {
  ExerciseDescription,
  ExerciseSolution,
  GradingDoneReport,
} from '../app/model/protocol/exercise-types.ts'
import type { Edit } from '../app/model/sdk/orrery.d.ts'
import { SeededRandom } from '../app/simulation/engine/random.ts'
import { buildAnswerCode } from '../app/simulation/judging/exercise/exercise-files.ts'
import { createLabProcessForker, systemClock } from '../workers/fork-lab-process.ts'
import { readLabFiles } from '../workers/read-labs.ts'
import { followLink } from './desktop-app.ts'

/** The time between opening an exercise and submitting the answer. */
const workingMs = 6_000

export interface Answer {
  readonly lab: string
  readonly exercise: string
  readonly code: Readonly<Record<string, string>>
  readonly isCorrect: boolean
}

interface Choice {
  readonly exercise: ExerciseDescription
  readonly edits: readonly Edit[]
  readonly isCorrect: boolean
}

type Chooser = (
  exercises: readonly ExerciseDescription[],
  solutions: readonly ExerciseSolution[],
) => Choice | undefined

async function chooseAnswers(labs: readonly string[], choose: Chooser): Promise<Answer[]> {
  const fork = createLabProcessForker(path.resolve('out/workers/lab.process.js'), 'cold')
  const supervisor = createSupervisor({ fork, clock: systemClock, spares: 0 })
  const answers: Answer[] = []
  for (const id of labs) {
    const lab = readLabFiles('patterns', id)
    const { lab: description, solutions = [] } = await supervisor.describe(lab)
    const choice = choose(description!.exercises, solutions)
    if (choice === undefined) continue
    const { exercise, edits, isCorrect } = choice
    // An exact copy of the reference solution would need fewer runs than a learner's answer.
    const files = Object.entries(buildAnswerCode(lab.files, exercise, edits))
      .filter(([file]) => exercise.editable!.includes(file))
      .map(([file, text]) => [file, `${text}\n// This is the learner's version.\n`])
    answers.push({ lab: id, exercise: exercise.id, code: Object.fromEntries(files), isCorrect })
  }
  supervisor.close()
  return answers
}

/** Answers the first exercise of that level in each lab. */
export const createAnswers = (labs: readonly string[], level: string): Promise<Answer[]> =>
  chooseAnswers(labs, (exercises, solutions) => {
    const exercise = exercises.find((it) => it.level === level)!
    const { edits } = solutions.find((solution) => solution.exercise === exercise.id)!
    return { exercise, edits, isCorrect: true }
  })

/** Draws one of the shipped wrong answers of each lab. */
export function drawWrongAnswers(labs: readonly string[]): Promise<Answer[]> {
  const random = new SeededRandom(1, 0)
  return chooseAnswers(labs, (exercises, solutions) => {
    const choices = solutions.flatMap(({ exercise: id, wrong }) => {
      const exercise = exercises.find((it) => it.id === id)!
      return wrong.map(({ edits }) => ({ exercise, edits, isCorrect: false }))
    })
    return choices[random.below(choices.length || 1)]
  })
}

export async function timeInApp(page: Page, answer: Answer): Promise<number> {
  await followLink(page, `#${answer.lab}?exercise=${answer.exercise}`)
  await page.locator('.view-line').first().waitFor()
  await page.waitForTimeout(workingMs)
  return page.evaluate(async ({ isCorrect, ...params }) => {
    const { orrery } = window as unknown as { orrery: ApiTransport }
    const judged = new Promise<GradingDoneReport>((resolve) => {
      orrery.receive(
        (event, payload) => event === 'judged' && resolve(payload as GradingDoneReport),
      )
    })
    const startMs = performance.now()
    const response = await orrery.call('judgeExercise', params)
    if ('failure' in response) throw new Error(JSON.stringify(response))
    const { verdict } = await judged
    if (verdict.solved !== isCorrect || verdict.error)
      throw new Error(`The verdict is wrong: ${JSON.stringify(verdict)}`)
    return performance.now() - startMs
  }, answer)
}
