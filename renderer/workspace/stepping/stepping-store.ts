/** Records the displayed run on demand, and keeps the selected step at the playhead. */
import { useEffect } from 'react'
import {
  chooseOrigin,
  findEventOnRoute,
  findOriginOfEvent,
  findOriginOfRow,
  findStepAtRow,
  lacksLineInProgramRun,
} from '../../../app/analysis/stepping/choose-step.ts'
import { findOpeningStep } from '../../../app/analysis/stepping/main-step.ts'
import type { Route } from '../../../app/analysis/stepping/route.ts'
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import { toApiFailure } from '../../../app/contract/errors.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { t } from '../../base/i18n/translate.ts'
import { showRunView } from '../../base/store/visible-panes.ts'
import { createStore, useStore } from '../../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import { type Recording, recordSteps } from './record-steps.ts'

interface SteppingState {
  /** `idle` means that no pane needs the steps, or that the run is unfinished or hidden. */
  readonly status: 'idle' | 'recording' | 'ready' | 'refused'
  readonly refusal: string
  readonly recording: Recording | null
  /** The followed request or timer. Its route has no steps if it reached no code. */
  readonly route: Route | null
  /** The selected step, or -1. */
  readonly step: number
  /** The event through which the step was selected, such as a crash or a span, or 0. */
  readonly event: number
  /** The places from which the user jumped to another request, with the latest last. */
  readonly departures: readonly { readonly origin: number; readonly step: number }[]
}

const idle: SteppingState = {
  status: 'idle',
  refusal: '',
  recording: null,
  route: null,
  step: -1,
  event: 0,
  departures: [],
}

export const steppingStore = createStore(idle)

let userCount = 0
/** Identifies the latest request for a recording, so that an outdated answer is ignored. */
let requested: { readonly trace: TraceReader } | null = null
/** The position of the playhead that the selection reflects. */
let syncedRow = -1
/** What to select once the run that `spec` requested has been recorded. */
let wanted: {
  spec: unknown
  event: number
  origin: number | undefined
  key: string | undefined
} | null = null

async function record(fromRow?: number): Promise<void> {
  const { run, reader: trace } = runStore.state
  const request = { trace }
  requested = request
  const refuse = (refusal: string): void => {
    if (requested === request) steppingStore.set({ ...idle, status: 'refused', refusal })
  }
  if (run === null) return refuse(t('trace.storedTrace'))
  steppingStore.set({ ...idle, status: 'recording' })
  try {
    const recording = await recordSteps(run, runStore.state, fromRow)
    if (typeof recording === 'string') return refuse(recording)
    if (requested !== request) return
    syncedRow = -1
    steppingStore.set({ status: 'ready', recording })
    syncWithRun()
  } catch (error) {
    const { code, message } = toApiFailure(error)
    const { spec, cursorRow, isWaiting } = runStore.state
    if (code !== 'not-found' || requested !== request || spec === null || isWaiting)
      return refuse(message)
    // The window keeps a run for longer than the main process does.
    await runStore.start(spec).started
    runStore.seek(cursorRow)
  }
}

function syncWithRun(): void {
  const { reader, result, rows, isWaiting, cursorRow, playing, spec, filter } = runStore.state
  const hasEnded = result !== null || runStore.state.recording !== undefined
  // The playhead can be moved elsewhere before the recording arrives.
  if (wanted !== null && result !== null && !isWaiting && rows >= reader.count)
    if (cursorRow !== Math.min(wanted.event, rows)) wanted = null
  if (requested !== null && (requested.trace !== reader || !hasEnded)) {
    requested = null
    steppingStore.set(idle)
  }
  if (userCount === 0 || isWaiting || !hasEnded || rows === 0) return
  if (requested === null) void record()
  const { recording, route } = steppingStore.get()
  if (recording === null || rows < reader.count) return
  const target = wanted?.spec === spec ? wanted : null
  wanted = null
  if (target !== null) selectEvent(target.event, target.origin, target.key)
  else if (cursorRow !== syncedRow) {
    syncedRow = cursorRow
    if (playing && route !== null)
      steppingStore.set({ step: findStepAtRow(recording.run, route, cursorRow), event: 0 })
    else if (filter.rows?.has(cursorRow)) showEvent(recording.run, cursorRow, true, route?.origin)
    else showEvent(recording.run, cursorRow, false)
  }
}
runStore.subscribe(syncWithRun)

