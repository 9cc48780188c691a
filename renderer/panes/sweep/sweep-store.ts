/** Holds the options, progress, and result of a sweep. */

import type { ApiEventPayload, ApiParams } from '../../../app/contract/api.ts'
import { toApiFailure } from '../../../app/contract/errors.ts'
import { noInputs } from '../../../app/model/protocol/input-settings.ts'
import type {
  SweepMode,
  SweepProgress,
  SweepResult,
  SweepViolation,
} from '../../../app/model/protocol/sweep-types.ts'
import { t } from '../../base/i18n/translate.ts'
import { onConnectionLost } from '../../base/store/connection.ts'
import { showLabLayout } from '../../base/store/lab-layout.ts'
import type { WindowClient } from '../../base/store/rpc-client-and-notices.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { createStore } from '../../create-store.ts'
import {
  getNextRunRequest,
  startRunAndSeek,
} from '../../workspace/run-settings/start-and-stop-run.ts'
import { showFailure } from '../story/chosen-failure.ts'

type SweepRequest = ApiParams<'startSweep'>

export interface SweepFormOptions {
  mode: SweepMode
  seeds: number
  bound: number
  delayMs: number
  max: number
  /** An empty list means all services. */
  services: readonly string[]
}

/** Only one sweep runs at a time. */
export interface SweepStoreState {
  choices: SweepFormOptions
  phase: 'idle' | 'searching' | 'done'
  run: number | null
  /** The request, including the code at the time that the sweep started. */
  request: SweepRequest | null
  progress: SweepProgress | null
  startedMs: number
  result: SweepResult | null
  /** The error that ended the sweep or prevented it from starting. */
  problem: string | null
}

const idleState = {
  phase: 'idle',
  run: null,
  request: null,
  progress: null,
  startedMs: 0,
  result: null,
  problem: null,
} as const

export const sweepStore = createStore<SweepStoreState>({
  choices: { mode: 'crash-points', seeds: 1, bound: 1, delayMs: 250, max: 1_000, services: [] },
  ...idleState,
})

export function updateSweepOptions(change: Partial<SweepFormOptions>): void {
  sweepStore.set(({ choices }) => ({ choices: { ...choices, ...change } }))
}

/** Selects a mode and applies its default limits. */
export function setSweepMode(mode: SweepMode): void {
  updateSweepOptions({ mode, seeds: mode === 'seeds' ? 200 : 1, bound: mode === 'mix' ? 3 : 1 })
}

/** Stops the sweep and clears its result and service filter, which do not apply to another lab. */
export function resetSweep(): void {
  stopCurrentSweep()
  updateSweepOptions({ services: [] })
  sweepStore.set(idleState)
}

let subscribedClient: WindowClient | null = null

function subscribeToSweeps(): void {
  if (subscribedClient === getRpcClient()) return
  subscribedClient = getRpcClient()
  onConnectionLost(subscribedClient, () => {
    const { phase, run } = sweepStore.get()
    if (phase === 'searching' && run !== null)
      sweepStore.set({ phase: 'done', problem: t('transport.notResponding') })
  })
  subscribedClient.on('sweepProgress', (progress) => {
    if (isCurrentSweep(progress.run)) sweepStore.set({ progress })
  })
  subscribedClient.on('sweepDone', ({ run, result }: ApiEventPayload<'sweepDone'>) => {
    if (!isCurrentSweep(run)) return
    // Stopping a sweep is not an error, and its findings remain valid.
    const problem = result.error === null || result.error.code === 'stopped' ? null : result.error
    sweepStore.set({ phase: 'done', result, problem: problem?.message ?? null })
  })
}

/** The first events can arrive before the response that contains the sweep's ID. */
function isCurrentSweep(run: number): boolean {
  const state = sweepStore.get()
  return state.phase === 'searching' && (state.run === null || state.run === run)
}

/** Builds a sweep request from a run request and the user's options. */
export function createSweepRequest(
  run: RunRequest,
  { mode, seeds, bound, delayMs, max, services }: SweepFormOptions,
): SweepRequest {
  // A sweep is always simulated, because runs on real threads are not reproducible.
  const { history: _, host: _host, ...base } = run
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
export function sweepMatchesRun(request: SweepRequest, next: RunRequest | null): boolean {
  const varied = { ...noInputs, seed: 0, faults: [], withoutScenarioFaults: false, host: undefined }
  const getKey = (run: RunRequest) => getRunCacheKey({ ...run, ...varied })
  return next !== null && getKey({ ...request, history: true }) === getKey(next)
}

/** Starts a sweep of the displayed code with the current settings. */
export async function startCurrentSweep(): Promise<void> {
  const run = getNextRunRequest({ withInputs: false })
  const { choices, phase } = sweepStore.get()
  if (run === null || phase === 'searching') return
  subscribeToSweeps()
  void flushPendingCodeEdits()
  const request = createSweepRequest(run, choices)
  sweepStore.set({
    ...idleState,
    phase: 'searching',
    request,
    startedMs: performance.now(),
  })
  try {
    const started = await getRpcClient().startSweep(request)
    if (sweepStore.get().request === request) sweepStore.set({ run: started.run })
    else void getRpcClient().stopRun(started)
  } catch (error) {
    if (sweepStore.get().request !== request) return
    sweepStore.set({ phase: 'done', problem: toApiFailure(error).message })
  }
}

/** Stops the sweep and retains its findings. */
export function stopCurrentSweep(): void {
  const { run, phase } = sweepStore.get()
  if (phase === 'searching' && run !== null)
    getRpcClient()
      .stopRun({ run })
      .catch(() => {})
}

/** Runs a finding's schedule with the code that the sweep used, and seeks to the failure. */
export function openSweepViolation(
  finding: Pick<SweepViolation, 'seed' | 'faults' | 'event'> & { readonly check?: string },
): void {
  const { request } = sweepStore.get()
  if (request === null) return
  const { mode, seeds, bound, delayMs, max, services, crashes, ...run } = request
  const faults = [...request.faults, ...finding.faults]
  const withoutScenarioFaults = mode !== 'seeds' || request.withoutScenarioFaults === true
  const { seed } = finding
  windowViewStore.set({ dialog: null })
  const spec: RunRequest = {
    ...run,
    seed,
    faults,
    history: true,
    ...(withoutScenarioFaults ? { withoutScenarioFaults } : {}),
  }
  showLabLayout('explore')
  if (finding.check !== undefined) showFailure(finding.check)
  startRunAndSeek(spec, finding.event)
}
