import { toApiFailure } from '../../../app/contract/errors.ts'
import type { LiveSnapshot } from '../../../app/model/protocol/live-types.ts'
import {
  type CheckResult,
  isRealTimeHost,
  type RunDoneReport,
  type RunProblem,
} from '../../../app/model/protocol/run-types.ts'
import type { IndexedTrace } from '../../../app/model/trace/indexes/indexed-trace.ts'
import type { SequenceStepFilter } from '../../../app/model/trace/indexes/sequence-steps.ts'
import { TableHistory } from '../../../app/model/trace/indexes/table-history.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { t } from '../../base/i18n/translate.ts'
import { onConnectionLost } from '../../base/store/connection.ts'
import type { WindowClient } from '../../base/store/rpc-client-and-notices.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { createStore, type Store } from '../../create-store.ts'
import { RunCursorNavigator } from './cursor-navigation.ts'
import { browserFrameScheduler } from './frame-scheduler.ts'
import { isUnexplainedIncident } from './hidden-faults.ts'
import { locateFailedChecks } from './locate-failed-checks.ts'
import { findRunOutcome, type RunHandle, type RunOutcome } from './run-handle.ts'
import {
  createEmptyRunState,
  type FinishedRun,
  findLastFinishedState,
  getRowTimeUs,
  type IntervalPlayer,
  isRunLive,
  type RunState,
  type RunStatePatch,
  reduceRunDone,
  reduceRunRequested,
  reduceRunStarted,
  reduceRunStartFailed,
  reduceRunUpdate,
  resetRunState,
  restoreFinishedRun,
} from './run-state.ts'
import {
  applySpoilerCover,
  reducePlaybackFrame,
  removeSpoilerCover,
  startSpoilerReveal,
} from './spoiler-cover.ts'
import {
  type RunStoreDependencies,
  type RunUpdateMessage,
  subscribeToRunUpdates,
} from './subscribe-to-run-updates.ts'
import { UpdateThrottle } from './update-throttle.ts'

/** The maximum time to spend indexing in one frame. */
const budgetMs = 6
const changesPerSlice = 2_000

type OpeningRowFinder = (trace: TraceReader, checks: readonly CheckResult[]) => number | undefined
type RunUrgency = Pick<RunRequest, 'isBackground'>

