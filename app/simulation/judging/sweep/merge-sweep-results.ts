/** Merges the results of the processes or the shards of a sweep. */
import type { RunProblem } from '../../../model/protocol/run-types.ts'
import type {
  SweepResult,
  SweepViolation,
  UnfinishedSweepSchedules,
} from '../../../model/protocol/sweep-types.ts'
import { mergeComparisonResults } from './merge-comparison-results.ts'
import { mergeRaceSummaries } from './race-candidates.ts'
import { SweepRunObservations } from './run-observations.ts'
import { mergeAudits } from './summarize-verified-checks.ts'

const bySchedule = (a: { schedule: number }, b: { schedule: number }): number =>
  a.schedule - b.schedule

/** Merges everything except the coverage. `failure` becomes the error of the result. */
export function mergeSweepResults(
  parts: readonly SweepResult[],
  failure: RunProblem | null,
): SweepResult {
  const sum = (getCount: (part: SweepResult) => number) =>
    parts.reduce((total, part) => total + getCount(part), 0)
  const byCheck = new Map<string, number>()
  const examples = new Map<string, SweepViolation>()
  for (const part of parts) {
    for (const [check, count] of Object.entries(part.byCheck)) {
      byCheck.set(check, (byCheck.get(check) ?? 0) + count)
    }
  }
  for (const example of parts.flatMap((part) => part.examples).sort(bySchedule))
    if (!examples.has(example.check)) examples.set(example.check, example)
  const shrunk = parts.flatMap((part) => part.shrunk)
  const firsts = parts.flatMap(({ first }) => first ?? []).sort(bySchedule)
  const audits = parts.flatMap(({ audit }) => audit ?? [])
  const failedRaceRuns = parts.flatMap((part) => part.failedRaceRuns ?? [])
  return {
    ...parts[0]!,
    ...(audits.length === 0 ? {} : { audit: mergeAudits(audits) }),
    schedules: sum((part) => part.schedules),
    pruned: sum((part) => part.pruned),
    limited: parts.some(({ limited }) => limited),
    perSecond: Math.round(sum((part) => part.perSecond) * 10) / 10,
    violations: sum((part) => part.violations),
    byCheck: Object.fromEntries([...byCheck].sort(([a], [b]) => (a < b ? -1 : 1))),
    first: firsts[0] ?? null,
    examples: [...examples.values()],
    // Shrinking is deterministic, so the shard that found an example has also shrunk it.
    shrunk: [...examples.values()].flatMap(({ check, schedule }) =>
      shrunk.filter((one) => one.check === check && one.schedule === schedule),
    ),
    unfinished: mergeUnfinished(parts),
    error: failure,
    ...SweepRunObservations.merge(parts),
    ...mergeRaceSummaries(parts),
    ...(failedRaceRuns.length === 0 ? {} : { failedRaceRuns }),
    ...mergeVerifications(parts),
    ...(parts[0]!.comparisons === undefined
      ? {}
      : { comparisons: mergeComparisonResults(parts.map(({ comparisons = [] }) => comparisons)) }),
  }
}

function mergeVerifications(parts: readonly SweepResult[]): Pick<SweepResult, 'verification'> {
  const all = parts.flatMap(({ verification }) => verification ?? [])
  if (all.length === 0) return {}
  const runs = all.flatMap((part) => part.runs).sort((a, b) => a.index - b.index)
  // The parts have the same plan, unless one was stopped while it was still planning.
  const plannedRuns = Math.max(...all.map((part) => part.plannedRuns))
  return { verification: { ...all[0]!, plannedRuns, runs } }
}

function mergeUnfinished(parts: readonly SweepResult[]): UnfinishedSweepSchedules | null {
  const all = parts.flatMap(({ unfinished }) => unfinished ?? [])
  const [first] = all.sort(bySchedule)
  return first === undefined
    ? null
    : { ...first, count: all.reduce((sum, { count }) => sum + count, 0) }
}
