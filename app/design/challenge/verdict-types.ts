/** The result of judging a design, as plain data. */
import type { RunProblem, RunWarning, TableRead } from '../../model/protocol/run-types.ts'
import type { FaultListEntry } from '../../model/sdk/orrery.d.ts'

/** Identifies an event in a run of a design. The parameter `schedule` equals the seed. */
export interface RunMoment {
  readonly scenario: string
  readonly seed: number
  readonly event: number
  /** The faults that a race test added to the scenario. */
  readonly faults?: readonly FaultListEntry[] | undefined
}

export interface RequirementResult {
  /** For example, `budget`, `latency`, or the ID of an invariant. It is unique within a trial. */
  readonly id: string
  readonly name: string
  /** The ID of the trial, or null for the budget. */
  readonly trial: string | null
  readonly status: 'passed' | 'failed' | 'not-evaluated'
  /** The worst value of the trial's runs. Null if it is unbounded or was not evaluated. */
  readonly measured: number | null
  /** Null if the requirement was not evaluated. */
  readonly limit: number | null
  readonly unit: string
  /** Why the requirement failed or was not evaluated. */
  readonly reason?: string
  /** Where the requirement first failed. */
  readonly moment?: RunMoment
  /** The ID of the lab that teaches the remedy for a failure. */
  readonly lab?: string
}

export interface PromiseResult {
  /** The ID of the promise and of its requirement. */
  readonly id: string
  readonly status: 'held' | 'broken' | 'untested'
  /** The number of probes that read a write after its deadline. */
  readonly probes: number
  /** Absent if the promise held. */
  readonly reason?: string
}

/** How busy the machines were during the measured traffic. It never decides a verdict. */
export interface ResourceUsage {
  /** The busiest machine comes first. `utilization` is from 0 to 1. */
  readonly machines: readonly { readonly name: string; readonly utilization: number }[]
  /** The mean number of busy cores. */
  readonly cores: number
  /** The mean number of busy databases and disks. */
  readonly databases: number
  /** The services that had an instance killed for exceeding its memory. */
  readonly outOfMemory: readonly string[]
}

export interface TrialUsage extends ResourceUsage {
  readonly trial: string
}

/** What used the machine that limited a failed run. */
export interface Overload {
  readonly machine: string
  /** The event at which its queue began to grow, and the time of that event. */
  readonly moment: RunMoment
  readonly atMs: number
  /** The largest consumers of its time during the measured traffic, largest first. */
  readonly consumers: readonly {
    /** A SQL statement, a command, a topic, or a piece of CPU work. */
    readonly label: string
    /** The handler that caused it. Absent for background work. */
    readonly handler?: string
    readonly count: number
    /** The share of the machine's busy time, from 0 to 1. */
    readonly share: number
    readonly file?: string
    readonly line?: number
    /** The means of one execution. A scan spends much of its time on rows that it discards. */
    readonly rows?: TableRead & { readonly isScan: boolean }
  }[]
}

export interface DesignVerdict {
  readonly challenge: string
  /** Stages are numbered from 1. */
  readonly stage: number
  /** True if the design ran and no requirement failed. */
  readonly passed: boolean
  /** False if a requirement was not evaluated. */
  readonly complete: boolean
  /** Null if `system.ts` is invalid. */
  readonly bill: number | null
  readonly requirements: readonly RequirementResult[]
  /** Absent if the design is invalid or the challenge declares no promises. */
  readonly promises?: readonly PromiseResult[]
  /** Present if a design has so many effects that some probes did not fit into their trial. */
  readonly omittedProbes?: number
  /** A sentence about the resource that limited a failed run, or null if there was none. */
  readonly bottleneck: string | null
  readonly overload?: Overload
  /** A sentence about another machine that contributed to the failure. */
  readonly cause?: string
  /** The usage in the last run of each trial. */
  readonly usage: readonly TrialUsage[]
  /** Where the code would behave differently in production. A warning never decides a verdict. */
  readonly warnings?: readonly Pick<RunWarning, 'message' | 'file' | 'line'>[]
  readonly runs: number
  readonly platformVersion: number
  /** Present if the design could not run, or with the code `stopped` if judging was canceled. */
  readonly error?: RunProblem
}
