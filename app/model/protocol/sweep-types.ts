/**
 * The request and result types of a sweep, which executes many runs to find one that fails a check.
 */

import type { FaultKind } from '../sdk/fault-kinds.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import type { FaultVerificationResult, FaultVerificationSpec } from './fault-verification-types.ts'
import type { FailedRaceRun, RaceCandidate, RaceTestSummary } from './race-types.ts'
import type { RunProblem, RunSpec } from './run-types.ts'

/**
 * What varies between the runs of a sweep in addition to the seed.
 * - `seeds`: nothing else.
 * - `crash-points`: a crash at each point of a `SweepCrashPointScope`.
 * - `messages`: dropped, duplicated, and delayed messages.
 * - `orders`: the delivery order.
 * - `mix`: a random combination of these faults.
 * - `clocks`: an offset, a drift, or a step of one instance's wall clock.
 * - `comparisons`: no search; only the runs that the lab's comparisons name.
 */
export type SweepMode =
  'seeds' | 'crash-points' | 'messages' | 'orders' | 'mix' | 'clocks' | 'comparisons'

/**
 * The crash points of a sweep. `all` crashes every instance (around its SDK calls, after each
 * request or message that it handles, and while it is idle), every database, and the broker.
 * `calls` crashes instances only before and after their SDK calls, as exercise grading does.
 */
export type SweepCrashPointScope = 'all' | 'calls'

/** One of `of` shares of about equal size. `index` starts at 0. */
export interface SweepShare {
  readonly index: number
  readonly of: number
}

