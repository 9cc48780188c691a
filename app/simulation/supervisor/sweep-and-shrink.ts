import type { LabProcessReport } from '../../model/protocol/lab-process-messages.ts'
import type { SweepDoneReport, SweepResult, SweepSpec } from '../../model/protocol/sweep-types.ts'
import { mergeSweepCoverage } from '../judging/sweep/coverage.ts'
import { mergeSweepResults } from '../judging/sweep/merge-sweep-results.ts'
import { createAbortedRaceTests, selectRaceCandidates } from '../judging/sweep/race-candidates.ts'
import type { LabProcessJobHandle } from './lab-process-job.ts'
import { runParallelSweep } from './parallel-sweep.ts'
import type { Supervisor } from './supervisor.ts'

/**
 * Runs a sweep in `parts` processes. One process then runs the race tests and shrinks the example
 * of each failed check. The result does not depend on `parts`. A stopped job keeps what it has
 * found so far.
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
  const addRaceTests = async ({ raceCandidates, ...swept }: SweepResult): Promise<SweepResult> => {
    if (stopped || swept.error !== null || raceCandidates === undefined) return swept
    const selected = { ...spec, raceCandidates: selectRaceCandidates(raceCandidates) }
    current = supervisor.sweep(selected, (report) => {
      if (report.type === 'sweep-progress') listener({ ...report, run: id })
      else if (report.type !== 'sweep-done') listener(report)
    })
    const { failedRaceRuns: _, ...raced } = (await current.done).result
    // A process that was terminated has reported nothing.
    if (raced.races === undefined) {
      const races = { runs: 0, untested: createAbortedRaceTests(raced.error!.message) }
      return { ...swept, races, error: stopped ? raced.error : null }
    }
    // A failure without held commits is the simpler example.
    const examples = raced.examples.filter(({ check }) => !Object.hasOwn(swept.byCheck, check))
    const first = swept.first === null ? raced.first : null
    return mergeSweepResults([swept, { ...raced, examples, first }], raced.error)
  }
  const runToCompletion = async (): Promise<SweepDoneReport> => {
    const found = await addRaceTests((await sweepJob.done).result)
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
