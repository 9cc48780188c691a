/** What is asked when an answer to an exercise is judged, and what is said of it. */
import type { Edit, Fault } from '../sdk/orrery.d.ts'
import type { Limits } from './limits.ts'
import type { LabFiles, Problem } from './run.ts'

/** An answer to an exercise: service files as its reader left them. */
export interface Attempt {
  readonly lab: LabFiles
  /** The exercise's id. */
  readonly exercise: string
  /** Edited service files (`order.ts` → text), over those of `variant`. */
  readonly code: Readonly<Record<string, string>>
  /** Default: the one the exercise begins from. */
  readonly variant?: string
  /** On how many seeds the exercise's own run is made. Default: a few. */
  readonly seeds?: number
  readonly limits?: Partial<Limits>
  /** Events of all runs after which one seed of each further trial is enough. Default: never. */
  readonly enoughEvents?: number
}

/** What an answer came to, as measured by one of the exercise's targets. */
export interface Measured {
  readonly title: string
  readonly unit: string
  readonly value: number
  readonly atMost?: number
  readonly atLeast?: number
}

/** A run that an answer does not pass, and all that makes it again. */
export interface FailedRun {
  readonly scenario: string
  readonly seed: number
  readonly knobs: Readonly<Record<string, number | string>>
  /** Besides the scenario's. */
  readonly faults: readonly Fault[]
  readonly withoutScenarioFaults: boolean
  /** The check that does not hold; null where the run broke off before there was any. */
  readonly check: string | null
  /** What is wrong, in a sentence. */
  readonly because: string
  /** Where in the trace. */
  readonly event: number
  /** Why the run broke off, or an error in it that nobody caught and that may be the reason. */
  readonly problem: Problem | null
}

/** What is said of an answer: the first run it does not pass, or that it passed them all. */
export interface ExerciseVerdict {
  readonly lab: string
  readonly exercise: string
  /** What its files were laid over. */
  readonly variant: string
  readonly solved: boolean
  /** Runs that were made. */
  readonly runs: number
  /** Seeds on which the exercise's own run was asked for. */
  readonly seeds: number
  /** The worst that each target saw in the exercise's own runs. */
  readonly measured: readonly Measured[]
  readonly failed: FailedRun | null
  /** Why there is no verdict: code that does not compile or hangs, or a reader's stop. */
  readonly error: Problem | null
}

/** The last word about an answer. */
export interface Judged {
  readonly type: 'judged'
  readonly run: number
  readonly verdict: ExerciseVerdict
}

/** What solves an exercise, and what answers its question: for those who have tried. */
export interface Solution {
  readonly exercise: string
  /** Of the files the exercise begins from. */
  readonly edits: readonly Edit[]
  /** Markdown; empty where there is none. */
  readonly answer: string
}
