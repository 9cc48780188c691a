/**
 * The messages to and from a lab process. They are plain data, so they can cross any process
 * boundary.
 */
import type { TracePart } from '../trace/format.ts'
import type { ExerciseSubmission, GradingDoneReport } from './exercise-types.ts'
import type { DeploymentSettings } from './lab-deployment.ts'
import type { LabDescribedReport } from './lab-description.ts'
import type { LiveCommand, LiveReport } from './live-types.ts'
import type { RaceTest } from './race-types.ts'
import type { LabFiles, RunDoneReport, RunPosition, RunProgress, RunSpec } from './run-types.ts'
import type { SqlQueryCommand, SqlQueryDoneReport } from './sql-query.ts'
import type { SweepDoneReport, SweepProgress, SweepSpec } from './sweep-types.ts'

/** Servers, threads, and extra lab processes end after they have been idle for this long. */
export const idleReleaseMs = 50_000

/** The result of a run, which an assisting process reports and the grading process receives. */
export interface SharedGradingRun {
  readonly type: 'shared-run'
  readonly run: number
  readonly key: string
  /** Only lab processes read this value. */
  readonly result: unknown
}

/** A message to a lab process. */
export type LabProcessCommand =
  | { readonly type: 'run'; readonly run: number; readonly spec: RunSpec }
  | { readonly type: 'sweep'; readonly run: number; readonly spec: SweepSpec }
  | { readonly type: 'judge'; readonly run: number; readonly spec: ExerciseSubmission }
  | { readonly type: 'stop'; readonly run: number }
  | LiveCommand
  | {
      readonly type: 'describe'
      readonly run: number
      readonly lab: LabFiles
      readonly settings?: DeploymentSettings
    }
  | SqlQueryCommand
  | SharedGradingRun

/** A message from a lab process. `alive` is its heartbeat and includes its resident memory. */
export type LabProcessReport =
  | { readonly type: 'ready' }
  | {
      readonly type: 'alive'
      readonly memoryMb: number
      /** The CPU time that the process has used so far. */
      readonly cpuMs?: number
      readonly at: RunPosition | null
      /** The CPU time since the last sign of progress. The supervisor adds this field. */
      readonly stillMs?: number
    }
  | TracePart
  | LiveReport
  | RunProgress
  | RunDoneReport
  | SweepProgress
  | SweepDoneReport
  | SharedGradingRun
  /** The grading process needs no more results from its assistants, except for these races. */
  | { readonly type: 'trials-done'; readonly run: number; readonly races: readonly RaceTest[] }
  | GradingDoneReport
  | LabDescribedReport
  | SqlQueryDoneReport
