import type { UnhandledOperation } from '../../analysis/compare/unhandled-requests.ts'
import type { ReplacedName } from '../../model/lab/replaced-names.ts'
import type { ExerciseTargetMeasurement } from '../../model/protocol/exercise-types.ts'
import type { LiveResult } from '../../model/protocol/live-types.ts'
import type { TransactionOverlap } from '../../model/protocol/race-types.ts'
import type {
  CheckResult,
  MetricTotal,
  RunActivity,
  RunProblem,
  RunWarning,
} from '../../model/protocol/run-types.ts'
import type { InputResult } from '../../model/protocol/user-inputs.ts'
import type { Fault, UserInput } from '../../model/sdk/orrery.d.ts'
import type { MetricSeries } from '../../model/trace/format.ts'
import type { CheckQueryExecutor } from './checks/sql-check.ts'
import type { RequestTally } from './exercise/failed-requests.ts'
import type { ReadRequest, RecordedReads } from './paths/path-types.ts'

/** Options for evaluating the checks of a finished run. */
export interface RunEvaluationOptions {
  /** The ID of an exercise whose check is also evaluated. */
  readonly exercise?: string | undefined
  /** Executes the queries of SQL checks. */
  readonly executeQuery?: CheckQueryExecutor | undefined
  /** Records what the checks read. */
  readonly reads?: ReadRequest | undefined
  /** Called before each check is evaluated. */
  readonly onActivity?: (what: RunActivity) => void
}

/** The results of a finished run. */
export interface FinishedRunOutcome extends RecordedReads {
  readonly events: number
  readonly virtualMs: number
  readonly checks: readonly CheckResult[]
  readonly metrics: Readonly<Record<string, MetricTotal>>
  readonly series: readonly MetricSeries[]
  readonly truncated: boolean
  readonly error: RunProblem | null
  readonly uncaught: readonly RunProblem[]
  /** The faults that were not triggered. */
  readonly idleFaults: readonly Fault[]
  readonly remarks: readonly RunWarning[]
  /** The embedded databases in which transactions could have overlapped. */
  readonly overlaps?: readonly TransactionOverlap[]
  /** The measurements for the targets of the graded exercise. Absent if there are no targets. */
  readonly measured?: readonly ExerciseTargetMeasurement[]
  /** Present if the run finished and has an exercise. */
  readonly requests?: RequestTally
  /** Present together with `requests`. */
  readonly unhandled?: readonly UnhandledOperation[]
  readonly live?: LiveResult
  readonly inputs?: readonly InputResult[]
  /** The inputs that repeat another request, according to the lab's rules. */
  readonly repeatedInputs?: readonly UserInput[]
  readonly renames?: readonly ReplacedName[]
}

/**
 * Returns the problem that aborted a run, or null. An uncaught error in the user's code does not
 * abort a run.
 */
export function getRunAbortProblem({
  error,
}: Pick<FinishedRunOutcome, 'error'>): RunProblem | null {
  return error === null || error.code === 'uncaught' ? null : error
}
