/** Summarizes what the runs of a sweep verified, in addition to the violations that they found. */
import type { RunResult } from '../../../model/protocol/run-types.ts'
import type { SweepAudit } from '../../../model/protocol/sweep-types.ts'
import type { SweepSchedule } from './fault-schedule.ts'

/** Returns the audit of one completed run. */
export function auditRun(
  { index, seed, faults }: SweepSchedule,
  { checks, error, idleFaults }: Pick<RunResult, 'checks' | 'error' | 'idleFaults'>,
): SweepAudit {
  const evaluated = checks.filter(({ judged }) => judged)
  return {
    checkedRuns: Number(evaluated.some(({ kind }) => kind !== 'sometimes')),
    runsWithIdleFaults: Number(idleFaults.length > 0),
    observations: evaluated
      .filter(({ kind }) => kind === 'sometimes')
      .map(({ name, held }) => [name, Number(held)]),
    uncaught: error === null ? null : { count: 1, schedule: index, seed, faults, problem: error },
  }
}

/** Combines audits. The result does not depend on their order. */
export function mergeAudits(audits: readonly SweepAudit[]): SweepAudit {
  const sum = (getCount: (audit: SweepAudit) => number) =>
    audits.reduce((total, audit) => total + getCount(audit), 0)
  const observations = new Map<string, number>()
  for (const [name, count] of audits.flatMap((audit) => audit.observations))
    observations.set(name, (observations.get(name) ?? 0) + count)
  const [first] = audits
    .flatMap(({ uncaught }) => uncaught ?? [])
    .sort((a, b) => a.schedule - b.schedule)
  return {
    checkedRuns: sum((audit) => audit.checkedRuns),
    runsWithIdleFaults: sum((audit) => audit.runsWithIdleFaults),
    observations: [...observations].sort(([a], [b]) => (a < b ? -1 : 1)),
    uncaught: first ? { ...first, count: sum((audit) => audit.uncaught?.count ?? 0) } : null,
  }
}