/** The inputs of a sweep, which runs each fault plan on each seed. */
export interface SweepSpec {
  /** All modes except `seeds` omit the scenario's own faults. */
  readonly base: RunSpec
  readonly mode: SweepMode
  /** The number of consecutive seeds, starting at `base.seed`. */
  readonly seeds: number
  /**
   * The maximum number of faults per plan in `messages`, `orders`, and `mix`. Defaults to 1, or to
   * 3 in `mix`.
   */
  readonly bound?: number
  /** The virtual time by which a message is delayed or waits to be overtaken. Defaults to 250. */
  readonly delayMs?: number
  /** The maximum number of schedules. Defaults to 1,000 in the modes that use `bound`. */
  readonly max?: number
  /** Restricts faults to these services, or to databases such as `database/order`. */
  readonly services?: readonly string[]
  /** The crash points of `crash-points` and `mix`. The default is `all`. */
  readonly crashes?: SweepCrashPointScope
  /** Divides the sweep among machines. */
  readonly shard?: SweepShare
  /** Divides the sweep, or its shard, among processes. */
  readonly part?: SweepShare
  /**
   * Instead of sweeping, shrinks these violations from the same sweep to their smallest schedules.
   */
  readonly reduce?: readonly SweepViolation[]
  /** Instead of sweeping, repeats these runs of the same sweep with overlapping transactions. */
  readonly raceCandidates?: readonly RaceCandidate[]
  /** Adds a {@link SweepAudit} to the result, except in `comparisons` mode. */
  readonly audit?: boolean
  /** Instead of sweeping, executes the runs of `orrery verify` in all scenarios of the lab. */
  readonly verification?: FaultVerificationSpec
}
/** What the runs of a sweep verified. It tells a sweep that passed from one that tested nothing. */
export interface SweepAudit {
  /** The number of runs in which an `always` or `eventually` check was evaluated. */
  readonly checkedRuns: number
  /** The number of runs in which a fault did not trigger. */
  readonly runsWithIdleFaults: number
  /** For each `sometimes` check that was evaluated, the number of runs that observed it. */
  readonly observations: readonly (readonly [check: string, runs: number])[]
  /** The number of runs with an uncaught error, and the first of those runs. */
  readonly uncaught:
    | (Pick<SweepViolation, 'schedule' | 'seed' | 'faults'> & {
        readonly count: number
        readonly problem: RunProblem
      })
    | null
}
/** A warning or an uncaught error in the runs of a sweep, as it occurred in the first of them. */
export interface SweepWarning extends Pick<SweepViolation, 'schedule' | 'seed' | 'faults'> {
  readonly message: string
  readonly file?: string
  readonly line?: number
  /** The number of runs that had it. */
  readonly runs: number
}
/** A check that failed under one schedule of a sweep. */
export interface SweepViolation {
  readonly seed: number
  readonly faults: readonly Fault[]
  /** The name of the check. */
  readonly check: string
  readonly checkId?: string
  readonly because: string
  readonly event: number
  /** The 0-based index of the schedule in the whole sweep. */
  readonly schedule: number
}
/** The smallest schedule found that fails a check. */
export interface ShrunkViolation extends SweepViolation {
  readonly fingerprint: string
  /** The number of faults in the original schedule, whose index is `schedule`. */
  readonly from: number
  /** The number of runs that shrinking took. */
  readonly tries: number
}
/** The schedules that produced no verdict. `schedule` is the index of the first one. */
export interface UnfinishedSweepSchedules {
  readonly count: number
  readonly schedule: number
  readonly because: string
}
/** One run of a comparison, with the settings that reproduce it. */
export interface ComparisonRun {
  /** The name that the comparison gives this run. */
  readonly name: string
  readonly variant: string
  readonly scenario: string
  /** The first seed, if there are several. */
  readonly seed: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly fingerprint: string
  /** The compared value, or its mean if there are several seeds. */
  readonly value: number
}
/** The result of a comparison across several runs. */
export interface ComparisonResult {
  /** The comparison's declared ID, or the slug of its name. */
  readonly id?: string
  readonly name: string
  readonly unit: string
  /** False if a value could not be measured. `because` gives the reason. */
  readonly judged: boolean
  /** Whether the comparison passed on every seed. */
  readonly held: boolean
  /** A message that lists the measured values. */
  readonly because: string
  /** The runs of the first failing seed, or of the first seed if none failed. */
  readonly runs: readonly ComparisonRun[]
  /** The number of seeds that were evaluated. `failed` is the number that failed. */
  readonly seeds: number
  readonly failed: number
}
/** The reason why a sweep injected no fault into a target. */
export type SweepSkipReason =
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
export interface SweepTargetCoverage {
  /** For example `shop#1`, `database/order`, `broker`, or the link `shop → bank`. */
  readonly target: string
  /** The number of single faults that apply to it, over all seeds; null if they are random. */
  readonly points: number | null
  /** The number of runs that injected a fault into it. */
  readonly runs: number
  /** Why `runs` is 0; otherwise null. */
  readonly skipped: SweepSkipReason | null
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
    readonly tried: readonly FaultKind[]
    readonly notTried: readonly FaultKind[]
  }
  /** The largest number of faults that the sweep injects into one run. */
  readonly faultsPerRun: number
  /** Whether the runs included the faults that the scenario declares. */
  readonly scenarioFaults: boolean
  /** Null in modes that inject no crashes. */
  readonly crashes: {
    readonly points: SweepCrashPointScope
    readonly restartAfterMs: number
  } | null
  readonly targets: readonly SweepTargetCoverage[]
  /** The trace reached its size limit, so later events contributed no crash points. */
  readonly isTraceTruncated: boolean
  /** A process ended without a report, so the counts leave out its runs. */
  readonly isRecordIncomplete: boolean
}
export interface SweepResult {
  readonly lab: string
  readonly variant: string
  readonly scenario: string
  /** The number of schedules that were run. */
  readonly schedules: number
  /**
   * The number of order choices that were skipped because they reorder only independent messages.
   */
  readonly pruned: number
  /** Whether there were more schedules than `max`. */
  readonly limited: boolean
  readonly perSecond: number
  /** The number of runs that failed a check, including those that `races` counts. */
  readonly violations: number
  /** The number of violations of each check. */
  readonly byCheck: Readonly<Record<string, number>>
  readonly first: (SweepViolation & { readonly fingerprint: string }) | null
  /** One example for each failed check. */
  readonly examples: readonly SweepViolation[]
  /** The shrunk example for each failed check. Empty until shrinking has finished. */
  readonly shrunk: readonly ShrunkViolation[]
  /** The schedules whose run aborted or could not be evaluated, with the reason. */
  readonly unfinished: UnfinishedSweepSchedules | null
  readonly error: RunProblem | null
  /**
   * The result of `sweepAndShrink` always has this, but a single process may have reported none.
   */
  readonly coverage?: SweepCoverage
  /** Absent if no run had a warning. */
  readonly warnings?: readonly SweepWarning[]
  /** The runs with overlapping transactions, which `schedules` does not count. */
  readonly races?: RaceTestSummary
  /** The runs that the race tests can repeat. Absent once those tests have run. */
  readonly raceCandidates?: readonly RaceCandidate[]
  /** Present only if the specification has `raceCandidates`. */
  readonly failedRaceRuns?: readonly FailedRaceRun[]
  /** Present only in `comparisons` mode. */
  readonly comparisons?: readonly ComparisonResult[]
  /** Present only if the specification requested it. */
  readonly audit?: SweepAudit
  /** Present only if the specification requested it. */
  readonly verification?: FaultVerificationResult
}
/** The progress of a sweep, which is sent several times per second. */
export interface SweepProgress {
  readonly type: 'sweep-progress'
  readonly run: number
  readonly done: number
  readonly total: number
  readonly violations: number
  /**
   * True while violations are being shrunk. `done` and `total` then count attempts, and `total` is
   * an upper bound.
   */
  readonly reducing?: boolean
  /** True during the race tests. The counts then cover only their runs. */
  readonly racing?: boolean
}
/** The final report of a sweep. */
export interface SweepDoneReport {
  readonly type: 'sweep-done'
  readonly run: number
  readonly result: SweepResult
}
