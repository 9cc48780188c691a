import type { LabProcessReport } from '../../app/model/protocol/lab-process-messages.ts'
import type { RunDate } from '../../app/model/protocol/run-epoch.ts'
import type { TraceLane } from '../../app/model/trace/format.ts'
import type { MachineInfo } from '../../app/simulation/supervisor/machine-info.ts'
import type { SharedTraceMemory } from '../../app/simulation/threads/trace-memory.ts'
import type { ArchivedDatabase, ArchivedRunResult } from '../sql/archived-run.ts'

/** A message from the simulation thread to its process. Reports are forwarded unchanged. */
export type SimulationThreadMessage =
  | { readonly type: 'begin'; readonly run: number; readonly header: SharedArrayBuffer }
  /** A run on the threads host has started. All of its threads write to this trace. */
  | { readonly type: 'share'; readonly run: number; readonly memory: SharedTraceMemory }
  | {
      readonly type: 'chunk'
      readonly kind: 'rows' | 'payloads'
      readonly bytes: SharedArrayBuffer
    }
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'lane'; readonly lane: TraceLane }
  /** A run has ended and can be queried. Its trace is the one in shared memory. */
  | {
      readonly type: 'seal'
      readonly run: number
      readonly databases: readonly ArchivedDatabase[]
      readonly result: ArchivedRunResult
      readonly dates: readonly RunDate[]
    }
  | { readonly type: 'report'; readonly report: LabProcessReport }

/** The startup data of the simulation thread. */
export interface SimulationThreadData {
  readonly realm: string
  readonly image: string
  /** Where `--host servers` finds its programs. */
  readonly machine?: MachineInfo
  /** Whether to start PostgreSQL before a run needs it. */
  readonly isWarm: boolean
}