export class RunStore extends RunCursorNavigator {
  readonly #ports: RunStoreDependencies
  readonly store: Store<RunState> = createStore(createEmptyRunState())
  #pendingMessages: RunUpdateMessage[] = []
  readonly #throttle = new UpdateThrottle((messages) => {
    for (const message of messages) this.#pendingMessages.push(message)
    this.#requestFrame()
  })
  #subscribedClient: WindowClient | null = null
  #unsubscribe = (): void => {}
  #isFrameRequested = false
  #pendingStart: Promise<void> | null = null
  /** True if Stop was pressed before the main process assigned a run ID. */
  #isStopRequested = false
  /**
   * The row to move to once it is indexed. Null leaves the cursor alone, and 'end' follows the run.
   */
  #targetRow: number | 'end' | null = null
  #findOpeningRow: OpeningRowFinder | null = null
  #playedAtMs = 0
  #tables: TableHistory | null = null
  /** The last finished run, which is kept or restored if the new run cannot start. */
  #previousRun: RunState | null = null
  /** The request that has no outcome yet. */
  #awaited: { spec: RunRequest; resolve(outcome: RunOutcome): void } | null = null

  constructor(ports: RunStoreDependencies) {
    super()
    this.#ports = ports
    // This listener is the first, so it sees a result before another one can replace or hide it.
    this.subscribe(() =>
      this.#settle(this.#awaited && findRunOutcome(this.state, this.#awaited.spec)),
    )
  }

  get state(): RunState {
    return this.store.get()
  }
  subscribe = (listener: () => void): (() => void) => this.store.subscribe(listener)

  /**
   * Stops the current run and starts a new one. The old run stays displayed until the new one has
   * rows. Errors are reported in the state and in the outcome.
   */
  start(spec: RunRequest, urgency: RunUrgency = {}): RunHandle {
    this.pause()
    const previousRun = findLastFinishedState(this.state, spec.lab, this.#previousRun)
    this.#abandonRun()
    this.#previousRun = previousRun
    if (spec.live) this.#tables = null
    this.#listen()
    if (this.#ports.throttlesUpdates && !spec.live && !isRealTimeHost(spec.host))
      this.#throttle.begin()
    this.#targetRow = 'end'
    const ended = new Promise<RunOutcome>((resolve) => {
      this.#awaited = { spec, resolve }
    })
    this.store.set(reduceRunRequested(this.state, spec))
    return { started: this.#requestInTurn(spec, urgency), ended }
  }

  #settle(outcome: RunOutcome | null): void {
    if (outcome === null) return
    this.#awaited?.resolve(outcome)
    this.#awaited = null
  }

  async #requestInTurn(spec: RunRequest, urgency: RunUrgency): Promise<void> {
    // An earlier run can be stopped only once it has an ID, and this one can then use its process.
    while (this.#pendingStart !== null) await this.#pendingStart
    if (this.state.spec !== spec) return
    this.#pendingStart = this.#requestRun(spec, urgency).finally(() => {
      this.#pendingStart = null
    })
    await this.#pendingStart
  }

  async #requestRun(spec: RunRequest, urgency: RunUrgency): Promise<void> {
    try {
      const secrecy = isUnexplainedIncident(spec.exercise) && { concealsFaults: true }
      const { run } = await this.#ports.client().startRun({ ...spec, ...urgency, ...secrecy })
      // If a later start has superseded this one, this run is stopped.
      if (this.state.spec !== spec) void this.#stopRunById(run)
      else this.store.set({ run, phase: 'running' })
      if (this.#isStopRequested) void this.stop()
      this.#requestFrame()
    } catch (error) {
      const { message } = toApiFailure(error)
      if (this.state.spec === spec) this.#handleStartFailure({ code: 'died', message })
    }
  }

  /** Handles a run that could not start by restoring the previous run, if there is one. */
  #handleStartFailure(problem: RunProblem): void {
    const previousRun = this.#previousRun
    this.#targetRow = null
    this.#throttle.reset()
    this.#tables =
      previousRun &&
      (previousRun.tables ?? new TableHistory(previousRun.shapes, previousRun.changes))
    const change = previousRun && reduceRunStartFailed(this.state, previousRun, problem)
    this.store.set(change ?? { phase: 'failed', problem })
    this.#requestFrame()
  }

  /** Stops the run and discards its pending messages. */
  #abandonRun(): void {
    void this.stop()
    this.#settle({ status: 'superseded' })
    this.#previousRun = null
    this.#isStopRequested = false
    this.#pendingMessages = []
    this.#throttle.reset()
    this.#targetRow = null
  }

  /** Stops and removes the run, keeping the view settings for the next one. */
  clear(): void {
    this.#abandonRun()
    this.#tables = null
    this.store.set(resetRunState(this.state))
  }

  /** Stops the run and keeps what it has recorded. */
  async stop(): Promise<void> {
    const { run, phase } = this.state
    this.#isStopRequested = phase === 'starting'
    if (run !== null && phase === 'running') await this.#stopRunById(run)
  }

  /**
   * Errors are ignored, because if the main process is unreachable, the run's process has ended
   * with it.
   */
  async #stopRunById(run: number): Promise<void> {
    const client = this.#ports.client()
    await client.stopRun({ run }).catch(() => {})
  }

  /** Displays a finished run with the cursor at the given row. */
  show(finishedRun: FinishedRun, row: number): void {
    this.clear()
    this.#tables = new TableHistory(finishedRun.shapes, finishedRun.changes)
    this.store.set(restoreFinishedRun(finishedRun, this.state.speed))
    this.seek(Math.min(row, finishedRun.indexes.trace.count))
    this.#requestFrame()
  }

  #listen(): void {
    const client = this.#ports.client()
    if (this.#subscribedClient === client) return
    this.#subscribedClient = client
    const unsubscribeFromUpdates = subscribeToRunUpdates(client, (message) => {
      // The same stall is reported repeatedly.
      if (message.type === 'standing' && message.stallMessage === this.state.stallMessage) return
      this.#throttle.add(message, this.state.run)
    })
    const unsubscribeFromLoss = onConnectionLost(client, () => this.#endLostRun())
    this.#unsubscribe = () => {
      unsubscribeFromUpdates()
      unsubscribeFromLoss()
    }
  }

  /** The rows that have arrived stay displayed. */
  #endLostRun(): void {
    if (this.state.phase !== 'running') return
    const problem: RunProblem = { code: 'died', message: t('transport.notResponding') }
    if (this.state.isWaiting) this.#handleStartFailure(problem)
    else this.store.set({ phase: 'failed', problem })
  }

  /** Stops listening to the main process until the next run starts. */
  disconnect(): void {
    this.#unsubscribe()
    this.#subscribedClient = null
  }

  #requestFrame(): void {
    if (this.#isFrameRequested) return
    this.#isFrameRequested = true
    this.#ports.frames.next((nowMs) => {
      this.#isFrameRequested = false
      this.#onFrame(nowMs)
    })
  }

  #onFrame(nowMs: number): void {
    // Until the run has an ID, a message could belong to either this run or the previous one.
    const change = this.state.phase === 'starting' ? {} : this.#processMessages()
    const { indexes } = this.state
    const isOverBudget = () => this.#ports.frames.nowMs() - nowMs > budgetMs
    const isFiltering = indexes.steps.indexedRows < indexes.rows
    const isTraceIndexed = indexes.indexRows(isOverBudget)
    change.rows = indexes.rows
    const areTablesIndexed = this.#indexTables(change, isOverBudget)
    if (isRunLive(this.state) && change.phase === undefined) this.#followClock(change)
    else this.#moveToTarget(change)
    if (this.state.playing) this.#advancePlayback(change, nowMs)
    // The steps of a new filter change no other field, so the panes would not show them.
    if (isFiltering) change.filter = { ...this.state.filter }
    this.store.set(change)
    if (!isTraceIndexed || !areTablesIndexed || this.state.playing) this.#requestFrame()
  }

  #processMessages(): RunStatePatch {
    const { run } = this.state
    const change: RunStatePatch = {}
    for (const message of this.#pendingMessages.splice(0)) {
      if (message.run !== run) continue
      if (message.type === 'progress' && message.snapshot)
        this.#applySnapshot(change, message.snapshot)
      if (message.type === 'trace') this.#switchToNewRun().trace.append(message)
      else if (message.type !== 'done') Object.assign(change, reduceRunUpdate(this.state, message))
      else {
        const { error } = message.result
        const hasRows = !this.state.isWaiting && this.state.reader.count > 0
        if (error !== null && this.#previousRun !== null && !hasRows) {
          this.#handleStartFailure(error)
          return {}
        }
        this.#switchToNewRun()
        this.#finish(change, message)
      }
    }
    return change
  }

  /**
   * Replaces the previous run when the new one first has data, and returns the new run's trace
   * index.
   */
  #switchToNewRun(): IndexedTrace {
    if (this.state.isWaiting) {
      this.#tables = null
      this.store.set(reduceRunStarted(this.state))
    }
    return this.state.indexes
  }

  #applySnapshot(change: RunStatePatch, { machines: _, ...data }: LiveSnapshot): void {
    Object.assign(change, data)
    if (data.changes)
      this.#tables = new TableHistory(change.shapes ?? this.state.shapes, data.changes)
  }

  #finish(change: RunStatePatch, done: RunDoneReport): void {
    this.#throttle.reset()
    const { checks } = done.result
    this.state.indexes.queues.series = done.series
    Object.assign(change, reduceRunDone(this.state, change, done))
    this.#tables = new TableHistory(done.shapes, done.changes)
    if (this.#targetRow !== 'end') return
    // The cursor goes to the first failed check, which is what the user most wants to see.
    const { reader } = this.state
    const chosen = this.#findOpeningRow?.(reader, checks)
    this.#targetRow = chosen ?? locateFailedChecks(checks, reader.count)[0]?.row ?? reader.count
  }

  /** Lets `find` place the cursor of each run that finishes. Returns a function that ends this. */
  openRunsAt(find: OpeningRowFinder): () => void {
    this.#findOpeningRow = find
    return () => {
      this.#findOpeningRow = null
    }
  }

  #indexTables(change: RunStatePatch, isOverBudget: () => boolean): boolean {
    const tables = this.#tables
    if (tables === null) return true
    while (tables.remaining > 0 && !isOverBudget()) tables.extend(changesPerSlice)
    if (tables.remaining > 0) return false
    change.tables = tables
    return true
  }

  /** The time of a live run also passes between its events. */
  #followClock(change: RunStatePatch): void {
    const { rows } = this.state.indexes
    const clockMs = (change.progress ?? this.state.progress)?.virtualMs ?? 0
    change.cursorRow = rows
    change.nowUs = Math.max(getRowTimeUs(this.state, rows), clockMs * 1000)
  }

  #moveToTarget(change: RunStatePatch): void {
    if (this.state.isWaiting) return
    const { rows } = this.state.indexes
    if (this.#targetRow === 'end') change.cursorRow = rows
    else if (this.#targetRow !== null && this.#targetRow <= rows) {
      change.cursorRow = this.#targetRow
      this.#targetRow = null
    }
    if (change.cursorRow !== undefined) change.nowUs = getRowTimeUs(this.state, change.cursorRow)
  }

  #advancePlayback(change: RunStatePatch, nowMs: number): void {
    const { indexes, cover, interval } = this.state
    const realMs = Math.max(0, nowMs - this.#playedAtMs)
    this.#playedAtMs = nowMs
    if (interval === null) {
      Object.assign(change, reducePlaybackFrame(this.state, realMs))
      if (cover?.isRevealing) indexes.until = change.cursorRow!
      return
    }
    Object.assign(change, interval.advance(realMs))
    if (!change.playing) change.interval = null
  }

  /** Hides a finished run after the given row, as if it had only progressed that far. */
  cover(row: number): void {
    const { cursorRow } = this.state
    this.pause()
    const endMs = this.#ports.frames.nowMs() + budgetMs
    this.store.set(applySpoilerCover(this.state, row, () => this.#ports.frames.nowMs() > endMs))
    this.seek(cursorRow)
  }

  /** Shows the whole run again. */
  uncover(): void {
    this.store.set(removeSpoilerCover(this.state))
    this.#requestFrame()
  }

  /** Plays up to a row, revealing rows as they are played. Pausing reveals the whole run. */
  revealUpTo(row: number): void {
    this.store.set(startSpoilerReveal(this.state, row))
    this.play()
  }

  /** Moves the cursor to a row. If the row has not arrived yet, the cursor moves when it does. */
  seek(row: number): void {
    if (this.state.interval !== null) this.pause()
    const { rows } = this.state
    const target = Math.max(0, Math.min(Math.floor(row), this.state.cover?.row ?? row))
    this.#targetRow = target > rows || this.state.isWaiting ? target : null
    this.#setCursor(Math.min(target, rows))
    if (this.#targetRow !== null) this.#requestFrame()
  }

  #setCursor(cursorRow: number): void {
    this.store.set({ cursorRow, nowUs: getRowTimeUs(this.state, cursorRow) })
  }

  /** Starts playback, from the beginning if the cursor is at the end. */
  play(): void {
    const { rows, cursorRow, cover } = this.state
    if (rows === 0) return
    if (!this.state.isWaiting) this.#targetRow = null
    this.#setCursor(cursorRow >= rows && !cover?.isRevealing ? 1 : Math.max(1, cursorRow))
    this.#playedAtMs = this.#ports.frames.nowMs()
    this.store.set({ playing: true, interval: null })
    this.#requestFrame()
  }

  /** Moves the playhead to a time, which can lie between two events. */
  seekExactTime(timeUs: number): void {
    const { reader, cover } = this.state
    const lastRow = cover?.row ?? reader.count
    const nowUs = cover === null ? timeUs : Math.min(timeUs, getRowTimeUs(this.state, lastRow))
    this.#targetRow = null
    this.store.set({ cursorRow: Math.min(lastRow, reader.rowAt(nowUs)), nowUs })
  }

  /** Lets `player` move the playhead in every frame until it stops playing. */
  playInterval(player: IntervalPlayer): void {
    this.#targetRow = null
    this.#playedAtMs = this.#ports.frames.nowMs()
    const start = player.advance(0)
    this.store.set({ ...start, interval: start.playing ? player : null })
    this.#requestFrame()
  }

  pause(): void {
    if (this.state.cover?.isRevealing) this.uncover()
    this.store.set({ playing: false, interval: null })
  }
  setSpeed = (speed: number) => this.store.set({ speed })

  setFilter(change: Partial<SequenceStepFilter>): void {
    const filter = { ...this.state.filter, ...change }
    this.state.indexes.setStepFilter(filter)
    // A route has few events, so its steps are ready for the next render.
    if (filter.rows) this.state.indexes.steps.extend(this.state.rows)
    this.store.set({ filter })
    this.#requestFrame()
  }
}

export const runStore = new RunStore({
  client: getRpcClient,
  frames: browserFrameScheduler,
  throttlesUpdates: true,
})
