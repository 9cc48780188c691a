/** What a lab process is asked and what it answers: plain data over any process boundary. */
import type { TracePart } from '../trace/format.ts'
import type { Attempt, Judged } from './exercise.ts'
import type { Described } from './lab-description.ts'
import type { Done, LabFiles, Progress, RunPosition, RunSpec } from './run.ts'
import type { Answered, QueryCommand } from './sql-query.ts'
import type { SweepDone, SweepProgress, SweepSpec } from './sweep.ts'

/** To a lab process. */
export type Command =
  | { readonly type: 'run'; readonly run: number; readonly spec: RunSpec }
  | { readonly type: 'sweep'; readonly run: number; readonly spec: SweepSpec }
  | { readonly type: 'judge'; readonly run: number; readonly spec: Attempt }
  | { readonly type: 'stop'; readonly run: number }
  | { readonly type: 'describe'; readonly run: number; readonly lab: LabFiles }
  | QueryCommand

/** From a lab process. `alive` is its heartbeat, with resident memory. */
export type Report =
  | { readonly type: 'ready' }
  | {
      readonly type: 'alive'
      readonly memoryMb: number
      /** Processor time the process has used so far, ms. */
      readonly cpuMs?: number
      readonly at: RunPosition | null
      /** Work since the last sign that it gets on, ms; its supervisor adds it. */
      readonly stillMs?: number
    }
  | TracePart
  | Progress
  | Done
  | SweepProgress
  | SweepDone
  | Judged
  | Described
  | Answered
