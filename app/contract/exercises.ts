/** Methods for grading exercise submissions and showing solutions. */

import { z } from 'zod'
import type { GradingDoneReport } from '../model/protocol/exercise-types.ts'
import {
  codeFileNameSchema,
  createUnvalidatedSchema,
  exerciseIdSchema,
  labIdSchema,
  labProgressSchema,
  revisionSchema,
  sourceTextSchema,
} from '../model/protocol/input-schemas.ts'
import type { JudgeProgress } from '../model/protocol/task-types.ts'
import type { DiffHunk } from '../simulation/judging/exercise/solution-diff.ts'
import { sourceWorkspaceField } from './workspace-schema.ts'

const exerciseKey = { lab: labIdSchema, exercise: exerciseIdSchema }

const result = z.object({
  ...exerciseKey,
  /** The hash of the exercise's starting code. */
  startingCode: z.string().optional(),
  /** The revision of the lab, which releases up to 0.9.0 stored instead of that hash. */
  revision: revisionSchema.optional(),
  at: z.iso.datetime(),
  solved: z.boolean(),
  /** Releases up to 0.9.0 stored this if the answer passed without its race tests. */
  provisional: z.boolean().optional(),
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
export const isExerciseResult = (value: unknown): value is ExerciseResult =>
  result.safeParse(value).success

const files = z.record(z.string(), z.string())

export const exerciseCodeSchema = z.object({
  exercise: z.string(),
  /** The variant that supplies the files that `start` omits. */
  variant: z.string(),
  editable: z.array(z.string()),
  /** The starting text of each editable file and of each file that differs from the variant. */
  start: files,
  /** The saved answer, which overrides `start`. */
  edits: files,
})
/** The starting code and the user's answer for an exercise. */
export type ExerciseCode = z.infer<typeof exerciseCodeSchema>

/** `stopRun` cancels grading. */
export const exerciseMethods = {
  judgeExercise: {
    params: z.strictObject({
      ...exerciseKey,
      ...sourceWorkspaceField,
      /** Files that override the user's files, whether or not they are saved. */
      code: z.record(codeFileNameSchema, sourceTextSchema).optional(),
      /** The number of seeds for the exercise's main run. Defaults to a small number. */
      seeds: z.int().min(1).max(1_000).optional(),
    }),
    result: z.object({ run: z.int() }),
    says: 'Grades the user’s answer on all runs of an exercise. `judged` reports the verdict, and `stopRun` cancels grading.',
  },
  exerciseResults: {
    params: z.strictObject({ lab: labIdSchema }),
    result: z.object({
      results: z.array(result),
      /** The results for other starting code, and for exercises that no longer exist. */
      earlierResults: z.array(result),
      /** The solved exercises that have not passed on their current starting code. */
      solvedEarlier: z.array(z.string()),
    }),
    says: 'Lists the results of the user’s submissions for a lab, oldest first.',
  },
  exerciseSolution: {
    params: z.strictObject(exerciseKey),
    result: z.object({
      changes: z.array(createUnvalidatedSchema<DiffHunk>()),
      /** The Markdown answer to the task's closing question, or an empty string. */
      answer: z.string(),
    }),
    says: 'Returns the solution of an exercise as a diff against its starting code, with the answer to its question.',
  },
  markExercise: {
    params: z.strictObject({ ...exerciseKey, solved: z.boolean() }),
    result: z.object({ solved: z.array(z.string()), progress: labProgressSchema }),
    says: 'Marks an exercise as solved or unsolved. A lab is passed when all of its exercises are solved.',
  },
}

export const exerciseEvents = {
  judging: {
    payload: createUnvalidatedSchema<JudgeProgress & { readonly run: number }>(),
    says: 'Reports each run of a submission, and what has held so far, to the window that requested it.',
  },
  judged: {
    payload: createUnvalidatedSchema<GradingDoneReport>(),
    says: 'Reports the verdict on a submission and the failing run, if any. It is always the last event of grading.',
  },
}
