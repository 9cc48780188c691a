/**
 * Caches finished runs in memory, so that they can be shown, compared, and branched without running
 * them again. Runs survive switching labs. The cache is limited by run count and trace size.
 */

import { findFirstDivergence } from '../../../app/analysis/compare/divergence.ts'
import { isRealTimeHost, type RunResult } from '../../../app/model/protocol/run-types.ts'
import type {
  MetricSeries,
  TableDefinition,
  TableRowChange,
} from '../../../app/model/trace/format.ts'
import type { IndexedTrace } from '../../../app/model/trace/indexes/indexed-trace.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { labStore } from '../../base/store/lab.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { createStore, type Store } from '../../create-store.ts'
import type { RunHandle } from '../current-run/run-handle.ts'
import { type FinishedRun, toFinishedRun } from '../current-run/run-state.ts'
import { type RunStore, runStore } from '../current-run/run-store.ts'
import { evictCachedRuns, getTraceSizeBytes, runCacheLimits } from './run-cache-eviction.ts'
import { formatRunTitle } from './run-title.ts'

/** Describes how a run was branched from another. */
export interface RunBranchPoint {
  /** The ID of the parent run. */
  readonly parent: number
  /** The row after which the two traces may differ. */
  readonly event: number
  /** A description of the change. */
  readonly change: string
  /**
   * The first row that differs from the parent. If it is at or before `event`, something other than
   * the change caused it. Null if no row differs or the traces have not been compared yet.
   */
  readonly divergenceRow: number | null
}

/** A finished run with all the data that the panes display. */
export interface RunRecord extends FinishedRun {
  /** An ID that is local to this window and starts at 1. */
  readonly id: number
  /** The display title, which the user can change. */
  readonly title: string
  /** The time at which the run ended, in ISO 8601 format. */
  readonly at: string
  readonly spec: RunRequest
  readonly result: RunResult
  readonly series: readonly MetricSeries[]
  readonly shapes: readonly TableDefinition[]
  readonly changes: readonly TableRowChange[]
  /** The trace and its indexes. */
  readonly indexes: IndexedTrace
  /** Null if the run is not a branch or its parent was evicted. */
  readonly branch: RunBranchPoint | null
  /** The memory that the trace uses. */
  readonly bytes: number
}

/** The cached runs of the open lab. */
export interface FinishedRunsState {
  /** In order of creation. */
  readonly runs: readonly RunRecord[]
  /** The ID of the displayed run, or null if none of these runs is displayed. */
  readonly displayedId: number | null
  /** The titles of evicted runs, most recent first. */
  readonly evictedTitles: readonly string[]
}

/** The run and row that were displayed when the user left a lab. */
interface LastViewed {
  readonly id: number
  readonly row: number
}

export class FinishedRunCache {
  readonly store: Store<FinishedRunsState> = createStore<FinishedRunsState>({
    runs: [],
    displayedId: null,
    evictedTitles: [],
  })
  readonly #runs: RunStore
  readonly limits: typeof runCacheLimits
  /** The branch information for pending runs, keyed by their request. */
  readonly #pendingBranches = new WeakMap<object, RunBranchPoint>()
  #lab: string | null = null
  /** The runs of all labs, in order of creation. */
  #all: readonly RunRecord[] = []
  #evicted: readonly { readonly lab: string; readonly title: string }[] = []
  /** Keyed by lab ID. */
  readonly #lastViewed = new Map<string | null, LastViewed>()
  #lastResult: RunResult | null = null
  #lastId = 0

  constructor(runs: RunStore, limits = runCacheLimits) {
    this.#runs = runs
    this.limits = limits
  }

  get state(): FinishedRunsState {
    return this.store.get()
  }

  /** The ID of the open lab. */
  get lab(): string | null {
    return this.#lab
  }

  /** Returns a run of the open lab, or undefined if it was evicted. */
  get(id: number | null): RunRecord | undefined {
    return this.state.runs.find((run) => run.id === id)
  }

