/** The runs that the plan of an experiment asks for. */
import type { ChartRun } from '../analysis/charts/chart-types.ts'
import type { FurtherRun } from '../content/course/note-panes.ts'
import type { RunResult } from '../model/protocol/run-types.ts'
import type { Fault } from '../model/sdk/orrery.d.ts'
import type { Plan } from './plan.ts'

export type JudgedRun = ChartRun & { readonly result: RunResult }

export interface ExperimentRuns {
  /** The note's own code. */
  readonly original: JudgedRun
  readonly suggested: JudgedRun
  readonly attempt: JudgedRun
}

/** Some code in the note's own run, or in a further one. */
export interface ExperimentRun {
  readonly code: keyof ExperimentRuns
  readonly further?: FurtherRun
  /** The faults that the search for races adds to the note's own run, which may then be aborted. */
  readonly holds?: readonly Fault[]
}

export type ExperimentPlan<Outcome> = Plan<ExperimentRun, JudgedRun, Outcome>
