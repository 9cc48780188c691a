/** Evaluates the lab's checks that compare several runs, and stores the results. */

import { toApiFailure } from '../../../../app/contract/errors.ts'
import type { ComparisonResult, ComparisonRun } from '../../../../app/model/protocol/sweep-types.ts'
import { t } from '../../../base/i18n/translate.ts'
import { onConnectionLost } from '../../../base/store/connection.ts'
import type { WindowClient } from '../../../base/store/rpc-client-and-notices.ts'
import { getRpcClient } from '../../../base/store/rpc-client-and-notices.ts'
import { getRunOrigin, replaceRunCode } from '../../../base/store/run-code.ts'
import type { RunRequest } from '../../../base/store/run-request.ts'
import { createStore } from '../../../create-store.ts'

/** The evaluation belongs to one run, whose seed and code all of the compared runs use. */
export interface CrossRunChecksState {
  /** The request of that run, or null until an evaluation is requested. */
  request: RunRequest | null
  run: number | null
  /** Null while the runs are in progress. */
  results: readonly ComparisonResult[] | null
  problem: string | null
}

const initialState: CrossRunChecksState = { request: null, run: null, results: null, problem: null }

/** The most recent evaluation. */
export const crossRunChecksStore = createStore<CrossRunChecksState>(initialState)

let subscribedClient: WindowClient | null = null

function listen(): void {
  if (subscribedClient === getRpcClient()) return
  subscribedClient = getRpcClient()
  onConnectionLost(subscribedClient, () => {
    const { run, results } = crossRunChecksStore.get()
    if (run !== null && results === null)
      crossRunChecksStore.set({ results: [], problem: t('transport.notResponding') })
  })
  subscribedClient.on('sweepDone', ({ run, result: { comparisons, error } }) => {
    const state = crossRunChecksStore.get()
    // The result can arrive before the response that assigns the run ID. In that case it is
    // recognized by its `comparisons` field.
    const isOurs = state.run === null ? comparisons !== undefined : state.run === run
    if (state.request === null || state.results !== null || !isOurs) return
    crossRunChecksStore.set({ run, results: comparisons ?? [], problem: error?.message ?? null })
  })
}

/** Returns the fields of a request that determine its lab and its code. */
function selectProgram(request: RunRequest) {
  const { lab, definition, isDefinitionComplete, variant, workspace, base, code } = request
  return { lab, definition, isDefinitionComplete, variant, workspace, base, code }
}

/** Runs all of the lab's comparisons with the seed and code of the given run. */
export async function evaluateCrossRunChecks(request: RunRequest): Promise<void> {
  listen()
  crossRunChecksStore.set({ ...initialState, request })
  const { scenario, seed } = request
  const params = { ...selectProgram(request), scenario, seed, knobs: {}, faults: [] }
  try {
    const { run } = await getRpcClient().startSweep({ ...params, mode: 'comparisons', seeds: 1 })
    if (crossRunChecksStore.get().request === request) crossRunChecksStore.set({ run })
    else void getRpcClient().stopRun({ run })
  } catch (error) {
    if (crossRunChecksStore.get().request !== request) return
    crossRunChecksStore.set({ results: [], problem: toApiFailure(error).message })
  }
}

/** Builds the request that opens one of the compared runs on its own. */
export function createMeasuredRunRequest(
  request: RunRequest,
  { variant, scenario, seed, knobs }: ComparisonRun,
): RunRequest {
  const settings = { scenario, seed, knobs: { ...knobs }, faults: [], history: true }
  const measured = { ...selectProgram(request), ...settings }
  // Changed code replaces only the variant that it is based on.
  return variant === getRunOrigin(request) ? measured : replaceRunCode(measured, { variant })
}
