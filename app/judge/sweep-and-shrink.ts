import type { LabProcessReport } from '../model/protocol/lab-process-messages.ts'
import type { SweepDoneReport, SweepResult, SweepSpec } from '../model/protocol/sweep-types.ts'
import { mergeSweepCoverage } from '../simulation/judging/sweep/coverage.ts'
import { mergeSweepResults } from '../simulation/judging/sweep/merge-sweep-results.ts'
import {
  createAbortedRaceTests,
  selectRaceCandidates,
} from '../simulation/judging/sweep/race-candidates.ts'
import type { LabProcessJobHandle } from '../simulation/supervisor/lab-process-job.ts'
import { runParallelSweep } from '../simulation/supervisor/parallel-sweep.ts'
import type { Supervisor } from '../simulation/supervisor/supervisor.ts'
import { searchSweepRaces } from './search-sweep-races.ts'

/**
 * Runs a sweep in `parts` processes. The race tests and the search for races follow, and one
 * process shrinks the example of each failed check. The result does not depend on `parts`. A
 * stopped job keeps what it has found so far.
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
  let current: { stop(): void } = sweepJob
  const { id } = sweepJob
  const addRaceTests = async ({ raceCandidates, ...swept }: SweepResult): Promise<SweepResult> => {
    if (stopped || swept.error !== null || raceCandidates === undefined) return swept
    const selected = { ...spec, raceCandidates: selectRaceCandidates(raceCandidates) }
    const job = supervisor.sweep(selected, (report) => {
      if (report.type === 'sweep-progress') listener({ ...report, run: id })
      else if (report.type !== 'sweep-done') listener(report)
    })
    current = job
    const { failedRaceRuns: _, ...raced } = (await job.done).result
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
  const addSearch = (swept: SweepResult): Promise<SweepResult> | SweepResult => {
    const isDecided = stopped || swept.error !== null || swept.violations > 0
    const isOtherShard = (spec.shard?.index ?? 0) > 0
    if (isDecided || isOtherShard || spec.mode === 'comparisons' || swept.schedules === 0)
      return swept
    const job = searchSweepRaces(supervisor, spec, swept, {
      getConcurrency: () => parts,
      onProgress: ({ done, total }) =>
        listener({ type: 'sweep-progress', run: id, done, total, violations: 0, racing: true }),
    })
    current = job
    return job.done
  }
  const runToCompletion = async (): Promise<SweepDoneReport> => {
    const found = await addSearch(await addRaceTests((await sweepJob.done).result))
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
    const job = supervisor.sweep({ ...spec, reduce: result.examples }, (report) => {
      if (report.type === 'sweep-progress') listener({ ...report, run: id, reducing: true })
      else if (report.type !== 'sweep-done') listener(report)
    })
    current = job
    const { shrunk, error } = (await job.done).result
    return finish({ type: 'sweep-done', run: id, result: { ...result, shrunk, error } })
  }
  const stop = () => {
    stopped = true
    current.stop()
  }
  return { id, stop, done: runToCompletion() }
}
