/** Runs the race tests for the faults part of a verification. */
import type { VerificationRunResult } from '../../../model/protocol/fault-verification-types.ts'
import type { FailedRaceRun, RaceTestSummary } from '../../../model/protocol/race-types.ts'
import type { RunProblem } from '../../../model/protocol/run-types.ts'
import type { SweepResult, SweepSpec } from '../../../model/protocol/sweep-types.ts'
import {
  createAbortedRaceTests,
  defaultRaceCandidates,
  isOverlapFault,
  selectRaceCandidates,
} from '../../../simulation/judging/sweep/race-candidates.ts'
import type { VerificationContext } from '../verification-part.ts'

interface RaceVerification {
  readonly races?: RaceTestSummary
  readonly failedRuns: readonly VerificationRunResult[]
  readonly error: RunProblem | null
}

/** Repeats a run of each scenario in which transactions could have overlapped. */
export async function verifyRaces(
  context: VerificationContext,
  spec: Omit<SweepSpec, 'base'>,
  { raceCandidates: candidates, error }: SweepResult,
): Promise<RaceVerification> {
  if (error !== null || candidates === undefined) return { failedRuns: [], error }
  const scenarios = new Set(candidates.map(({ settings }) => settings.scenario))
  const count = Math.max(defaultRaceCandidates, scenarios.size)
  const raceCandidates = selectRaceCandidates(candidates, count)
  const result = await context.sweep({ ...spec, raceCandidates }, 1)
  return {
    races: result.races ?? { runs: 0, untested: createAbortedRaceTests(result.error!.message) },
    failedRuns: (result.failedRaceRuns ?? [])
      .toSorted((a, b) => a.settings.faults.length - b.settings.faults.length)
      .map(toVerificationRun),
    error: result.error?.code === 'stopped' ? result.error : null,
  }
}

function toVerificationRun({ index, settings, failures }: FailedRaceRun): VerificationRunResult {
  const { scenario, seed, knobs, faults } = settings
  return {
    index,
    scenario,
    seed,
    knobs,
    fault: faults.find((fault) => !isOverlapFault(fault)) ?? null,
    overlaps: faults.filter(isOverlapFault),
    isBaseline: false,
    isFaultIdle: false,
    failures: failures.map(({ check, because }) => ({
      type: 'invariant',
      check,
      message: because,
    })),
    skippedChecks: [],
  }
}
