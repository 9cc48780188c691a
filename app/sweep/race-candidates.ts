/** Selects the few runs that the race tests repeat on a server, and plans their faults. */
import {
  maxCommitDelayMs,
  type RaceCandidate,
  type RaceRunSettings,
  type RaceTestSummary,
} from '../protocol/race-types.ts'
import type { FinishedRunOutcome } from '../runtime/run-outcome.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import { databaseTargetPrefix } from '../trace/fault-target-names.ts'
import { groupBy, interleave } from './sampling.ts'

/** The number of runs that a sweep or a grading job repeats. */
export const defaultRaceCandidates = 3
/** A statement takes much longer on a server, so the selected runs share this budget. */
const statementsPerCandidate = 1_500

export const isOverlapFault = ({ kind }: Fault): boolean => kind === 'overlap'

/** Returns null if no transactions could have overlapped. `faults` are all faults of the run. */
export function createRaceCandidate(
  index: number,
  settings: RaceRunSettings,
  { overlaps = [], virtualMs, error }: FinishedRunOutcome,
  faults: readonly Fault[],
): RaceCandidate | null {
  if (overlaps.length === 0 || (error !== null && error.code !== 'uncaught')) return null
  // A server's disk cannot be lost.
  const losesDisk = faults.some((fault) => fault.kind === 'crash' && fault.losesDisk)
  return {
    index,
    settings,
    databases: overlaps.map(({ database }) => database),
    score: losesDisk ? 0 : overlaps.reduce((sum, { score }) => sum + score, 0),
    statements: overlaps.reduce((sum, { statements }) => sum + statements, 0),
    endMs: virtualMs,
  }
}

/**
 * A run that exceeds its share of the budget ranks by its score per statement. Additional faults
 * lower the rank, because they make a failure harder to understand.
 */
const getRank = ({ score, statements, settings }: RaceCandidate): number =>
  score / Math.max(statements, statementsPerCandidate) / (1 + settings.faults.length / 3)

/**
 * Keeps the best runs of each scenario, with the best run of every scenario first. The result does
 * not depend on the order of the candidates or on how they were divided among processes.
 */
export function rankRaceCandidates(candidates: readonly RaceCandidate[]): RaceCandidate[] {
  const sorted = candidates.toSorted((a, b) => getRank(b) - getRank(a) || a.index - b.index)
  const byScenario = groupBy(sorted, ({ settings }) => settings.scenario)
  return interleave([...byScenario.values()].map((runs) => runs.slice(0, defaultRaceCandidates)))
}

/** Selects at most `count` runs that fit the budget, but always the best run. */
export function selectRaceCandidates(
  candidates: readonly RaceCandidate[],
  count = defaultRaceCandidates,
): RaceCandidate[] {
  const selected: RaceCandidate[] = []
  let budget = count * statementsPerCandidate
  for (const candidate of rankRaceCandidates(candidates)) {
    const isWorthwhile = candidate.score > 0 && candidate.statements <= budget
    if (selected.length === count || (selected.length > 0 && !isWorthwhile)) continue
    selected.push(candidate)
    budget -= candidate.statements
  }
  return selected
}

/** Returns the additional faults of each run: one with the original timing, and one with delays. */
export function planOverlapFaults({ databases, endMs }: RaceCandidate): Fault[][] {
  const commitDelayMs = Math.min(maxCommitDelayMs, Math.ceil(endMs / 10))
  return [{}, { commitDelayMs }].map((options) =>
    databases.map((name) => ({ kind: 'overlap', target: databaseTargetPrefix + name, ...options })),
  )
}

export const createAbortedRaceTests = (reason: string): RaceTestSummary['untested'] => ({
  reason: 'aborted',
  message:
    'Races between transactions were not fully tested, because a run on the PostgreSQL server ' +
    `did not finish. ${reason}`,
})

/** Combines the summaries of several jobs. The result is empty if none of them has one. */
export function mergeRaceSummaries(results: readonly { readonly races?: RaceTestSummary }[]): {
  races?: RaceTestSummary
} {
  const all = results.flatMap(({ races }) => races ?? [])
  if (all.length === 0) return {}
  const untested = all.find((summary) => summary.untested !== null)?.untested ?? null
  return { races: { runs: all.reduce((sum, { runs }) => sum + runs, 0), untested } }
}