function showEvent(run: SteppedRun, event: number, isExact: boolean, origin?: number): void {
  if (origin === undefined && lacksLineInProgramRun(run, event)) {
    steppingStore.set({ route: null, step: -1, event })
    return
  }
  const { route: followed } = steppingStore.get()
  let route = followed
  if (origin !== undefined || route === null || findEventOnRoute(run, route, event) < 0) {
    const id = origin ?? findOriginOfEvent(run, event, isExact)
    if (id !== route?.origin) route = id === 0 ? null : run.getRoute(id)
  }
  if (route === null) return
  const step = findEventOnRoute(run, route, event)
  // The last line of a request that the user has not chosen says little about it.
  const isAtEnd =
    !isExact && route !== followed && step >= 0 && route.move(step, 'next') === undefined
  const isFault = route.stops.some(({ kind, row }) => kind === 'fault' && row === event)
  if ((step >= 0 && (!isAtEnd || isFault)) || route.steps.length === 0)
    steppingStore.set({ route, step, event })
  else if (isExact) steppingStore.set({ route, step: findStepAtRow(run, route, event), event })
  else steppingStore.set({ route, step: findOpeningStep(run, route), event: 0 })
}

function movePlayhead(row: number): void {
  runStore.pause()
  syncedRow = Math.min(row, runStore.state.rows)
  runStore.seek(syncedRow)
}

/** Returns the state of stepping, and has the displayed run recorded while `isNeeded` is true. */
export function useStepping(isNeeded = true): SteppingState {
  useEffect(() => {
    if (!isNeeded) return
    userCount++
    syncWithRun()
    return () => void userCount--
  }, [isNeeded])
  return useStore(steppingStore, (state) => state)
}

/** Selects a step. Without `origin`, the route changes only if the step is not on it. */
export function selectStep(step: number, origin?: number): void {
  const { recording, route } = steppingStore.get()
  if (recording === null || step < 0) return
  const { run } = recording
  const id = origin ?? (route?.has(step) ? route.origin : chooseOrigin(run, step))
  wanted = null
  movePlayhead(run.steps.row(step))
  steppingStore.set({ route: id === route?.origin ? route : run.getRoute(id), step, event: 0 })
}

/** Like {@link selectStep}, but remembers the way back if it leaves the request. */
export function jumpToStep(target: number, origin?: number): void {
  const { route, step, departures } = steppingStore.get()
  selectStep(target, origin)
  if (route !== null && step >= 0 && steppingStore.get().route !== route)
    steppingStore.set({ departures: [...departures, { origin: route.origin, step }] })
}

export function returnFromJump(): void {
  const { departures } = steppingStore.get()
  const last = departures.at(-1)
  if (last !== undefined) selectStep(last.step, last.origin)
  steppingStore.set({ departures: departures.slice(0, -1) })
}

let choiceCount = 0
/** The count changes when the user picks a request, which is possible before the recording ends. */
export const countRequestChoices = (): number => choiceCount

/** Selects an event and its step. If a run has been requested, the event is one of that run. */
export function selectEvent(event: number, origin?: number, key?: string): void {
  if (origin !== undefined) choiceCount++
  const { recording } = steppingStore.get()
  const { spec, isWaiting } = runStore.state
  if (recording === null || isWaiting) {
    runStore.pause()
    runStore.seek(event)
    wanted = { spec, event, origin, key }
    return
  }
  const { cuts, trace } = recording.run.steps
  const row = Math.min(event, trace.count)
  movePlayhead(row)
  const start = row === 0 ? 0 : trace.request(row) || row
  const fromRow = cuts.find(({ reason }) => reason === 'before')?.row ?? 0
  const untilRow =
    cuts.find(({ reason }) => reason === 'steps' || reason === 'values')?.row ?? Infinity
  if (start > 0 && (start < fromRow || start > untilRow)) {
    wanted = { spec, event, origin, key }
    void record(start)
  } else showEvent(recording.run, row, true, origin ?? findOriginOfRow(recording.run, row, key))
}

/**
 * Shows the Trace view at an event of the displayed run, such as the first one of a request. If the
 * event commits several rows, `key` selects the one whose request is followed.
 */
export function openInTrace(event: number, key?: string): void {
  showRunView('trace')
  selectEvent(event, undefined, key)
}
