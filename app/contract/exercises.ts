/** Methods for grading exercise submissions and showing solutions. */
import { z } from 'zod'
import type { Change } from '../exercise/solution-diff.ts'
import type { Judged } from '../protocol/exercise.ts'
import {
  exerciseId,
  fileName,
  labId,
  progress,
  sourceText,
  titled,
  uncheckedSchema,
} from '../protocol/schemas.ts'
import type { SweepProgress } from '../protocol/sweep.ts'

const exerciseKey = { lab: labId, exercise: exerciseId }

const result = titled('ExerciseResult', {
  ...exerciseKey,
  at: z.iso.datetime(),
  solved: z.boolean(),
  /** The number of seeds on which the exercise's main run was graded. */
  seeds: z.int().nonnegative(),
  measured: z.array(
    z.object({
      title: z.string(),
      unit: z.string(),
      value: z.number(),
      atMost: z.number().optional(),
      atLeast: z.number().optional(),
    }),
  ),
})
/** The outcome of a submission and its measurements against the exercise's targets. */
export type ExerciseResult = z.infer<typeof result>
export const isResult = (value: unknown): value is ExerciseResult => result.safeParse(value).success

/** `stopRun` cancels grading. */
export const exerciseMethods = {
  judgeExercise: {
    params: z.strictObject({
      ...exerciseKey,
      /** Files that override the user's files, whether or not they are saved. */
      code: z.record(fileName, sourceText).optional(),
      /** The number of seeds for the exercise's main run. Defaults to a small number. */
      seeds: z.int().min(1).max(1_000).optional(),
    }),
    result: z.object({ run: z.int() }),
    says: 'Tries the reader’s files as an answer, in all its runs; `judged` tells, `stopRun` ends it.',
  },
  exerciseResults: {
    params: z.strictObject({ lab: labId }),
    result: z.object({ results: z.array(result) }),
    says: 'What the reader’s answers to the exercises of a lab came to, the first one first.',
  },
  exerciseSolution: {
    params: z.strictObject(exerciseKey),
    result: z.object({
      changes: z.array(uncheckedSchema<Change>('Change')),
      /** The Markdown answer to the task's closing question, or an empty string. */
      answer: z.string(),
    }),
    says: 'How an exercise is solved, as a diff of the shipped files, and the answer to its question.',
  },
  markExercise: {
    params: z.strictObject({ ...exerciseKey, solved: z.boolean() }),
    result: z.object({ solved: z.array(z.string()), progress }),
    says: 'Keeps that an exercise is solved, or is not; a lab is passed when all of its are.',
  },
}

export const exerciseEvents = {
  judging: {
    payload: uncheckedSchema<SweepProgress>('SweepProgress'),
    says: 'How many runs of an answer are made; to the window that asked, a few times a second.',
  },
  judged: {
    payload: uncheckedSchema<Judged>('Judged'),
    says: 'What is said of an answer, with the run that speaks against it; always the last event.',
  },
}
