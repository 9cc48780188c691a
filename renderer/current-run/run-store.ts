/**
 * The run that is looked at, and its cursor: the one home of both. Parts of the trace are taken in
 * a few milliseconds at each frame, so that no run, however long, holds up the window.
 */
import type { Params } from '../../app/contract/api.ts'
import type { Client } from '../../app/contract/client.ts'
import { failureOf } from '../../app/contract/errors.ts'
import type { Done, Problem } from '../../app/protocol/run.ts'
import type { Readings } from '../../app/trace/indexes/indexed-trace.ts'
import type { StepFilter } from '../../app/trace/indexes/sequence-steps.ts'
import { RowsAt } from '../../app/trace/indexes/table-history.ts'
import { createStore, type Store } from '../create-store.ts'
import { client } from '../store/client.ts'
import { failuresOf } from './failures.ts'
import { windowFrames } from './frames.ts'
import { Winding } from './navigation.ts'
import { type Arrival, listenTo, type RunPorts } from './run-ports.ts'
import {
  asked,
  begun,
  blankAfter,
  blankRun,
  endedIn,
  endOf,
  type FinishedRun,
  heard,
  type RunChange,
  type RunState,
  refusedAfter,
  shownAgain,
  timeAt,
} from './run-state.ts'
import { covered, lifting, played, uncovered } from './spoiler-cover.ts'

/** Time a frame may spend on taking in what arrived. */
const budgetMs = 6
const changesASlice = 2_000

/** A run and what can be done with it. */
export class RunStore extends Winding {
  readonly #ports: RunPorts
  readonly store: Store<RunState> = createStore(blankRun())
  #arrived: Arrival[] = []
  #listening: Client | null = null
  #frameAsked = false
  /** Stop was pressed before main had named the run. */
  #stopAsked = false
  /** Where the cursor goes once its row has been taken in: null stays, 'end' follows the run. */
  #goal: number | 'end' | null = null
  #playedAtMs = 0
  #tables: RowsAt | null = null
  /** The last run that had ended: it stays, or is shown again, if this one can't begin. */
  #before: RunState | null = null

  constructor(ports: RunPorts) {
    super()
    this.#ports = ports
  }

  get state(): RunState {
    return this.store.get()
  }
  subscribe = (listener: () => void): (() => void) => this.store.subscribe(listener)

  /**
   * Starts a run in place of the one there is, which is stopped, and shown until this one has rows.
   * Never rejects: see `problem`.
   */
  async start(spec: Params<'startRun'>): Promise<void> {
    this.pause()
    const before = endedIn(this.state, spec.lab, this.#before)
    this.#leave()
    this.#before = before
    this.#listen()
    this.#goal = 'end'
    this.store.set(asked(this.state, spec))
    try {
      const { run } = await this.#ports.client().startRun(spec)
      // Another start may have overtaken this one: its run is the one to look at.
      if (this.state.spec !== spec) void this.#end(run)
      else this.store.set({ run, phase: 'running' })
      if (this.#stopAsked) void this.stop()
      this.#ask()
    } catch (error) {
      const { message } = failureOf(error)
      if (this.state.spec === spec) this.#refuse({ code: 'died', message })
    }
  }

  /** The run came to nothing: that before it is shown, if there is one. */
  #refuse(problem: Problem): void {
    const before = this.#before
    this.#goal = null
    this.#tables = before && (before.tables ?? new RowsAt(before.shapes, before.changes))
    const change = before && refusedAfter(this.state, before, problem)
    this.store.set(change ?? { phase: 'failed', problem })
    this.#ask()
  }

  /** Has the run stopped, and forgets what was to come of it. */
  #leave(): void {
    void this.stop()
    this.#before = null
    this.#stopAsked = false
    this.#arrived = []
    this.#goal = null
  }

  /** Puts the run away, which is stopped; how the next is looked at stays. */
  clear(): void {
    this.#leave()
    this.#tables = null
    this.store.set(blankAfter(this.state))
  }

  /** Stops the run; what it has recorded stays. */
  async stop(): Promise<void> {
    const { run, phase } = this.state
    this.#stopAsked = phase === 'starting'
    if (run !== null && phase === 'running') await this.#end(run)
  }

