/** The request and result types of exercise grading. */

import type {
  AlternativeSolution,
  Edit,
  Exercise,
  Fault,
  Incident,
  Requirement,
  WrongAnswer,
} from '../sdk/orrery.d.ts'
import type { PrintedOutput } from '../trace/printed-output.ts'
import type { RaceTestSummary } from './race-types.ts'
import type { RunLimits } from './run-limits.ts'
import type { CaughtBug, LabFiles, RunProblem } from './run-types.ts'
import type { Story } from './story-types.ts'
import type { SystemDescription } from './system-description.ts'

/** A requirement whose `checks` are IDs. A constraint that names no check has none. */
export interface DescribedRequirement extends Readonly<Requirement> {
  readonly checks: readonly string[]
}

/** An incident with the defaults of its optional fields. */
type DescribedIncident = Readonly<Required<Omit<Incident, 'withoutTrigger'>>>

/** An exercise without its solutions. See {@link Exercise} for the fields. */
export interface ExerciseDescription
  extends Readonly<
    Pick<Exercise, 'alias' | 'level' | 'section' | 'question' | 'success' | 'hidesLocation'>
  > {
  readonly id: string
  readonly title: string
  readonly task: string
  readonly hint: string
  readonly scenario: string
  readonly variant: string
  /** Knob values that override those of the scenario. Absent if the exercise sets none. */
  readonly knobs?: Readonly<Record<string, number | string>>
  readonly seed?: number
  /** The files that can be edited. */
  readonly editable: readonly string[]
  /** The edits that produce the starting code from the variant. */
  readonly start?: readonly Edit[]
  readonly check?: { readonly id: string; readonly name: string }
  readonly targets?: readonly Omit<ExerciseTargetMeasurement, 'value'>[]
  readonly checklist?: readonly DescribedRequirement[]
  readonly constraints?: readonly DescribedRequirement[]
  /** For an incident, `hint` is the first of its hints. */
  readonly incident?: DescribedIncident
  /**
   * The exercise's own services, scenarios, parameters, checks, and views, which replace those of
   * the lab. It lists no exercises. If it is present, `variant` is the exercise's ID.
   */
  readonly system?: SystemDescription & { readonly exercises: readonly never[] }
}

/**
 * A part of an exercise's runs: the first seed of each declared trial, or one trial on one seed.
 * The verdict on a part does not count as a submission.
 */
export type GradingScope =
  'declared-trials' | { readonly trial: string; readonly scenario: string; readonly seed: number }

/** The service files that a user submits for an exercise. */
export interface ExerciseSubmission {
  readonly lab: LabFiles
  /** The exercise's ID. */
  readonly exercise: string
  /**
   * Edited service files by name, such as `order.ts`. They override the exercise's starting
   * code.
   */
  readonly code: Readonly<Record<string, string>>
  /** The number of seeds for the exercise's own scenario. Defaults to 5, or to 1 for a warm-up. */
  readonly seeds?: number
  readonly limits?: Partial<RunLimits>
  /**
   * Once all runs together have this many events, each remaining trial uses only one seed. By
   * default, there is no limit.
   */
  readonly enoughEvents?: number
  /** Only the tests of the shipped labs set this. By default, all runs are graded. */
  readonly scope?: GradingScope
  /** Repeats a failed run to add `context` to the verdict. */
  readonly explain?: boolean
  /** The number of processes that grading may use. It cannot affect the verdict. Defaults to 1. */
  readonly processes?: number
  /** Set if the verdict will be discarded, in which case races are not tested. */
  readonly isPreparation?: boolean
}

/** The result of measuring a submission against one of the exercise's targets. */
export interface ExerciseTargetMeasurement {
  readonly title: string
  readonly unit: string
  readonly value: number
  readonly atMost?: number
  readonly atLeast?: number
}

