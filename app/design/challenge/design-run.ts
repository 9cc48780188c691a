/** Executes the runs of a design and keeps their traces. */

import type { RunDoneReport, RunSpec } from '../../model/protocol/run-types.ts'
import type { TracePart } from '../../model/trace/format.ts'
import { TraceReader } from '../../model/trace/reader.ts'
import type { JobRole } from '../../simulation/supervisor/lab-process-job.ts'
import type { Supervisor } from '../../simulation/supervisor/supervisor.ts'
import type { PreparedDesign } from './assemble-lab.ts'

export interface DesignRun {
  readonly design: PreparedDesign
  readonly spec: RunSpec
  readonly report: RunDoneReport
  readonly parts: readonly TracePart[]
}

/** Executes a run. It can pass `onStart` a function that stops the run. */
export type DesignRunner = (
  spec: RunSpec,
  onTrace: (part: TracePart) => void,
  onStart?: (stop: () => void) => void,
) => Promise<RunDoneReport>

export function readTrace({ parts }: Pick<DesignRun, 'parts'>): TraceReader {
  const trace = new TraceReader()
  for (const part of parts) trace.append(part)
  return trace
}

/** The runs of one submission or preview, which are stopped together. */
export class DesignRunGroup {
  isStopped = false
  readonly #supervisor: Supervisor
  readonly #role: JobRole
  readonly #jobs = new Set<{ stop(): void }>()

  constructor(supervisor: Supervisor, role: JobRole = {}) {
    this.#role = role
    this.#supervisor = supervisor
  }

  readonly run: DesignRunner = (spec, onTrace, onStart) => {
    const job = this.#supervisor.run(spec, (report) => report.type === 'trace' && onTrace(report), {
      ...this.#role,
      isAssistant: this.#jobs.size > 0,
    })
    this.#jobs.add(job)
    onStart?.(job.stop)
    if (this.isStopped) job.stop()
    return job.done.finally(() => this.#jobs.delete(job))
  }

  stop(): void {
    this.isStopped = true
    for (const job of this.#jobs) job.stop()
  }
}