  /** The displayed run, if it has finished. */
  get displayedRun(): RunRecord | undefined {
    return this.get(this.state.displayedId)
  }

  /**
   * Caches every run that finishes and passes it to `onFinished`. Returns an unsubscribe function.
   */
  watch(onFinished: (run: RunRecord) => void = () => {}): () => void {
    return this.#runs.subscribe(() => {
      const record = this.#sync()
      if (record !== null) onFinished(record)
    })
  }

  /** Starts a branch run and seeks to its branch point. */
  start(spec: RunRequest, branch: Omit<RunBranchPoint, 'divergenceRow'>): RunHandle {
    this.#pendingBranches.set(spec, { ...branch, divergenceRow: null })
    const { started, ended } = this.#runs.start(spec)
    return { started: started.then(() => this.#runs.seek(branch.event)), ended }
  }

  /**
   * Syncs with the run store. Returns the record of a run that has just finished, and otherwise
   * null.
   */
  #sync(): RunRecord | null {
    const { phase, spec, result, recording } = this.#runs.state
    if (recording || phase === 'idle' || phase === 'starting' || phase === 'running') {
      if (this.state.displayedId !== null) this.store.set({ displayedId: null })
      return null
    }
    if (result === null || spec === null) return null
    if (result === this.#lastResult) {
      // The run store restored this run because the next one failed to start.
      const restored = this.state.runs.find((run) => run.result === result)
      if (restored !== undefined && this.state.displayedId === null)
        this.store.set({ displayedId: restored.id })
      return null
    }
    this.#lastResult = result
    const { runs, record } = this.#upsert(this.#runs.state, spec, result)
    this.#applyLimits(runs, record.id)
    return record
  }

  /** Caches a background run and returns its record, or null if it has no result. */
  add(ended: FinishedRun): RunRecord | null {
    const { spec, result } = ended
    if (spec === null || result === null) return null
    const { runs, record } = this.#upsert(ended, spec, result)
    this.#applyLimits(runs, this.state.displayedId)
    return record
  }

  #upsert(state: FinishedRun, spec: RunRequest, result: RunResult) {
    const ended = { ...toFinishedRun(state), spec, result, at: new Date().toISOString() }
    const { trace } = ended.indexes
    const branch = this.#verifyBranch(this.#pendingBranches.get(spec) ?? null, trace)
    const bytes = getTraceSizeBytes(trace) + (ended.stores?.length ?? 0)
    const same = this.#findIdentical(spec, result)
    // A repeated run keeps its position, title, and branches.
    const record: RunRecord = same
      ? { ...same, ...ended, branch: same.branch ?? branch, bytes }
      : {
          id: ++this.#lastId,
          title: branch?.change ?? formatRunTitle(spec),
          ...ended,
          branch,
          bytes,
        }
    const runs = same
      ? this.#all.map((run) => (run === same ? record : run))
      : [...this.#all, record]
    return { runs, record }
  }

  /** Finds the first row at which a branch actually differs from its parent. */
  #verifyBranch(branch: RunBranchPoint | null, trace: TraceReader): RunBranchPoint | null {
    const parent = this.get(branch?.parent ?? null)
    if (branch === null || parent === undefined) return null
    const parted = findFirstDivergence(parent.indexes.trace, trace)
    return { ...branch, divergenceRow: parted?.row ?? null }
  }

  #findIdentical(spec: RunRequest, result: RunResult): RunRecord | undefined {
    // Runs on real threads are never identical.
    if (isRealTimeHost(result.host)) return undefined
    const cacheKey = getRunCacheKey(spec)
    return this.state.runs.find(
      (run) =>
        run.result.fingerprint === result.fingerprint &&
        run.spec.exercise === spec.exercise &&
        getRunCacheKey(run.spec) === cacheKey,
    )
  }

  #applyLimits(runs: readonly RunRecord[], shown: number | null): void {
    // IDs start at 1, so 0 matches no run.
    const { keep, evicted: letGo } = evictCachedRuns(runs, shown ?? 0, this.limits)
    const evicted = letGo.map(({ title, spec: { lab } }) => ({ lab, title })).reverse()
    this.#evicted = [...evicted, ...this.#evicted].slice(0, 50)
    this.#publish(keep, shown)
  }

  /** Stores the runs of all labs and publishes those of the open lab. */
  #publish(all: readonly RunRecord[], displayedId: number | null): void {
    this.#all = all
    this.store.set({
      runs: all.filter(({ spec }) => spec.lab === this.#lab),
      evictedTitles: this.#evicted.filter(({ lab }) => lab === this.#lab).map(({ title }) => title),
      displayedId,
    })
  }

  /** Shows a cached run in all panes, at `row` if the run has that many rows. */
  show(id: number, row: number): void {
    const record = this.get(id)
    if (record === undefined) return
    this.#lastResult = record.result
    this.#runs.show(record, row)
    this.store.set({ displayedId: id })
  }

  /** Gives a run the views of another one that has the same events. */
  replaceViews(id: number, views: RunRecord['views']): void {
    const record = this.get(id)
    if (record === undefined || record.views === views) return
    const all = this.#all.map((run) => (run === record ? { ...run, views } : run))
    this.#publish(all, this.state.displayedId)
    if (this.#runs.state.result === record.result) this.#runs.store.set({ views })
  }

  /** Renames a run. An empty title is ignored. */
  rename(id: number, title: string): void {
    const name = title.trim().slice(0, 120)
    if (name === '') return
    const all = this.#all.map((run) => (run.id === id ? { ...run, title: name } : run))
    this.#publish(all, this.state.displayedId)
  }

  /**
   * Removes a run and detaches its branches. The panes continue to show it. Returns a function that
   * restores it.
   */
  remove(id: number): () => void {
    const removed = this.get(id)
    if (removed === undefined) return () => {}
    const branches = new Map(this.#all.map((run) => [run.id, run.branch]))
    const isBranch = (run: RunRecord) => branches.get(run.id)?.parent === id
    const remaining = this.#all.filter((run) => run !== removed)
    const { displayedId } = this.state
    this.#publish(
      remaining.map((run) => (isBranch(run) ? { ...run, branch: null } : run)),
      displayedId === id ? null : displayedId,
    )
    return () => {
      const others = this.#all.filter((run) => run.id !== id)
      const reattached = others.map((run) =>
        isBranch(run) ? { ...run, branch: branches.get(run.id)! } : run,
      )
      const all = [...reattached, removed].sort((a, b) => a.id - b.id)
      this.#publish(all, this.#runs.state.result === removed.result ? id : this.state.displayedId)
    }
  }

  /** Switches to another lab's runs, without displaying any of them. */
  open(lab: string | null): void {
    const { displayedId } = this.state
    if (displayedId === null) this.#lastViewed.delete(this.#lab)
    else this.#lastViewed.set(this.#lab, { id: displayedId, row: this.#runs.state.cursorRow })
    this.#lab = lab
    this.#runs.clear()
    this.#publish(this.#all, null)
  }

  /** The run and row that were displayed when the user last left the open lab. */
  get lastViewed(): LastViewed | undefined {
    return this.#lastViewed.get(this.#lab)
  }
}

/** The window's kept runs. */
export const finishedRunCache = new FinishedRunCache(runStore)

/** Keeps the runs of each lab from now on, and tells of each that the reader made; call once. */
export function startCachingRuns(onFinished: (run: RunRecord) => void): void {
  const syncLab = () => {
    const { id } = labStore.get()
    if (id !== finishedRunCache.lab) finishedRunCache.open(id)
  }
  syncLab()
  labStore.subscribe(syncLab)
  finishedRunCache.watch(onFinished)
}
