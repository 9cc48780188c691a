/** Runs the race tests of a sweep or a verification, and reports them as a sweep of their own. */
import type { FailedRaceRun, RaceCandidate } from '../../../app/model/protocol/race-types.ts'
import type { SweepResult, SweepSpec } from '../../../app/model/protocol/sweep-types.ts'
import { SweepViolationCollector } from '../../../app/simulation/judging/sweep/violation-collector.ts'
import type { SimulationThreadMessage } from '../messages.ts'
import type { SimulationRunner } from '../simulation-runner.ts'
import { computeScheduleFingerprint } from './shrink-violations.ts'
import { RaceTester } from './test-races.ts'
import { TraceBufferPool } from './trace-buffer-pool.ts'

export async function runRaceTests(
  runner: SimulationRunner,
  run: number,
  { base, verification }: SweepSpec,
  candidates: readonly RaceCandidate[],
  post: (message: SimulationThreadMessage) => void,
): Promise<void> {
  // A sweep evaluates only the checks of the lab.
  const { exercise: _, ...withoutExercise } = base
  const tester = new RaceTester(runner, withoutExercise, new TraceBufferPool(run, post))
  const findings = new SweepViolationCollector()
  const failedRaceRuns: FailedRaceRun[] = []
  const reportProgress = () => {
    const { violations } = findings
    const counts = { done: tester.summary.runs, total: candidates.length, violations }
    post({ type: 'report', report: { type: 'sweep-progress', run, ...counts, racing: true } })
  }
  reportProgress()
  for await (const failed of tester.findRaces(candidates, reportProgress)) {
    failedRaceRuns.push(failed)
    findings.addFailures({ index: failed.index, ...failed.settings }, failed.failures)
  }
  const { first } = findings
  const needsFingerprint = first !== null && verification === undefined && !runner.stopping
  const fingerprint = needsFingerprint
    ? await computeScheduleFingerprint(runner, run, base, first, post)
    : ''
  const result: SweepResult = {
    lab: base.lab.id,
    variant: base.variant,
    scenario: base.scenario,
    schedules: 0,
    pruned: 0,
    limited: false,
    perSecond: 0,
    violations: findings.violations,
    byCheck: Object.fromEntries(findings.byCheck),
    first: first && { ...first, fingerprint },
    examples: findings.examples,
    shrunk: [],
    unfinished: null,
    error: runner.stopping ? { code: 'stopped', message: 'The race tests were stopped.' } : null,
    races: tester.summary,
    failedRaceRuns,
  }
  post({ type: 'report', report: { type: 'sweep-done', run, result } })
}
