/** Collects the exercises that a verification covers, with the code of their answers. */

import type { LabFileMap } from '../../../model/lab/lab-files.ts'
import type { ExerciseSolution, ExerciseVerdict } from '../../../model/protocol/exercise-types.ts'
import type { LabDescription } from '../../../model/protocol/lab-description.ts'
import type { Edit } from '../../../model/sdk/orrery.d.ts'
import {
  buildAnswerCode,
  resolveStartingCode,
} from '../../../simulation/judging/exercise/exercise-files.ts'
import type { Finding, VerificationSubject } from '../verification-part.ts'

export interface Answer {
  /** A noun phrase, such as `the solution "Use a sliding window"`. */
  readonly name: string
  /** The files that differ from the exercise's variant. */
  readonly code: LabFileMap
  /** The files that the answer itself changes or creates. */
  readonly changedFiles: readonly string[]
}

export interface VerifiedExercise {
  readonly spec: LabDescription['exercises'][number]
  readonly definition: ExerciseSolution
  readonly startingFiles: LabFileMap
  readonly start: Answer
  /** The reference solution, followed by the alternatives. */
  readonly solutions: readonly Answer[]
  readonly wrong: readonly (Answer & { readonly told: string })[]
}

export function createExerciseFinding(exercise: string, code: string, message: string): Finding {
  return { code, title: `Exercise ${exercise}`, message, exercise }
}

/** An exercise whose patches do not apply yields a finding instead. */
export function collectExercises(context: VerificationSubject): {
  exercises: VerifiedExercise[]
  findings: Finding[]
} {
  const exercises: VerifiedExercise[] = []
  const findings: Finding[] = []
  for (const spec of context.description.exercises) {
    if ((context.exercise ?? spec.id) !== spec.id) continue
    const definition = context.solutions.find(({ exercise }) => exercise === spec.id)!
    try {
      exercises.push(resolveExercise(context.lab.files, spec, definition))
    } catch (error) {
      findings.push(createExerciseFinding(spec.id, 'invalid-edits', (error as Error).message))
    }
  }
  return { exercises, findings }
}

function resolveExercise(
  lab: LabFileMap,
  spec: VerifiedExercise['spec'],
  definition: ExerciseSolution,
): VerifiedExercise {
  const startingFiles = resolveStartingCode(lab, spec).files
  const createAnswer = (name: string, edits: readonly Edit[]): Answer => {
    const code = buildAnswerCode(lab, spec, edits)
    const changedFiles = Object.keys(code).filter((file) => code[file] !== startingFiles[file])
    return { name, code, changedFiles }
  }
  return {
    spec,
    definition,
    startingFiles,
    start: createAnswer('the starting code', []),
    solutions: [
      createAnswer('the reference solution', definition.edits),
      ...definition.alternatives.map(({ title, edits }) =>
        createAnswer(`the solution "${title}"`, edits),
      ),
    ],
    wrong: definition.wrong.map(({ title, edits, told }) => {
      return { ...createAnswer(`the wrong answer "${title}"`, edits), told }
    }),
  }
}

/** Returns a sentence that states why an answer was not accepted. */
export function describeRejection({ failed, error }: ExerciseVerdict): string {
  if (failed === null) return error!.message
  const { scenario, seed, faults, check, because } = failed
  const fault = faults.length === 0 ? '' : ` and the additional faults ${JSON.stringify(faults)}`
  const outcome = check === null ? 'the run aborts' : `the check "${check}" fails`
  return `In ${scenario} with seed ${seed}${fault}, ${outcome}: ${because.replace(/\.?$/, '.')}`
}

export function describeUntestedRaces(
  verdicts: readonly (ExerciseVerdict | undefined)[],
): string[] {
  const messages = new Set(verdicts.flatMap((verdict) => verdict?.races?.untested?.message ?? []))
  return [...messages]
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
