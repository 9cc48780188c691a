/** Executes a run and collects its reports. */

import type { LabProcessReport } from '../../model/protocol/lab-process-messages.ts'
import type { RunDoneReport, RunSpec } from '../../model/protocol/run-types.ts'
import type { StartedJob } from '../../model/protocol/task-types.ts'
import type { TracePart } from '../../model/trace/format.ts'
import type { JobRole, LabProcessJobHandle } from './lab-process-job.ts'
import type { RecordedRun } from './run-store.ts'

/** The part of the supervisor that executes and stores single runs. */
export interface RunKeeper {
  /** A run that is in the store is delivered without a process. */
  run(
    spec: RunSpec,
    listener?: (report: LabProcessReport) => void,
    role?: JobRole,
  ): LabProcessJobHandle<RunDoneReport>
  /** Adds a finished run to the store, because the user will probably ask for it. */
  keep(spec: RunSpec, run: RecordedRun): void
}

export function captureRun(
  supervisor: Pick<RunKeeper, 'run'>,
  spec: RunSpec,
  role?: JobRole,
): StartedJob<RecordedRun> {
  const trace: TracePart[] = []
  const job = supervisor.run(spec, (report) => report.type === 'trace' && trace.push(report), role)
  return { stop: job.stop, done: job.done.then((done) => ({ trace, done })) }
}

/** Adds the run to the store, so that a window can show it without repeating it. */
export function runAndKeep(
  supervisor: RunKeeper,
  spec: RunSpec,
  role?: JobRole,
): StartedJob<RecordedRun> {
  const job = captureRun(supervisor, spec, role)
  void job.done.then((run) => supervisor.keep(spec, run))
  return job
}
