/** What a run is made of, and all that is known of it: plain data. */
import type { Fault, MissingRow } from '../sdk/orrery.d.ts'
import type { MetricSeries, RowChange, TableShape, Told } from '../trace/format.ts'
import type { Limits } from './limits.ts'

/** A lab's files as they lie in its folder, or as a learner edited them. */
export interface LabFiles {
  readonly id: string
  /** Path inside the folder (`services/order.ts`, `naive/order.ts`, `lab.ts`, …) → text. */
  readonly files: Readonly<Record<string, string>>
}

/** Everything a run is a function of. */
export interface RunSpec {
  readonly lab: LabFiles
  /** `pattern`, or the name of a variant's folder. */
  readonly variant: string
  readonly scenario: string
  readonly seed: number
  /** Values set by the reader, over the scenario's and the lab's defaults. */
  readonly knobs: Readonly<Record<string, number | string>>
  /** Edited service files (`order.ts` → text), over the variant's. */
  readonly code?: Readonly<Record<string, string>>
  /** Faults besides the scenario's. */
  readonly faults?: readonly Fault[]
  /** Leave the scenario's own faults out: what a crash-point sweep does, one fault at a time. */
  readonly withoutScenarioFaults?: boolean
  /** Record every committed row change, for the tables pane. Leaves the fingerprint as it is. */
  readonly history?: boolean
  /** Id of an exercise to judge too: its check then comes first among the result's. */
  readonly exercise?: string
  readonly limits?: Partial<Limits>
  /** Who executes it; absent: the simulation. On threads it is measured, and cannot be repeated. */
  readonly host?: 'simulation' | 'threads'
}

/** Why code did not compile or a run did not complete; `file` and `line` where there is one. */
export interface Problem {
  readonly code:
    | 'syntax'
    | 'import'
    | 'lab'
    | 'boot'
    | 'uncaught'
    | 'hang'
    | 'memory'
    | 'died'
    | 'limit'
    | 'stopped'
    | 'database'
  /** A whole sentence: what, where, what to do. */
  readonly message: string
  readonly file?: string
  readonly line?: number
  readonly column?: number
  readonly service?: string
  readonly handler?: string
  /** Last trace row before it. */
  readonly event?: number
}

/** What a reader should know of a run, though nothing is wrong with it, and where in the code. */
export interface Remark {
  /** Whole sentences, which do not name the place. */
  readonly message: string
  readonly file: string
  readonly line: number
  readonly service: string
}

/** What a check said of a finished run. */
export interface CheckResult {
  readonly name: string
  readonly kind: 'always' | 'sometimes' | 'eventually'
  /**
   * False where nothing can be said: the end of the trace is missing, or the check expects what
   * this run does not have. `held` is false then, and `witness` tells why.
   */
  readonly judged: boolean
  readonly held: boolean
  /** What breaks a failed check, or where a held `sometimes` happened; first of `count`. */
  readonly witness: { readonly event: number; readonly because: string } | null
  readonly count: number
  /** Rows that ought to be there, as the witnesses name them: the first fifty. Absent: none. */
  readonly missing?: readonly MissingRow[]
}

/** A check that ought to hold and does not; a `sometimes` that did not happen breaks nothing. */
export function isViolated({ judged, held, kind }: CheckResult): boolean {
  return judged && !held && kind !== 'sometimes'
}

/** A check's verdict in a word or two. */
export function verdictWord({ judged, held, kind }: CheckResult) {
  if (!judged) return 'not judged'
  if (kind === 'sometimes') return held ? 'seen' : 'unseen'
  return held ? 'held' : 'failed'
}

/** Totals of one metric over the run. Latencies in ms. */
export interface MetricTotal {
  readonly count: number
  /** Per virtual second. */
  readonly rate: number
  readonly mean?: number
  readonly p50?: number
  readonly p95?: number
  readonly p99?: number
  readonly p999?: number
  readonly max?: number
  /** Last value, of a gauge. */
  readonly value?: number
}

/** What is known of a run once it has ended, by itself or not. */
export interface RunResult {
  readonly lab: string
  readonly variant: string
  readonly scenario: string
  readonly seed: number
  readonly host: 'simulation' | 'threads'
  readonly knobs: Readonly<Record<string, number | string>>
  readonly fingerprint: string
  readonly virtualMs: number
  readonly wallMs: number
  readonly events: number
  /** A limit cut the trace or the run; `problem` says which. */
  readonly truncated: boolean
  readonly checks: readonly CheckResult[]
  readonly metrics: Readonly<Record<string, MetricTotal>>
  /** service → table → rows at the end. */
  readonly tables: Readonly<Record<string, Readonly<Record<string, readonly unknown[]>>>>
  readonly error: Problem | null
  /** Errors nobody caught while the run went on; at most 100. */
  readonly uncaught: readonly Problem[]
  /** Faults that met nothing: no such call was made, no such message sent. Empty on threads. */
  readonly idleFaults: readonly Fault[]
  /** What would be otherwise on real servers, and what never came to an end. */
  readonly remarks: readonly Remark[]
}

/** A piece of work that is no event: a migration, a check. */
export interface Doing {
  /** As in "the migration at order.ts:5": what a sentence may say. */
  readonly what: string
  readonly file?: string
  readonly line?: number
}
/** How far a run has come; sent a few times a second. */
export interface Progress {
  readonly type: 'progress'
  readonly run: number
  /** `loading`: Postgres is brought to where the run begins; no service's code runs. */
  readonly phase: 'compiling' | 'booting' | 'loading' | 'running' | 'checking'
  /** What is done in it, where no event tells. */
  readonly doing?: Doing
  readonly virtualMs: number
  readonly endMs: number
  readonly events: number
  /** What has been measured so far, now and then. */
  readonly series?: readonly MetricSeries[]
}
/** The last word about a run, with all that its panes show besides the trace. */
export interface Done extends Told {
  readonly type: 'done'
  readonly run: number
  readonly result: RunResult
  readonly series: readonly MetricSeries[]
  readonly shapes: readonly TableShape[]
  readonly changes: readonly RowChange[]
  /** What the fingerprint had come to after each 1,024 rows; absent for a run that broke off. */
  readonly batches?: readonly string[]
}

/** Where the simulation is: read from shared memory, so true even when its thread hangs. */
export interface RunPosition {
  readonly run: number
  /** Events executed; it moves also where nothing is recorded. */
  readonly events: number
  /** Last row of the trace. */
  readonly row: number
  readonly virtualMs: number
  readonly instance: string
  readonly handler: string
  readonly line: number
}
