/** Selects the few runs that the race tests repeat, and plans their faults. */

import type { RaceFailure } from '../../../model/protocol/race-types.ts'
import {
  harmlessHoldMs,
  maxCommitDelayMs,
  type RaceCandidate,
  type RaceRunSettings,
  type RaceTestSummary,
  type TransactionOverlap,
} from '../../../model/protocol/race-types.ts'
import type { CheckResult } from '../../../model/protocol/run-types.ts'
import { isCheckViolated } from '../../../model/protocol/run-types.ts'
import type { Fault, OverlapOptions } from '../../../model/sdk/orrery.d.ts'
import { groupBy } from '../../../model/trace/collections.ts'
import { databaseTargetPrefix } from '../../../model/trace/fault-target-names.ts'
import type { FinishedRunOutcome } from '../run-outcome.ts'
import { interleave } from './sampling.ts'

/** The number of runs that a sweep or a grading job repeats. */
export const defaultRaceCandidates = 3
/** The selected runs share this budget, which limits the time of a verdict. */
const statementsPerCandidate = 1_500
/** Statements that arrive within this time of each other overlap even without a hold. */
const commitWindowMs = 1
/** This covers both orders of the most promising pair of handlers. */
const maxHandlerConflicts = 2

export const isOverlapFault = ({ kind }: Fault): boolean => kind === 'overlap'

/** Returns null if no transactions could race. */
export function createRaceCandidate(
  index: number,
  settings: RaceRunSettings,
  { overlaps = [], virtualMs, error }: FinishedRunOutcome,
): RaceCandidate | null {
  if (overlaps.length === 0 || (error !== null && error.code !== 'uncaught')) return null
  const scored = overlaps.filter(({ score }) => score > 0)
  return {
    index,
    settings,
    databases: scored.map(({ database }) => database),
    score: overlaps.reduce((sum, { score }) => sum + score, 0),
    statements: scored.reduce((sum, { statements }) => sum + statements, 0),
    endMs: virtualMs,
    conflicting: overlaps.filter(({ conflicts }) => conflicts.length > 0),
  }
}

/**
 * A run that exceeds its share of the budget ranks by its score per statement. Additional faults
 * lower the rank, because they make a failure harder to understand.
 */
const getRank = ({ score, statements, settings }: RaceCandidate): number =>
  score / Math.max(statements, statementsPerCandidate) / (1 + settings.faults.length / 3)

/** Keeps the runs of each scenario with the most overlap, with the best of every scenario first. */
function rankByOverlap(candidates: readonly RaceCandidate[]): RaceCandidate[] {
  const sorted = candidates
    .filter(({ databases }) => databases.length > 0)
    .sort((a, b) => getRank(b) - getRank(a) || a.index - b.index)
  const byScenario = groupBy(sorted, ({ settings }) => settings.scenario)
  return interleave([...byScenario.values()].map((runs) => runs.slice(0, defaultRaceCandidates)))
}

/** The conflicts of one database in one run. */
interface ConflictingRun extends TransactionOverlap {
  readonly candidate: RaceCandidate
}

const getConflictRank = ({ conflicts, statements, candidate }: ConflictingRun): number =>
  conflicts[0]!.weight /
  Math.max(statements, statementsPerCandidate) /
  (1 + candidate.settings.faults.length / 20)

const compareConflictRanks = (a: ConflictingRun, b: ConflictingRun): number =>
  getConflictRank(b) - getConflictRank(a) || a.candidate.index - b.candidate.index

const listConflictingRuns = (candidates: readonly RaceCandidate[]): ConflictingRun[] =>
  candidates.flatMap((candidate) =>
    (candidate.conflicting ?? []).map((one) => ({ ...one, candidate })),
  )

/** Runs with the same cause probably bring their requests together in the same way. */
function describeCause({ candidate: { settings } }: ConflictingRun): string {
  const faults = settings.faults.map((fault) => fault.kind + ('to' in fault ? fault.to : ''))
  return [settings.scenario, ...new Set(faults)].join()
}

/** Keeps the best run for a few causes of each guard, with the best of every guard first. */
function rankByConflicts(candidates: readonly RaceCandidate[]): ConflictingRun[] {
  const sorted = listConflictingRuns(candidates).sort(compareConflictRanks)
  const byGuard = groupBy(sorted, ({ conflicts }) => conflicts[0]!.guard)
  return interleave(
    [...byGuard.values()].map((runs) =>
      [...groupBy(runs, describeCause).values()]
        .slice(0, defaultRaceCandidates)
        .map(([best]) => best!),
    ),
  )
}

/**
 * Keeps the best run for a few pairs of handlers that compete for a row. The best conflict of a
 * guard is often between two copies of one request, which write the same value and hide the race.
 */
