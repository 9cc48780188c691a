/** Records what a sweep tried and what it did not try. */
import type {
  SweepCoverage,
  SweepResult,
  SweepSkipReason,
  SweepSpec,
  SweepTargetCoverage,
} from '../../../model/protocol/sweep-types.ts'
import { selectFaultKinds } from '../../../model/sdk/fault-kinds.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { sweepCrashRestartDelayMs } from './crash-points.ts'
import { getMaxSweepSchedules } from './create-fault-plan-source.ts'
import { getFaultTargetName, type SweepSchedule, type SweepSeedScope } from './fault-schedule.ts'
import { doSweepProcessesShareSeeds } from './sweep-shares.ts'

/** The kinds of fault that some mode of a sweep injects. */
const sweptKinds = selectFaultKinds({
  crash: true,
  drop: true,
  duplicate: true,
  delay: true,
  overtake: true,
  pause: true,
  slow: true,
  partition: true,
  skew: true,
  restart: false,
  start: false,
  stop: false,
  deliver: false,
  // The race tests have their own summary.
  overlap: false,
  hold: false,
})

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

/** Counts the planned and the finished schedules of one process of a sweep. */
export class SweepCoverageRecorder {
  readonly #spec: SweepSpec
  readonly #targets = new Map<string, Mutable<SweepTargetCoverage>>()
  readonly #kinds = new Set<Fault['kind']>()
  #seeds = 0
  #available: number | null = 0
  #planned: number | null = 0
  #isTraceTruncated = false

  constructor(spec: SweepSpec) {
    this.#spec = spec
  }

  /** Records the schedules that one seed offers, including those of the other processes. */
  addSeed({ targets, available, planned, isTraceTruncated = false }: SweepSeedScope): void {
    this.#seeds++
    this.#available = addCounts(this.#available, available)
    this.#planned = addCounts(this.#planned, planned)
    this.#isTraceTruncated ||= isTraceTruncated
    for (const { target, points, excluded } of targets) {
      const entry = this.#entry(target)
      entry.points = addCounts(entry.points, points)
      entry.skipped ??= excluded
    }
  }

  /** Records a schedule that has run. */
  addRun({ faults }: SweepSchedule): void {
    for (const { kind } of faults) this.#kinds.add(kind)
    for (const target of new Set(faults.map(getFaultTargetName))) this.#entry(target).runs++
  }

  #entry(target: string): Mutable<SweepTargetCoverage> {
    const entry = this.#targets.get(target) ?? { target, points: 0, runs: 0, skipped: null }
    this.#targets.set(target, entry)
    return entry
  }

  /** Summarizes the sweep, given the number of finished runs and whether it ended early. */
  summarize(schedules: number, endedEarly: boolean): SweepCoverage {
    return summarize(this.#spec, schedules, endedEarly, {
      seeds: this.#seeds,
      available: this.#available,
      planned: this.#planned,
      kinds: this.#kinds,
      targets: [...this.#targets.values()],
      isTraceTruncated: this.#isTraceTruncated,
      isRecordIncomplete: false,
    })
  }
}

/**
 * Combines the coverage of the processes or shards of a sweep. A killed process has reported none,
 * and neither has a sweep over comparisons, which injects no faults.
 */
export function mergeSweepCoverage(
  spec: SweepSpec,
  parts: readonly SweepResult[],
  joined: SweepResult,
): SweepCoverage {
  const reports = parts.flatMap(({ coverage }) => coverage ?? [])
  // Processes that share their seeds plan the same schedules, so the furthest one knows them all.
  const isShared = doSweepProcessesShareSeeds(spec, parts.length)
  const combine = (a: number | null, b: number | null): number | null =>
    isShared && a !== null && b !== null ? Math.max(a, b) : addCounts(a, b)
  const total = (countOf: (report: SweepCoverage) => number | null): number | null =>
    reports.map(countOf).reduce(combine, 0)
  const targets = new Map<string, SweepTargetCoverage>()
  for (const entry of reports.flatMap((report) => report.targets)) {
    const known = targets.get(entry.target) ?? { ...entry, points: 0, runs: 0 }
    const points = combine(known.points, entry.points)
    targets.set(entry.target, { ...known, points, runs: known.runs + entry.runs })
  }
  const isComparison = spec.mode === 'comparisons'
  const comparedSeeds = (joined.comparisons ?? []).map(({ seeds }) => seeds)
  return summarize(spec, joined.schedules, joined.error !== null, {
    seeds: isComparison ? Math.max(0, ...comparedSeeds) : total(({ seeds }) => seeds.tried)!,
    available: isComparison ? null : total(({ schedules }) => schedules.available),
    planned: isComparison ? null : total(({ schedules }) => schedules.planned),
    kinds: new Set(reports.flatMap(({ faultKinds }) => faultKinds.tried)),
    targets: [...targets.values()],
    isTraceTruncated: reports.some(({ isTraceTruncated }) => isTraceTruncated),
    isRecordIncomplete:
      !isComparison &&
      (reports.length < parts.length || reports.some((report) => report.isRecordIncomplete)),
  })
}