/** A run that a submission fails, with the settings that reproduce it. */
export interface FailedExerciseRun {
  readonly scenario: string
  readonly seed: number
  readonly knobs: Readonly<Record<string, number | string>>
  /** Faults in addition to those of the scenario. */
  readonly faults: readonly Fault[]
  readonly withoutScenarioFaults: boolean
  /** The failed check, or null if the run aborted before any check was evaluated. */
  readonly check: string | null
  /** The ID of that check, if it was evaluated. */
  readonly checkId?: string
  /** The IDs of the checklist items that the check's witness names. */
  readonly requirements?: readonly string[] | undefined
  /** Set if the check has no verdict, because the answer has replaced a name that it reads. */
  readonly isRenamed?: true
  /** The failure message. */
  readonly because: string
  /** The trace row that shows the failure. */
  readonly event: number
  /** The reason why the run aborted, or an uncaught error that may have caused the failure. */
  readonly problem: RunProblem | null
}

/** How far grading got in the trials with one name. */
export interface GradedTrial {
  readonly name: string
  readonly state: 'passed' | 'failed' | 'unfinished'
  /** The IDs of the checks that were evaluated and held in at least one of its runs. */
  readonly checks: readonly string[]
}

/** What the trace of the failed run shows about the failure. */
export interface FailureContext {
  /** The row that shows the failure best. It can be later than that of the witness. */
  readonly event: number
  /** The time of that row, or null if the failure concerns the whole run. */
  readonly atMs: number | null
  /** The faults that touched its subject, including those of the scenario. */
  readonly faults: readonly Fault[]
  /** A line of the learner's code in the story, which need not be the cause. */
  readonly location: { readonly file: string; readonly line: number; readonly atMs: number } | null
  readonly story: Story
  /** The first bug in the learner's files whose error did not leave its handler. */
  readonly caught?: CaughtBug
  /** What the learner's files printed in this run. */
  readonly output?: PrintedOutput
  /** The measurements of this run. */
  readonly measured: readonly ExerciseTargetMeasurement[]
}

/** The result of grading: either the first failed run, or that all runs passed. */
export interface ExerciseVerdict {
  readonly lab: string
  readonly exercise: string
  /** The variant whose files the submission overrides. */
  readonly variant: string
  readonly solved: boolean
  /** The number of runs of the submission, except for the waived ones and the race tests. */
  readonly runs: number
  /** The number of seeds requested for the exercise's own scenario. */
  readonly seeds: number
  /** The worst measurement of each target in the runs of the exercise's own scenario. */
  readonly measured: readonly ExerciseTargetMeasurement[]
  readonly failed: FailedExerciseRun | null
  readonly context?: FailureContext
  /** The trials in grading order, starting with `main`. Absent if grading did not start. */
  readonly trials?: readonly GradedTrial[]
  /**
   * The default trials that the submission failed but that do not count, because the reference
   * solution does not pass them either. Absent if there are none.
   */
  readonly waived?: readonly FailedExerciseRun[]
  /** An exercise is not solved if `races.untested` is set. */
  readonly races?: RaceTestSummary
  /**
   * The reason why grading did not finish: the code changes a read-only file, does not compile, or
   * hangs, a race test was aborted, or the user stopped it.
   */
  readonly error: RunProblem | null
}

/** Returns whether an answer has no verdict only because its race tests did not finish. */
export const isInconclusive = ({ failed, races }: ExerciseVerdict): boolean =>
  failed === null && Boolean(races?.untested)

/** The final report of a grading job. */
export interface GradingDoneReport {
  readonly type: 'judged'
  readonly run: number
  readonly verdict: ExerciseVerdict
}

/** The parts of an exercise that reveal how to solve it. */
export interface ExerciseSolution {
  readonly exercise: string
  /** Edits to the files that the exercise starts from. */
  readonly edits: readonly Edit[]
  /** Markdown text, which is empty if the exercise has no answer. */
  readonly answer: string
  readonly alternatives: readonly AlternativeSolution[]
  readonly wrong: readonly WrongAnswer[]
  readonly equivalentMutants: Readonly<Record<string, string>>
  /** The edits that remove the trigger of an incident. */
  readonly withoutTrigger?: readonly Edit[]
  /** Present if the exercise omits `solution`, so that its patches are found in its folder. */
  readonly readsFolder?: true
}
