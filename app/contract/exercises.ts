/** The part of the contract that is about exercises: answers tried, solutions shown. */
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
  trusted,
} from '../protocol/schemas.ts'
import type { SweepProgress } from '../protocol/sweep.ts'

const which = { lab: labId, exercise: exerciseId }

const result = titled('ExerciseResult', {
  ...which,
  at: z.iso.datetime(),
  solved: z.boolean(),
  /** Seeds on which its own run was made. */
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
/** What became of an answer, and what it came to by the exercise's targets. */
export type ExerciseResult = z.infer<typeof result>
/** Whether a line of the file is a result. */
export const isResult = (value: unknown): value is ExerciseResult => result.safeParse(value).success

/** Methods of exercises; `stopRun` ends a trial. */
export const exerciseMethods = {
  judgeExercise: {
    params: z.strictObject({
      ...which,
      /** Files laid over the reader's own, saved or not. */
      code: z.record(fileName, sourceText).optional(),
      /** On how many seeds its own run is made. Default: a few. */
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
    params: z.strictObject(which),
    result: z.object({
      changes: z.array(trusted<Change>('Change')),
      /** To the question its task ends with, Markdown; empty where there is none. */
      answer: z.string(),
    }),
    says: 'How an exercise is solved, as a diff of the shipped files, and the answer to its question.',
  },
  markExercise: {
    params: z.strictObject({ ...which, solved: z.boolean() }),
    result: z.object({ solved: z.array(z.string()), progress }),
    says: 'Keeps that an exercise is solved, or is not; a lab is passed when all of its are.',
  },
}

/** Events of exercises. */
export const exerciseEvents = {
  judging: {
    payload: trusted<SweepProgress>('SweepProgress'),
    says: 'How many runs of an answer are made; to the window that asked, a few times a second.',
  },
  judged: {
    payload: trusted<Judged>('Judged'),
    says: 'What is said of an answer, with the run that speaks against it; always the last event.',
  },
}