  /** If main can't be reached the run's process goes with it: nothing is left to stop. */
  async #end(run: number): Promise<void> {
    const client = this.#ports.client()
    await client.stopRun({ run }).catch(() => {})
  }

  /** Shows a run that has ended, as it was left, with its cursor at a row. */
  show(shown: FinishedRun, row: number): void {
    this.clear()
    this.#tables = new RowsAt(shown.shapes, shown.changes)
    this.store.set(shownAgain(shown, this.state.speed))
    this.seek(Math.min(row, shown.readings.trace.count))
    this.#ask()
  }

  #listen(): void {
    const client = this.#ports.client()
    if (this.#listening === client) return
    this.#listening = client
    listenTo(client, (message) => {
      // Where a run stands is told again and again.
      if (message.type === 'standing' && message.standing === this.state.standing) return
      this.#arrived.push(message)
      this.#ask()
    })
  }

  #ask(): void {
    if (this.#frameAsked) return
    this.#frameAsked = true
    this.#ports.frames.next((nowMs) => {
      this.#frameAsked = false
      this.#frame(nowMs)
    })
  }

  #frame(nowMs: number): void {
    // Until main has named the run, what arrives may be of it or of the one before.
    const change = this.state.phase === 'starting' ? {} : this.#takeArrivals()
    const { readings } = this.state
    const late = () => this.#ports.frames.nowMs() - nowMs > budgetMs
    const folded = readings.fold(late)
    change.rows = readings.rows
    const tabled = this.#foldTables(change, late)
    this.#follow(change)
    if (this.state.playing) this.#play(change, nowMs)
    this.store.set(change)
    if (!folded || !tabled || this.state.playing) this.#ask()
  }

  #takeArrivals(): RunChange {
    const { run } = this.state
    const change: RunChange = {}
    for (const message of this.#arrived.splice(0)) {
      if (message.run !== run) continue
      if (message.type === 'trace') this.#begin().trace.append(message)
      else if (message.type !== 'done') Object.assign(change, heard(this.state, message))
      else {
        const { error } = message.result
        const hasRows = !this.state.isWaiting && this.state.reader.count > 0
        if (error !== null && this.#before !== null && !hasRows) {
          this.#refuse(error)
          return {}
        }
        this.#begin()
        this.#finish(change, message)
      }
    }
    return change
  }

  /** There is something of the run: what was shown before it goes. Answers what is read of it. */
  #begin(): Readings {
    if (this.state.isWaiting) {
      this.#tables = null
      this.store.set(begun(this.state))
    }
    return this.state.readings
  }

  #finish(change: RunChange, done: Done): void {
    const { checks } = done.result
    Object.assign(change, endOf(this.state, change, done))
    this.#tables = new RowsAt(done.shapes, done.changes)
    if (this.#goal !== 'end') return
    // What failed is what the reader came to see.
    const { count } = this.state.reader
    this.#goal = failuresOf(checks, count)[0]?.row ?? count
  }

  #foldTables(change: RunChange, late: () => boolean): boolean {
    const tables = this.#tables
    if (tables === null) return true
    while (tables.left > 0 && !late()) tables.extend(changesASlice)
    if (tables.left > 0) return false
    change.tables = tables
    return true
  }

  #follow(change: RunChange): void {
    if (this.state.isWaiting) return
    const { rows } = this.state.readings
    if (this.#goal === 'end') change.cursorRow = rows
    else if (this.#goal !== null && this.#goal <= rows) {
      change.cursorRow = this.#goal
      this.#goal = null
    }
    if (change.cursorRow !== undefined) change.nowUs = timeAt(this.state, change.cursorRow)
  }

  #play(change: RunChange, nowMs: number): void {
    const { readings, cover } = this.state
    Object.assign(change, played(this.state, nowMs - this.#playedAtMs))
    this.#playedAtMs = nowMs
    if (cover?.isLifting) readings.until = change.cursorRow!
  }

  /** Shows nothing of the run, which has ended, after a row: as if it had come so far. */
  cover(row: number): void {
    const { cursorRow } = this.state
    this.pause()
    const endMs = this.#ports.frames.nowMs() + budgetMs
    this.store.set(covered(this.state, row, () => this.#ports.frames.nowMs() > endMs))
    this.seek(cursorRow)
  }

  /** Shows all of it again. */
  uncover(): void {
    this.store.set(uncovered(this.state))
    this.#ask()
  }

  /** Lets it play on to a row, and shows what is played; whoever stops it sees all. */
  playOn(row: number): void {
    this.store.set(lifting(this.state, row))
    this.play()
  }

  /** Shows a row in every pane; one that has not arrived yet when it has. */
  seek(row: number): void {
    const { rows } = this.state
    const to = Math.max(0, Math.min(Math.floor(row), this.state.cover?.row ?? row))
    this.#goal = to > rows || this.state.isWaiting ? to : null
    this.#place(Math.min(to, rows))
    if (this.#goal !== null) this.#ask()
  }

  #place(cursorRow: number): void {
    this.store.set({ cursorRow, nowUs: timeAt(this.state, cursorRow) })
  }

  /** Lets virtual time pass; from the start again when it is at the end. */
  play(): void {
    const { rows, cursorRow, cover } = this.state
    if (rows === 0) return
    if (!this.state.isWaiting) this.#goal = null
    this.#place(cursorRow >= rows && !cover?.isLifting ? 1 : Math.max(1, cursorRow))
    this.#playedAtMs = this.#ports.frames.nowMs()
    this.store.set({ playing: true })
    this.#ask()
  }
  pause(): void {
    if (this.state.cover?.isLifting) this.uncover()
    this.store.set({ playing: false })
  }
  setSpeed = (speed: number) => this.store.set({ speed })

  /** Chooses which steps are seen. */
  setFilter(change: Partial<StepFilter>): void {
    const filter = { ...this.state.filter, ...change }
    this.state.readings.choose(filter)
    this.store.set({ filter })
    this.#ask()
  }
}

/** The window's run. */
export const runStore = new RunStore({ client, frames: windowFrames })
