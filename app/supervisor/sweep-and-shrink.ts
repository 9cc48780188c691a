import type { LabProcessReport } from '../protocol/lab-process-messages.ts'
import type { SweepDoneReport, SweepSpec } from '../protocol/sweep-types.ts'
import { mergeSweepCoverage } from '../sweep/coverage.ts'
import { runParallelSweep } from './parallel-sweep.ts'
import type { LabProcessJobHandle, Supervisor } from './supervisor.ts'

/**
 * Runs a sweep in `parts` processes, and then shrinks the example of each failed check in one
 * process. The result does not depend on `parts`. A stopped job keeps what it has found so far.
 */
export function sweepAndShrink(
  supervisor: Supervisor,
  spec: SweepSpec,
  parts: number,
  listener: (report: LabProcessReport) => void = () => {},
): LabProcessJobHandle<SweepDoneReport> {
  let stopped = false
  const sweepJob = runParallelSweep(supervisor, spec, parts, (report) => {
    if (report.type !== 'sweep-done') listener(report)
  })
  let current = sweepJob
  const { id } = sweepJob
  const runToCompletion = async (): Promise<SweepDoneReport> => {
    const { result: found } = await sweepJob.done
    const result = {
      ...found,
      coverage: found.coverage ?? mergeSweepCoverage(spec, [found], found),
    }
    const finish = (done: SweepDoneReport) => {
      listener(done)
      return done
    }
    const hasNothingToShrink = result.examples.length === 0 || spec.mode === 'comparisons'
    if (stopped || result.error !== null || hasNothingToShrink) {
      return finish({ type: 'sweep-done', run: id, result })
    }
    current = supervisor.sweep({ ...spec, reduce: result.examples }, (report) => {
      if (report.type === 'sweep-progress') listener({ ...report, run: id, reducing: true })
      else if (report.type !== 'sweep-done') listener(report)
    })
    const { shrunk, error } = (await current.done).result
    return finish({ type: 'sweep-done', run: id, result: { ...result, shrunk, error } })
  }
  const stop = () => {
    stopped = true
    current.stop()
  }
  return { id, stop, done: runToCompletion() }
}
