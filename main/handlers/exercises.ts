/** What a window asks about exercises. */

import type { Handlers } from '../../app/contract/dispatcher.ts'
import { fail } from '../../app/contract/errors.ts'
import type { exerciseMethods } from '../../app/contract/exercises.ts'
import { changesOf } from '../../app/exercise/solution-diff.ts'
import { servicesOf } from '../../app/lab/lab-files.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import type { Desk } from '../labs/lab-service.ts'
import type { Runs } from '../run-manager.ts'
import type { Study } from '../storage/study.ts'
import type { UserFiles } from '../storage/user-files.ts'

/** Makes the handlers. */
export function exerciseHandlers(
  desk: Desk,
  files: UserFiles,
  runs: Runs,
  supervisor: Supervisor,
  { results }: Study,
): Pick<Handlers, keyof typeof exerciseMethods> {
  const known = async (lab: string, exercise: string) => {
    desk.requireConsent(await desk.lab(lab))
    const found = (await desk.exercises(lab)).find(({ id }) => id === exercise)
    if (found === undefined) throw fail('not-found', `${lab} has no exercise ${exercise}.`)
    return found
  }
  return {
    judgeExercise: async ({ lab, exercise, code, seeds }, caller) => {
      await known(lab, exercise)
      const attempt = await desk.attempt(lab, exercise, code)
      const asked = seeds === undefined ? attempt : { ...attempt, seeds }
      return runs.judge(asked, caller, (verdict) => {
        const { solved, error, measured } = verdict
        // What the lab has become meanwhile is told when it is looked at.
        if (solved) desk.markExercise(lab, exercise, true).catch(() => {})
        if (!solved && (error !== null || measured.length === 0)) return
        const at = new Date().toISOString()
        const result = { lab, exercise, at, solved, seeds: verdict.seeds }
        const kept = results.add({ ...result, measured: measured.map((one) => ({ ...one })) })
        kept.catch(({ message, detail }) => caller.emit('notice', { message, detail }))
      })
    },
    exerciseResults: ({ lab }) => ({ results: results.all().filter((one) => one.lab === lab) }),
    exerciseSolution: async ({ lab, exercise }) => {
      const { variant } = await known(lab, exercise)
      const { files: shipped } = await desk.lab(lab)
      const { solutions = [], error } = await supervisor.describe(shipped)
      const solution = solutions.find((one) => one.exercise === exercise)
      if (solution === undefined) {
        throw fail('not-found', error?.message ?? `${exercise} has no solution.`)
      }
      const changes = changesOf(servicesOf(shipped.files, variant)!, solution.edits)
      return { changes, answer: solution.answer }
    },
    markExercise: ({ lab, exercise, solved }) =>
      desk.inTurn(async () => {
        await known(lab, exercise)
        await desk.markExercise(lab, exercise, solved)
        return { solved: files.progress.solved(lab), progress: files.progress.of(lab) }
      }),
  }
}
