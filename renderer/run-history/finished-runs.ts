/**
 * The finished runs of the window, whole: shown again without being made again, compared, and
 * branched from. They are there again whenever their lab is. Bounded by number and by the bytes of
 * their traces.
 */
import { firstDivergence } from '../../app/compare/divergence.ts'
import type { Params } from '../../app/contract/api.ts'
import type { RunResult } from '../../app/protocol/run.ts'
import type { MetricSeries, RowChange, TableShape } from '../../app/trace/format.ts'
import type { Readings } from '../../app/trace/indexes/indexed-trace.ts'
import type { TraceReader } from '../../app/trace/reader.ts'
import { createStore, type Store } from '../create-store.ts'
import { endedOf, type FinishedRun } from '../current-run/run-state.ts'
import { type RunStore, runStore } from '../current-run/run-store.ts'
import { labStore } from '../store/lab.ts'
import { signatureOf } from '../store/settings.ts'
import { keepable, keptLimits, traceBytes } from './eviction.ts'
import { titleOf } from './title.ts'

/** Where a run parted from another on purpose. */
export interface Branch {
  /** Id of the run it was made from. */
  readonly parent: number
  /** Row of both traces after which they may differ. */
  readonly event: number
  /** What was done there, in words. */
  readonly change: string
  /**
   * First row that differs from the parent's: at `event` or before it something else differs than
   * the change. Null: none does, or nobody has looked yet.
   */
  readonly parted: number | null
}

/** A run that has ended, with all that its panes show. */
export interface KeptRun extends FinishedRun {
  /** The window's own number of it, from 1. */
  readonly id: number
  /** In words; the reader may rename it. */
  readonly title: string
  /** When it ended, as an ISO date. */
  readonly at: string
  readonly spec: Params<'startRun'>
  readonly result: RunResult
  readonly series: readonly MetricSeries[]
  readonly shapes: readonly TableShape[]
  readonly changes: readonly RowChange[]
  /** Its trace (`readings.trace`) and the indexes over it. */
  readonly readings: Readings
  /** Null for a run that is no branch, and for a branch whose parent was let go. */
  readonly branch: Branch | null
  /** Memory its trace takes. */
  readonly bytes: number
}

/** State of the kept runs: those of the open lab. */
export interface KeptState {
  /** In the order they were made. */
  readonly runs: readonly KeptRun[]
  /** Id of the one the panes show; null while they show none of these. */
  readonly shown: number | null
  /** Titles of those that were let go to stay within the limits, the last first. */
  readonly letGo: readonly string[]
}

/** What was looked at when a lab was left. */
interface Left {
  readonly id: number
  readonly row: number
}

/** The kept runs of a window. */
export class KeptRuns {
  readonly store: Store<KeptState> = createStore<KeptState>({ runs: [], shown: null, letGo: [] })
  readonly #runs: RunStore
  readonly limits: typeof keptLimits
  /** What the next runs are branches of, by the spec they are started with. */
  readonly #origins = new WeakMap<object, Branch>()
  #lab: string | null = null
  /** Runs of all labs, in the order they were made. */
  #all: readonly KeptRun[] = []
  #letGo: readonly { readonly lab: string; readonly title: string }[] = []
  /** By lab. */
  readonly #left = new Map<string | null, Left>()
  #seen: RunResult | null = null
  #lastId = 0

  constructor(runs: RunStore, limits = keptLimits) {
    this.#runs = runs
    this.limits = limits
  }

  get state(): KeptState {
    return this.store.get()
  }

  /** Id of the open lab. */
  get lab(): string | null {
    return this.#lab
  }

  /** A kept run of the open lab; undefined once it was let go. */
  get(id: number | null): KeptRun | undefined {
    return this.state.runs.find((run) => run.id === id)
  }

  /** The run the panes show, if it has ended. */
  get shown(): KeptRun | undefined {
    return this.get(this.state.shown)
  }

