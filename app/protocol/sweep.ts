/** What is asked of a sweep and what it answers: many runs in search of one that breaks a check. */
import type { Fault } from '../sdk/orrery.d.ts'
import type { Problem, RunSpec } from './run.ts'

/**
 * What varies between the runs of a sweep, besides the seed. `seeds`: nothing. `crash-points`: a
 * crash at each point of a `CrashSet`. `messages`: messages lost, doubled and delayed. `orders`:
 * which message comes first. `mix`: a few of all these, drawn at random. `comparisons` is another
 * thing: the runs are those that the lab's comparisons are about, and no others.
 */
export type SweepMode = 'seeds' | 'crash-points' | 'messages' | 'orders' | 'mix' | 'comparisons'

/**
 * The crash points of a sweep. `all` crashes every instance (around its SDK calls, after each
 * request or message that it handles, and while it is idle), every database, and the broker.
 * `calls` crashes instances only before and after their SDK calls, as exercise grading does.
 */
export type CrashSet = 'all' | 'calls'

/** Many runs in search of one that breaks a check: seeds × fault plans. */
export interface SweepSpec {
  /** All modes but `seeds` leave out the scenario's own faults. */
  readonly base: RunSpec
  readonly mode: SweepMode
  /** base.seed, base.seed + 1, … */
  readonly seeds: number
  /** Most faults in one plan of `messages`, `orders` and `mix`. Default 1, in `mix` 3. */
  readonly bound?: number
  /** How late a delayed message is, how long an overtaken one waits; virtual ms, default 250. */
  readonly delayMs?: number
  /** Most schedules that are tried. Default 1,000 where their number follows from a bound. */
  readonly max?: number
  /** Only faults that concern these services; default all. */
  readonly services?: readonly string[]
  /** The crash points of `crash-points` and `mix`. The default is `all`. */
  readonly crashes?: CrashSet
  /** Only every `of`-th schedule, from the `index`-th on: how a sweep is spread over processes. */
  readonly part?: { readonly index: number; readonly of: number }
  /** Instead of sweeping, reduce these violations of the same sweep to their smallest schedule. */
  readonly reduce?: readonly Violation[]
}
/** A check that a schedule of a sweep broke. */
export interface Violation {
  readonly seed: number
  readonly faults: readonly Fault[]
  readonly check: string
  readonly because: string
  readonly event: number
  /** Place of its schedule in the whole sweep, from 0. */
  readonly schedule: number
}
/** The smallest schedule found that breaks a check. */
export interface Shrunk extends Violation {
  readonly fingerprint: string
  /** Faults of the schedule it was made of; `schedule` is that one's place. */
  readonly from: number
  /** Runs it took. */
  readonly tries: number
}
/** Schedules without a verdict; `schedule` is the place of the first. */
export interface Unfinished {
  readonly count: number
  readonly schedule: number
  readonly because: string
}
/** One of the runs of a comparison, with all that makes it again. */
export interface MeasuredRun {
  /** As the comparison calls it. */
  readonly name: string
  readonly variant: string
  readonly scenario: string
  /** The first, where there are several. */
  readonly seed: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly fingerprint: string
  /** The number that is compared; over several seeds their mean. */
  readonly value: number
}
/** What became of a claim over several runs. */
export interface ComparisonResult {
  readonly name: string
  readonly unit: string
  /** False where a number could not be had: `because` tells why. */
  readonly judged: boolean
  /** On every seed. */
  readonly held: boolean
  /** The numbers, in a sentence. */
  readonly because: string
  /** Of the first seed that speaks against it, else of the first. */
  readonly runs: readonly MeasuredRun[]
  /** Seeds it was judged on, and on how many it does not hold. */
  readonly seeds: number
  readonly failed: number
}
/** The reason why a sweep injected no fault into a target. */
export type SkipReason =
  /** The target is not among the selected services, and none of them uses it. */
  | 'not-selected'
  /** The sweep used `crashes: 'calls'`, and the target makes no SDK call. */
  | 'calls-only'
  /** The service or instance never ran. */
  | 'never-started'
  /** No instance used the broker. */
  | 'unused'
  /** A service is named `broker`, so a fault cannot address the built-in broker. */
  | 'name-taken'
  /** No message to the target can be overtaken by another. */
  | 'no-alternative'
  | 'limit'
  | 'stopped'
/** What a sweep did to one instance, database, broker, link, or message destination. */
export interface TargetCoverage {
  /** For example `shop#1`, `database/order`, `broker`, or the link `shop → bank`. */
  readonly target: string
  /** The number of single faults that apply to it, over all seeds; null if they are random. */
  readonly points: number | null
  /** The number of runs that injected a fault into it. */
  readonly runs: number
  /** Why `runs` is 0; otherwise null. */
  readonly skipped: SkipReason | null
}
/** What a sweep tried and what it did not try. A count is null if it is unknown or unbounded. */
export interface SweepCoverage {
  readonly seeds: { readonly first: number; readonly requested: number; readonly tried: number }
  /** In modes that inject faults, these counts cover only the seeds that were tried. */
  readonly schedules: {
    readonly available: number | null
    readonly planned: number | null
    readonly skippedByLimit: number | null
    readonly skippedByStop: number | null
  }
  /** The faults that the sweep itself injected, and those that only other sweeps inject. */
  readonly faultKinds: {
    readonly tried: readonly Fault['kind'][]
    readonly notTried: readonly Fault['kind'][]
  }
  /** The largest number of faults that the sweep injects into one run. */
  readonly faultsPerRun: number
  /** Whether the runs included the faults that the scenario declares. */
  readonly scenarioFaults: boolean
  /** Null in modes that inject no crashes. */
  readonly crashes: { readonly points: CrashSet; readonly restartAfterMs: number } | null
  readonly targets: readonly TargetCoverage[]
  /** The trace reached its size limit, so later events contributed no crash points. */
  readonly isTraceTruncated: boolean
  /** A process ended without a report, so the counts leave out its runs. */
  readonly isRecordIncomplete: boolean
}
/** What a sweep has found. */
export interface SweepResult {
  readonly lab: string
  readonly variant: string
  readonly scenario: string
  /** Schedules that were run. */
  readonly schedules: number
  /** Order choices left out: they change only the order of messages that have no order. */
  readonly pruned: number
  /** There were more schedules than `max`. */
  readonly limited: boolean
  readonly perSecond: number
  readonly violations: number
  /** Violations of each check. */
  readonly byCheck: Readonly<Record<string, number>>
  readonly first: (Violation & { readonly fingerprint: string }) | null
  /** One example a check. */
  readonly examples: readonly Violation[]
  /** Examples reduced, one a check; empty until they are. */
  readonly shrunk: readonly Shrunk[]
  /** Schedules whose run did not come to its end, or could not be judged, and why not. */
  readonly unfinished: Unfinished | null
  readonly error: Problem | null
  /** The result of `search` always has this, but a single process may have reported none. */
  readonly coverage?: SweepCoverage
  /** In the mode of that name. */
  readonly comparisons?: readonly ComparisonResult[]
}
/** How far a sweep has come; sent a few times a second. */
export interface SweepProgress {
  readonly type: 'sweep-progress'
  readonly run: number
  readonly done: number
  readonly total: number
  readonly violations: number
  /** What broke is being reduced; `done` and `total` are tries, `total` the most there will be. */
  readonly reducing?: boolean
}
/** The last word about a sweep. */
export interface SweepDone {
  readonly type: 'sweep-done'
  readonly run: number
  readonly result: SweepResult
}
