/** Holds the options, progress, and result of a sweep. */
import type { Params, Payload } from '../../app/contract/api.ts'
import type { Client } from '../../app/contract/client.ts'
import { failureOf } from '../../app/contract/errors.ts'
import type { SweepMode, SweepProgress, SweepResult, Violation } from '../../app/protocol/sweep.ts'
import { createStore } from '../create-store.ts'
import { nextRun, showRun } from '../run-settings/actions.ts'
import { client } from '../store/client.ts'
import { flushEdits } from '../store/lab.ts'
import { runCacheKey } from '../store/settings.ts'
import { viewStore } from '../store/view.ts'

export interface SearchChoices {
  mode: SweepMode
  seeds: number
  bound: number
  delayMs: number
  max: number
  /** An empty list means all services. */
  services: readonly string[]
}

/** Only one sweep runs at a time. */
export interface SearchState {
  choices: SearchChoices
  phase: 'idle' | 'searching' | 'done'
  run: number | null
  /** The request, including the code at the time that the sweep started. */
  asked: Params<'startSweep'> | null
  progress: SweepProgress | null
  startedMs: number
  result: SweepResult | null
  /** The error that ended the sweep or prevented it from starting. */
  problem: string | null
}

const idleState = {
  phase: 'idle',
  run: null,
  asked: null,
  progress: null,
  startedMs: 0,
  result: null,
  problem: null,
} as const

export const searchStore = createStore<SearchState>({
  choices: { mode: 'crash-points', seeds: 1, bound: 1, delayMs: 250, max: 1_000, services: [] },
  ...idleState,
})

export function choose(change: Partial<SearchChoices>): void {
  searchStore.set(({ choices }) => ({ choices: { ...choices, ...change } }))
}

/** Selects a mode and applies its default limits. */
export function chooseMode(mode: SweepMode): void {
  choose({ mode, seeds: mode === 'seeds' ? 200 : 1, bound: mode === 'mix' ? 3 : 1 })
}

/** Stops the sweep and clears its result and service filter, which do not apply to another lab. */
export function forgetSearch(): void {
  stopSearch()
  choose({ services: [] })
  searchStore.set(idleState)
}

let subscribedClient: Client | null = null

function subscribeToSweeps(): void {
  if (subscribedClient === client()) return
  subscribedClient = client()
  subscribedClient.on('sweepProgress', (progress) => {
    if (isCurrentSweep(progress.run)) searchStore.set({ progress })
  })
  subscribedClient.on('sweepDone', ({ run, result }: Payload<'sweepDone'>) => {
    if (!isCurrentSweep(run)) return
    // Stopping a sweep is not an error, and its findings remain valid.
    const problem = result.error === null || result.error.code === 'stopped' ? null : result.error
    searchStore.set({ phase: 'done', result, problem: problem?.message ?? null })
  })
}

/** The first events can arrive before the response that contains the sweep's ID. */
function isCurrentSweep(run: number): boolean {
  const state = searchStore.get()
  return state.phase === 'searching' && (state.run === null || state.run === run)
}

/** Builds a sweep request from a run request and the user's options. */
export function sweepOf(
  run: Params<'startRun'>,
  { mode, seeds, bound, delayMs, max, services }: SearchChoices,
): Params<'startSweep'> {
  // A sweep is always simulated, because runs on real threads are not reproducible.
  const { history: _, exercise: _exercise, host: _host, ...base } = run
  const isBounded = mode === 'messages' || mode === 'orders' || mode === 'mix'
  return {
    ...base,
    // A fault that every run shares, such as one from a finding that was just opened, would make
    // them all fail.
    ...(mode === 'seeds' ? {} : { faults: [] }),
    mode,
    seeds,
    max,
    ...(isBounded ? { bound, delayMs } : {}),
    ...(services.length > 0 && mode !== 'seeds' ? { services: [...services] } : {}),
  }
}

/**
 * Returns true if the next run matches the sweep, apart from the seed and faults, which the sweep
 * varies.
 */
export function isOf(request: Params<'startSweep'>, next: Params<'startRun'> | null): boolean {
  const varied = { seed: 0, faults: [], withoutScenarioFaults: false, host: undefined }
  const getKey = (run: Params<'startRun'>) => runCacheKey({ ...run, ...varied })
  return next !== null && getKey({ ...request, history: true }) === getKey(next)
}

/** Starts a sweep of the displayed code with the current settings. */
export async function startSearch(): Promise<void> {
  const run = nextRun()
  const { choices, phase } = searchStore.get()
  if (run === null || phase === 'searching') return
  subscribeToSweeps()
  void flushEdits()
  const request = sweepOf(run, choices)
  searchStore.set({
    ...idleState,
    phase: 'searching',
    asked: request,
    startedMs: performance.now(),
  })
  try {
    const started = await client().startSweep(request)
    if (searchStore.get().asked === request) searchStore.set({ run: started.run })
    else void client().stopRun(started)
  } catch (error) {
    if (searchStore.get().asked !== request) return
    searchStore.set({ phase: 'done', problem: failureOf(error).message })
  }
}

/** Stops the sweep and retains its findings. */
export function stopSearch(): void {
  const { run, phase } = searchStore.get()
  if (phase === 'searching' && run !== null)
    client()
      .stopRun({ run })
      .catch(() => {})
}

/** Runs a finding's schedule with the code that the sweep used, and seeks to the failure. */
export function openFinding(finding: Violation): void {
  const { asked: request } = searchStore.get()
  if (request === null) return
  const { lab, variant, base, scenario, knobs, code } = request
  const faults = [...request.faults, ...finding.faults]
  const withoutScenarioFaults = request.mode !== 'seeds' || request.withoutScenarioFaults === true
  const { seed } = finding
  viewStore.set({ dialog: null })
  const spec: Params<'startRun'> = {
    ...{ lab, variant, scenario, seed, knobs, faults, history: true },
    ...(withoutScenarioFaults ? { withoutScenarioFaults } : {}),
    ...(base === undefined ? {} : { base }),
    ...(code === undefined ? {} : { code }),
  }
  showRun(spec, finding.event)
}