  /** Keeps every run that ends, and tells of it, until the returned function is called. */
  follow(told: (run: KeptRun) => void = () => {}): () => void {
    return this.#runs.subscribe(() => {
      const kept = this.#look()
      if (kept !== null) told(kept)
    })
  }

  /** Starts a run that is kept as a branch; the clock stays where the two part. */
  async start(spec: Params<'startRun'>, branch: Omit<Branch, 'parted'>): Promise<void> {
    this.#origins.set(spec, { ...branch, parted: null })
    await this.#runs.start(spec)
    this.#runs.seek(branch.event)
  }

  /** Answers a run that has just ended. */
  #look(): KeptRun | null {
    const { phase, spec, result } = this.#runs.state
    if (phase === 'idle' || phase === 'starting' || phase === 'running') {
      if (this.state.shown !== null) this.store.set({ shown: null })
      return null
    }
    if (result === null || spec === null) return null
    if (result === this.#seen) {
      // Shown again by itself, since the run after it could not begin.
      const again = this.state.runs.find((run) => run.result === result)
      if (again !== undefined && this.state.shown === null) this.store.set({ shown: again.id })
      return null
    }
    this.#seen = result
    const { runs, kept } = this.#with(this.#runs.state, spec, result)
    this.#bound(runs, kept.id)
    return kept
  }

  /** Keeps a run that was made beside the shown one, and answers it; null if it has no result. */
  add(ended: FinishedRun): KeptRun | null {
    const { spec, result } = ended
    if (spec === null || result === null) return null
    const { runs, kept } = this.#with(ended, spec, result)
    this.#bound(runs, this.state.shown)
    return kept
  }

  #with(state: FinishedRun, spec: Params<'startRun'>, result: RunResult) {
    const ended = { ...endedOf(state), spec, result, at: new Date().toISOString() }
    const { trace } = ended.readings
    const branch = this.#checked(this.#origins.get(spec) ?? null, trace)
    const bytes = traceBytes(trace)
    const same = this.#again(spec, result)
    // A run made again is the same run: its place, its name and its branches stay.
    const kept: KeptRun = same
      ? { ...same, ...ended, branch: same.branch ?? branch, bytes }
      : { id: ++this.#lastId, title: branch?.change ?? titleOf(spec), ...ended, branch, bytes }
    const runs = same ? this.#all.map((one) => (one === same ? kept : one)) : [...this.#all, kept]
    return { runs, kept }
  }

  /** Looks whether a branch is its parent up to where it was to part from it. */
  #checked(branch: Branch | null, trace: TraceReader): Branch | null {
    const parent = this.get(branch?.parent ?? null)
    if (branch === null || parent === undefined) return null
    const parted = firstDivergence(parent.readings.trace, trace)
    return { ...branch, parted: parted?.row ?? null }
  }

  #again(spec: Params<'startRun'>, result: RunResult): KeptRun | undefined {
    // What is measured is never the same twice.
    if (result.host === 'threads') return undefined
    const signature = signatureOf(spec)
    return this.state.runs.find(
      (one) =>
        one.result.fingerprint === result.fingerprint &&
        one.spec.exercise === spec.exercise &&
        signatureOf(one.spec) === signature,
    )
  }

  #bound(runs: readonly KeptRun[], shown: number | null): void {
    // Ids begin at 1.
    const { keep, letGo } = keepable(runs, shown ?? 0, this.limits)
    const gone = letGo.map(({ title, spec: { lab } }) => ({ lab, title })).reverse()
    this.#letGo = [...gone, ...this.#letGo].slice(0, 50)
    this.#put(keep, shown)
  }

  /** Takes the runs of all labs, of which the open one's are seen. */
  #put(all: readonly KeptRun[], shown: number | null): void {
    this.#all = all
    this.store.set({
      runs: all.filter(({ spec }) => spec.lab === this.#lab),
      letGo: this.#letGo.filter(({ lab }) => lab === this.#lab).map(({ title }) => title),
      shown,
    })
  }

  /** Shows a kept run in every pane, at `row` if it has that many, else where its cursor was. */
  show(id: number, row: number): void {
    const kept = this.get(id)
    if (kept === undefined) return
    this.#seen = kept.result
    this.#runs.show(kept, row)
    this.store.set({ shown: id })
  }

  /** Gives it another name; an empty one is not taken. */
  rename(id: number, title: string): void {
    const name = title.trim().slice(0, 120)
    if (name === '') return
    const all = this.#all.map((run) => (run.id === id ? { ...run, title: name } : run))
    this.#put(all, this.state.shown)
  }

  /**
   * Lets a run go; its branches stand by themselves. The panes go on showing it. Answers what puts
   * it back.
   */
  remove(id: number): () => void {
    const gone = this.get(id)
    if (gone === undefined) return () => {}
    const branches = new Map(this.#all.map((run) => [run.id, run.branch]))
    const isBranch = (run: KeptRun) => branches.get(run.id)?.parent === id
    const left = this.#all.filter((run) => run !== gone)
    const { shown } = this.state
    this.#put(
      left.map((run) => (isBranch(run) ? { ...run, branch: null } : run)),
      shown === id ? null : shown,
    )
    return () => {
      const others = this.#all.filter((run) => run.id !== id)
      const back = others.map((run) =>
        isBranch(run) ? { ...run, branch: branches.get(run.id)! } : run,
      )
      const all = [...back, gone].sort((a, b) => a.id - b.id)
      this.#put(all, this.#runs.state.result === gone.result ? id : this.state.shown)
    }
  }

  /** Goes to another lab: its runs are there again, and the panes show none of them yet. */
  open(lab: string | null): void {
    const { shown } = this.state
    if (shown === null) this.#left.delete(this.#lab)
    else this.#left.set(this.#lab, { id: shown, row: this.#runs.state.cursorRow })
    this.#lab = lab
    this.#runs.clear()
    this.#put(this.#all, null)
  }

  /** The run, and its row, that the panes showed when the open lab was left. */
  get left(): Left | undefined {
    return this.#left.get(this.#lab)
  }
}

/** The window's kept runs. */
export const keptRuns = new KeptRuns(runStore)

/** Keeps the runs of each lab from now on, and tells of each that the reader made; call once. */
export function keepRuns(told: (run: KeptRun) => void): void {
  const follow = () => {
    const { id } = labStore.get()
    if (id !== keptRuns.lab) keptRuns.open(id)
  }
  follow()
  labStore.subscribe(follow)
  keptRuns.follow(told)
}
