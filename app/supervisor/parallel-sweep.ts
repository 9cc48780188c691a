/**
 * Divides a sweep among several lab processes. Each runs every n-th schedule, and their findings
 * are merged.
 */
import type { LabProcessReport } from '../protocol/lab-process-messages.ts'
import type { RunProblem } from '../protocol/run-types.ts'
import type {
  SweepDoneReport,
  SweepProgress,
  SweepResult,
  SweepSpec,
  SweepViolation,
  UnfinishedSweepSchedules,
} from '../protocol/sweep-types.ts'
import { mergeSweepCoverage } from '../sweep/coverage.ts'
import { mergeComparisonResults } from '../sweep/merge-comparison-results.ts'
import { mergeAudits } from '../sweep/summarize-verified-checks.ts'
import type { LabProcessJobHandle, Supervisor } from './supervisor.ts'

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
    const result = mergeResults(results, failure)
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

function mergeResults(parts: readonly SweepResult[], failure: RunProblem | null): SweepResult {
  const sum = (getCount: (part: SweepResult) => number) =>
    parts.reduce((total, part) => total + getCount(part), 0)
  const byCheck = new Map<string, number>()
  const examples = new Map<string, SweepViolation>()
  for (const part of parts) {
    for (const [check, count] of Object.entries(part.byCheck)) {
      byCheck.set(check, (byCheck.get(check) ?? 0) + count)
    }
    for (const example of part.examples) {
      const known = examples.get(example.check)
      if (known === undefined || example.schedule < known.schedule) {
        examples.set(example.check, example)
      }
    }
  }
  const firsts = parts.flatMap(({ first }) => first ?? []).sort((a, b) => a.schedule - b.schedule)
  const audits = parts.flatMap(({ audit }) => audit ?? [])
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
    examples: [...examples.values()].sort((a, b) => a.schedule - b.schedule),
    unfinished: mergeUnfinished(parts),
    error: failure,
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
  const [first] = all.sort((a, b) => a.schedule - b.schedule)
  return first === undefined
    ? null
    : { ...first, count: all.reduce((sum, { count }) => sum + count, 0) }
}
