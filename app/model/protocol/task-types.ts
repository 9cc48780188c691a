/** The work that a judge gives to lab processes, and the progress that it reports. */
import type { LabFiles, RunProblem, RunSpec } from './run-types.ts'

/** Only the judge and the lab process read its other fields. */
export interface Task extends Partial<RunSpec> {
  readonly kind: string
  readonly lab: LabFiles
}

export interface TaskDoneReport<Result = unknown> {
  readonly type: 'task-done'
  readonly run: number
  readonly result: Result | null
  /** Why there is no result, or why the run of a result was aborted. */
  readonly error: RunProblem | null
}

/** Progress is not a verdict: a requirement that has held so far can still fail. */
export interface JudgeProgress {
  /** What the current run tests. */
  readonly title?: string
  readonly done: number
  /** It can grow, because some runs are derived from earlier ones. */
  readonly total: number
  /** The requirements that have held in the runs so far. */
  readonly held: readonly string[]
}

export interface StartedJob<Result> {
  readonly done: Promise<Result>
  /** Makes `done` settle soon, with a result that says that the job was stopped. */
  stop(): void
}
