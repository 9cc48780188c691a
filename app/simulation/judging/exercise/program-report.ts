/** What the terminal, `--json`, and the window say about an outside program. */

import type { OmittedCheck, ProgramOutputLine } from '../../../model/protocol/program-types.ts'
import type { Story } from '../../../model/protocol/story-types.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import type { ReportedRequirement } from './exercise-report.ts'
import type { ExerciseFailure } from './find-grading-failure.ts'

export interface WithheldVerdict {
  readonly result: 'withheld'
  readonly cause: 'start' | 'fault' | 'overload' | 'latency' | 'limit' | 'check' | 'run'
  /** Both are complete sentences. */
  readonly reason: string
  readonly remedy: string
  /** The fault that did not occur or is not supported. */
  readonly fault?: Fault
}

export type ProgramVerdict =
  | { readonly result: 'passed' }
  | { readonly result: 'failed'; readonly failure: ExerciseFailure }
  | WithheldVerdict

export interface ReportedProgramTrial {
  readonly scenario: string
  readonly title: string
  /** They include those of the scenario if the trial has run. */
  readonly faults: readonly Fault[]
  readonly result: ProgramVerdict['result'] | 'skipped'
  /** The longest time by which the run fell behind the clock. */
  readonly maxLagMs?: number | undefined
}

export interface ProgramReport {
  readonly lab: string
  readonly exercise: string
  readonly service: string
  readonly solved: boolean
  readonly verdict: ProgramVerdict
  readonly requirements: readonly ReportedRequirement[]
  readonly omittedChecks: readonly OmittedCheck[]
  readonly trials: readonly ReportedProgramTrial[]
  /** The index of the trial that decided the verdict, to which `story` and `output` belong. */
  readonly decisiveTrial: number
  readonly story: Story | null
  readonly output: readonly ProgramOutputLine[]
}
