/**
 * The messages to and from a lab process. They are plain data, so they can cross any process
 * boundary.
 */

import type { TracePart } from '../trace/format.ts'
import type { DeploymentSettings } from './lab-deployment.ts'
import type { LabDescribedReport } from './lab-description.ts'
import type { LiveCommand, LiveReport } from './live-types.ts'
import type { LabFiles, RunDoneReport, RunPosition, RunProgress, RunSpec } from './run-types.ts'
import type { SqlQueryCommand, SqlQueryDoneReport } from './sql-query.ts'
import type { SweepDoneReport, SweepProgress, SweepSpec } from './sweep-types.ts'
import type { Task, TaskDoneReport } from './task-types.ts'

/** Servers, threads, and extra lab processes end after they have been idle for this long. */
export const idleReleaseMs = 50_000

/** A message to a lab process. */
export type LabProcessCommand =
  | { readonly type: 'run'; readonly run: number; readonly spec: RunSpec }
  | { readonly type: 'sweep'; readonly run: number; readonly spec: SweepSpec }
  | { readonly type: 'task'; readonly run: number; readonly spec: Task }
  | { readonly type: 'stop'; readonly run: number }
  | LiveCommand
  | {
      readonly type: 'describe'
      readonly run: number
      readonly lab: LabFiles
      readonly settings?: DeploymentSettings
    }
  | SqlQueryCommand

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
  | TaskDoneReport
  | LabDescribedReport
  | SqlQueryDoneReport
