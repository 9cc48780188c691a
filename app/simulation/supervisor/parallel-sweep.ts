/**
 * Divides a sweep among several lab processes. Each runs every n-th schedule, and their findings
 * are merged.
 */
import type { LabProcessReport } from '../../model/protocol/lab-process-messages.ts'
import type { RunProblem } from '../../model/protocol/run-types.ts'
import type { SweepDoneReport, SweepProgress, SweepSpec } from '../../model/protocol/sweep-types.ts'
import { mergeSweepCoverage } from '../judging/sweep/coverage.ts'
import { mergeSweepResults } from '../judging/sweep/merge-sweep-results.ts'
import type { LabProcessJobHandle } from './lab-process-job.ts'
import type { Supervisor } from './supervisor.ts'

/**
 * Runs a sweep in `parts` processes concurrently. The result does not depend on their number,
 * because the first violation is always that of the lowest failing schedule. If a part fails, the
 * others are stopped.
 */
export function runParallelSweep(
  supervisor: Supervisor,
  spec: SweepSpec,
  parts: number,
  listener: (report: LabProcessReport) => void = () => {},
): LabProcessJobHandle<SweepDoneReport> {
  if (parts <= 1) return supervisor.sweep(spec, listener)
  const latest: SweepProgress[] = []
  let failure: RunProblem | null = null
  const jobs: LabProcessJobHandle<SweepDoneReport>[] = Array.from({ length: parts }, (_, index) => {
    const job = supervisor.sweep({ ...spec, part: { index, of: parts } }, (report) => {
      if (report.type === 'sweep-progress') {
        latest[index] = report
        listener(mergeProgress(jobs[0]!.id, latest))
      } else if (report.type !== 'sweep-done') listener(report)
    })
    void job.done.then(({ result }) => {
      if (result.error === null || failure !== null) return
      failure = result.error
      for (const other of jobs) if (other !== job) other.stop()
    })
    return job
  })
  const run = jobs[0]!.id
  const done = Promise.all(jobs.map((job) => job.done)).then((reports): SweepDoneReport => {
    const results = reports.map(({ result }) => result)
    const result = mergeSweepResults(results, failure)
    const isRecorded = results.some(({ coverage }) => coverage !== undefined)
    const coverage = isRecorded ? { coverage: mergeSweepCoverage(spec, results, result) } : {}
    const joined: SweepDoneReport = { type: 'sweep-done', run, result: { ...result, ...coverage } }
    listener(joined)
    return joined
  })
  const stop = () => {
    for (const job of jobs) job.stop()
  }
  return { id: run, stop, done }
}

function mergeProgress(run: number, parts: readonly SweepProgress[]): SweepProgress {
  const sum = (getCount: (part: SweepProgress) => number) =>
    parts.reduce((total, part) => total + (part === undefined ? 0 : getCount(part)), 0)
  return {
    type: 'sweep-progress',
    run,
    done: sum((part) => part.done),
    total: sum((part) => part.total),
    violations: sum((part) => part.violations),
  }
}
