/** Verifies that the starting code of an incident passes once its trigger is removed. */

import { getSystemFolder } from '../../../model/lab/exercise-systems.ts'
import type { LabFiles } from '../../../model/protocol/run-types.ts'
import { applyExerciseEdits } from '../../../simulation/judging/exercise/apply-edits.ts'
import { mainTrialName } from '../../../simulation/judging/exercise/plan-grading-runs.ts'
import type { Finding, VerificationContext } from '../verification-part.ts'
import {
  createExerciseFinding,
  describeRejection,
  type VerifiedExercise,
} from './exercise-answers.ts'

const seedCount = 3

/** Throws if an edit does not apply, or if it changes code that the learner can repair. */
function removeTrigger(lab: LabFiles, exercise: VerifiedExercise): LabFiles {
  const { spec, definition, startingFiles } = exercise
  const folder = getSystemFolder(spec.id)
  if (spec.system === undefined) throw new Error(`The exercise needs its own ${folder}/lab.ts.`)
  const environment = { ...startingFiles, 'lab.ts': lab.files[`${folder}/lab.ts`]! }
  const edited = Object.entries(applyExerciseEdits(environment, definition.withoutTrigger!))
  const files = { ...lab.files }
  for (const [file, text] of edited) {
    if (spec.editable.includes(file))
      throw new Error(`${file} is editable. Put the trigger in lab.ts or in a read-only file.`)
    files[file === 'lab.ts' ? `${folder}/lab.ts` : `${folder}/services/${file}`] = text
  }
  return { ...lab, files }
}

export async function verifyCausation(
  context: VerificationContext,
  exercise: VerifiedExercise,
): Promise<Finding[]> {
  const { spec, definition } = exercise
  if (definition.withoutTrigger === undefined) return []
  let lab: LabFiles
  try {
    lab = removeTrigger(context.lab, exercise)
  } catch (error) {
    const message = `withoutTrigger is invalid. ${(error as Error).message}`
    return [createExerciseFinding(spec.id, 'invalid-edits', message)]
  }
  const { scenario } = spec
  const firstSeed = spec.seed ?? spec.system!.scenarios.find(({ id }) => id === scenario)!.seed
  const { verdicts } = await context.grade(
    Array.from({ length: seedCount }, (_, index) => {
      const scope = { trial: mainTrialName, scenario, seed: firstSeed + index }
      return { lab, exercise: spec.id, code: {}, scope }
    }),
  )
  const rejected = verdicts.find((verdict) => verdict?.solved === false)
  if (rejected === undefined) return []
  const message = `The starting code also fails without its trigger. ${describeRejection(rejected)}`
  return [createExerciseFinding(spec.id, 'fails-without-trigger', message)]
}