function rankByHandlers(candidates: readonly RaceCandidate[]): ConflictingRun[] {
  // A long hold causes timeouts, and a further fault can lose the response that shows the race.
  const isLong = ({ conflicts }: ConflictingRun): number =>
    Number(conflicts[0]!.hold.forMs > harmlessHoldMs)
  const countFaults = ({ candidate }: ConflictingRun): number => candidate.settings.faults.length
  const sorted = listConflictingRuns(candidates)
    .flatMap((run) => (run.handlerConflicts ?? []).map((one) => ({ ...run, conflicts: [one] })))
    .sort(
      (a, b) =>
        isLong(a) - isLong(b) || countFaults(a) - countFaults(b) || compareConflictRanks(a, b),
    )
  const byPair = groupBy(sorted, ({ conflicts: [one] }) => one!.guard + one!.handlers)
  return [...byPair.values()].slice(0, maxHandlerConflicts).map(([best]) => best!)
}

/**
 * Keeps the runs that can still be selected. The result does not depend on the order of the
 * candidates or on how they were divided among processes.
 */
export function rankRaceCandidates(candidates: readonly RaceCandidate[]): RaceCandidate[] {
  const conflicting = [...rankByConflicts(candidates), ...rankByHandlers(candidates)].map(
    ({ candidate }) => candidate,
  )
  return [...new Set([...rankByOverlap(candidates), ...conflicting])]
}

/** Takes at most `count` runs that fit the budget, but always the first run. */
function takeWithinBudget(runs: readonly RaceCandidate[], count: number): RaceCandidate[] {
  const selected: RaceCandidate[] = []
  let budget = count * statementsPerCandidate
  for (const run of runs) {
    if (selected.length === count || (selected.length > 0 && run.statements > budget)) continue
    selected.push(run)
    budget -= run.statements
  }
  return selected
}

function addOverlapFaults(candidate: RaceCandidate, options: OverlapOptions): RaceCandidate {
  const { settings, databases } = candidate
  const overlaps = databases.map(
    (name): Fault => ({ kind: 'overlap', target: databaseTargetPrefix + name, ...options }),
  )
  return { ...candidate, settings: { ...settings, faults: [...settings.faults, ...overlaps] } }
}

function holdConflicts({
  candidate,
  database,
  statements,
  conflicts,
}: ConflictingRun): RaceCandidate {
  return addOverlapFaults(
    { ...candidate, databases: [database], statements },
    {
      ...(conflicts.some(({ isInStatement }) => isInStatement) && { commitWindowMs }),
      holds: conflicts.map(({ hold }) => hold),
    },
  )
}

/**
 * Plans at most `2 * count` runs, whose settings include their `overlap` faults. Up to
 * half of them hold conflicting commits. The others find the races that need no such conflict, such
 * as deadlocks, with commits that are delayed at intervals.
 * Further runs follow if different handlers compete for a row.
 */
export function selectRaceCandidates(
  candidates: readonly RaceCandidate[],
  count = defaultRaceCandidates,
): RaceCandidate[] {
  const held = takeWithinBudget(rankByConflicts(candidates).map(holdConflicts), count)
  const delayed = takeWithinBudget(rankByOverlap(candidates), count).map((candidate) => {
    const commitDelayMs = Math.min(maxCommitDelayMs, Math.ceil(candidate.endMs / 10))
    return addOverlapFaults(candidate, { commitDelayMs })
  })
  const planned = new Set(held.map(({ settings }) => JSON.stringify(settings)))
  const competing = takeWithinBudget(rankByHandlers(candidates).map(holdConflicts), count).filter(
    ({ settings }) => !planned.has(JSON.stringify(settings)),
  )
  return [...held, ...delayed, ...competing]
}

/**
 * A check that also fails if transactions run one at a time does not show a race. For example, a
 * delayed commit exceeds a latency limit whether or not transactions overlap.
 */
export function listRaceFailures(
  overlapping: readonly CheckResult[],
  serial: readonly CheckResult[],
): RaceFailure[] {
  const excused = serial.filter(isCheckViolated).map(({ name }) => name)
  return overlapping
    .filter((result) => isCheckViolated(result) && !excused.includes(result.name))
    .map(({ name, id, witness }) => {
      const { because = '', event = 0, requirements } = witness ?? {}
      return { check: name, checkId: id, ...(requirements && { requirements }), because, event }
    })
}

export const createAbortedRaceTests = (reason: string): RaceTestSummary['untested'] => ({
  message: `The race tests did not finish, so the result is inconclusive. ${reason}`,
})

/** Combines the summaries of several jobs. The result is empty if none of them has one. */
export function mergeRaceSummaries(results: readonly { readonly races?: RaceTestSummary }[]): {
  races?: RaceTestSummary
} {
  const all = results.flatMap(({ races }) => races ?? [])
  if (all.length === 0) return {}
  const untested = all.find((summary) => summary.untested !== null)?.untested ?? null
  const runs = all.reduce((sum, summary) => sum + summary.runs, 0)
  const search = all.find((summary) => summary.search)?.search
  return { races: { runs, untested, ...(search && { search }) } }
}