interface Counts {
  readonly seeds: number
  readonly available: number | null
  readonly planned: number | null
  readonly kinds: ReadonlySet<Fault['kind']>
  readonly targets: readonly SweepTargetCoverage[]
  readonly isTraceTruncated: boolean
  readonly isRecordIncomplete: boolean
}

function summarize(
  spec: SweepSpec,
  runs: number,
  endedEarly: boolean,
  counts: Counts,
): SweepCoverage {
  const { mode, base, bound, crashes = 'all' } = spec
  const isSeeds = mode === 'seeds'
  const injectsFaults = !isSeeds && mode !== 'comparisons'
  const injectsCrashes = mode === 'crash-points' || mode === 'mix'
  const available = isSeeds ? spec.seeds : counts.available
  const planned = isSeeds ? Math.min(spec.seeds, getMaxSweepSchedules(spec)) : counts.planned
  const maxFaults =
    mode === 'crash-points' || mode === 'clocks' ? 1 : (bound ?? (mode === 'mix' ? 3 : 1))
  return {
    seeds: { first: base.seed, requested: spec.seeds, tried: isSeeds ? runs : counts.seeds },
    schedules: {
      available,
      planned,
      skippedByLimit: mode === 'comparisons' ? 0 : subtractCounts(available, planned),
      skippedByStop: endedEarly ? subtractCounts(planned, runs) : 0,
    },
    faultKinds: {
      tried: sweptKinds.filter((kind) => counts.kinds.has(kind)),
      notTried: sweptKinds.filter((kind) => !counts.kinds.has(kind)),
    },
    faultsPerRun: injectsFaults ? maxFaults : 0,
    scenarioFaults: !injectsFaults && base.withoutScenarioFaults !== true,
    crashes: injectsCrashes ? { points: crashes, restartAfterMs: sweepCrashRestartDelayMs } : null,
    targets: counts.targets
      .map((entry) => ({ ...entry, skipped: getSkipReason(entry, endedEarly) }))
      .sort((a, b) => compareNames(a.target, b.target)),
    isTraceTruncated: counts.isTraceTruncated,
    isRecordIncomplete: counts.isRecordIncomplete,
  }
}

function getSkipReason(entry: SweepTargetCoverage, endedEarly: boolean): SweepSkipReason | null {
  if (entry.runs > 0) return null
  const { skipped, points } = entry
  // One seed can offer points on a target that another seed excludes.
  const isExcluded = skipped !== null && skipped !== 'limit' && skipped !== 'stopped'
  if (isExcluded && points === 0) return skipped
  return endedEarly ? 'stopped' : 'limit'
}

/** Sorts `worker#2` before `worker#10`, independently of the locale. */
function compareNames(a: string, b: string): number {
  const pad = (name: string): string => name.replace(/\d+/g, (digits) => digits.padStart(8, '0'))
  return pad(a) < pad(b) ? -1 : 1
}

/** Null is an unknown count, and so is any sum or difference that involves one. */
function addCounts(a: number | null, b: number | null): number | null {
  return a === null || b === null ? null : Math.min(Number.MAX_SAFE_INTEGER, a + b)
}

function subtractCounts(a: number | null, b: number | null): number | null {
  return a === null || b === null ? null : Math.max(0, a - b)
}
