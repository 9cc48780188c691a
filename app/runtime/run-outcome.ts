/** How a run that is over is judged, and what comes of it. */

import type { Measured } from '../protocol/exercise.ts'
import type { CheckResult, Doing, MetricTotal, Problem, Remark } from '../protocol/run.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import type { MetricSeries } from '../trace/format.ts'
import type { AskSql } from './checks/sql-check.ts'

/** How a finished run is judged. */
export interface Judging {
  /** Id of an exercise whose check is asked too. */
  readonly exercise?: string | undefined
  /** Answers the checks in SQL. */
  readonly ask?: AskSql | undefined
  /** Told of each check before it is asked. */
  readonly doing?: (what: Doing) => void
}

/** What a finished run measured. */
export interface Outcome {
  readonly events: number
  readonly virtualMs: number
  readonly checks: readonly CheckResult[]
  readonly metrics: Readonly<Record<string, MetricTotal>>
  readonly series: readonly MetricSeries[]
  readonly truncated: boolean
  readonly error: Problem | null
  readonly uncaught: readonly Problem[]
  /** Faults that met nothing. */
  readonly idleFaults: readonly Fault[]
  readonly remarks: readonly Remark[]
  /** By the targets of the exercise that was judged; absent where there is none. */
  readonly measured?: readonly Measured[]
}
