/** What a replay records of its run, so that the run can be shown without repeating it. */
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import {
  type CheckResult,
  isCheckViolated,
  type RunDoneReport,
  type RunResult,
} from '../../model/protocol/run-types.ts'
import type { Story } from '../../model/protocol/story-types.ts'
import type { Fault } from '../../model/sdk/orrery.d.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { compressToLines } from './compressed-lines.ts'
import { stringifyRecordedJson } from './recorded-json.ts'
import { encodeReplayRows } from './rows-codec.ts'

type ScenarioDescription = LabDescription['scenarios'][number]

/** The names and explanations that would otherwise come from evaluating `lab.ts`. */
export interface RecordedDescription extends Pick<LabDescription, 'services' | 'knobs'> {
  /** The title of the lab. */
  readonly title: string
  readonly scenario: Pick<ScenarioDescription, 'title' | 'about' | 'endMs' | 'knobs'>
}

type OutcomeField = 'virtualMs' | 'truncated' | 'knobs' | 'error' | 'uncaught' | 'remarks'

/** The verdicts of a run. */
export interface RecordedOutcome extends Pick<RunResult, OutcomeField | 'checks'> {
  /** The history of each failed check, by the ID of the check. */
  readonly histories: Readonly<Record<string, Story>>
}

/** The tables and charts that accompany the events. */
export interface RecordedDetails extends Pick<RunDoneReport, 'series' | 'shapes' | 'changes'> {
  readonly metrics: RunResult['metrics']
  /** All faults of the run, starting with those of the scenario. */
  readonly faults: readonly Fault[]
}

/** The fields of a replay that describe what happened. */
export interface ReplayRecording {
  /** Absent in files from before 0.10.0, in the run history, and in an unfinished live run. */
  readonly outcome?: RecordedOutcome | undefined
  /** The recorded rows, as encoded by `encodeReplayRows`. Empty if they were omitted. */
  readonly rows: readonly string[]
  /** The compressed {@link RecordedDetails}. */
  readonly details?: readonly string[] | undefined
}

export interface RunToRecord extends Omit<RecordedDetails, 'metrics'> {
  readonly result: RunResult
  readonly trace: TraceReader
}

/** Together with the largest rows, this still fits in one call to the main process. */
const maxCompressedDetailBytes = 600_000

/** `tellHistory` explains a failed check. */
export async function captureRecording(
  run: RunToRecord,
  tellHistory: (check: CheckResult) => Story,
): Promise<ReplayRecording> {
  const { result, trace } = run
  const { virtualMs, truncated, knobs, checks, error, uncaught, remarks } = result
  const histories = Object.fromEntries(
    checks.filter(isCheckViolated).map((check) => [check.id ?? check.name, tellHistory(check)]),
  )
  const outcome = { virtualMs, truncated, knobs, checks, error, uncaught, remarks, histories }
  const rows = trace.count === result.events ? await encodeReplayRows(trace) : []
  if (rows.length === 0) return { outcome, rows }
  return { outcome, rows, details: await encodeDetails(run) }
}

function encodeDetails({ result, series, shapes, changes, faults }: RunToRecord) {
  const details: RecordedDetails = {
    // The single samples would take more room than the events.
    series: series.map(({ samples: _, ...steps }) => steps),
    shapes,
    changes,
    faults,
    metrics: result.metrics,
  }
  return compressToLines(stringifyRecordedJson(details), maxCompressedDetailBytes)
}
