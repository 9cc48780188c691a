/** Evaluates the lab's checks that compare several runs, and stores the results. */
import type { Params } from '../../../app/contract/api.ts'
import type { Client } from '../../../app/contract/client.ts'
import { failureOf } from '../../../app/contract/errors.ts'
import type { ComparisonResult, MeasuredRun } from '../../../app/protocol/sweep.ts'
import { createStore } from '../../create-store.ts'
import { client } from '../../store/client.ts'
import { pattern, userVariant } from '../../store/variant-files.ts'

type RunRequest = Params<'startRun'>

/** The evaluation belongs to one run, whose seed and code all of the compared runs use. */
export interface ComparingState {
  /** The request of that run, or null until an evaluation is requested. */
  of: RunRequest | null
  run: number | null
  /** Null while the runs are in progress. */
  results: readonly ComparisonResult[] | null
  problem: string | null
}

const initialState: ComparingState = { of: null, run: null, results: null, problem: null }

/** The most recent evaluation. */
export const comparingStore = createStore<ComparingState>(initialState)

let subscribedClient: Client | null = null

function listen(): void {
  if (subscribedClient === client()) return
  subscribedClient = client()
  subscribedClient.on('sweepDone', ({ run, result: { comparisons, error } }) => {
    const state = comparingStore.get()
    // The result can arrive before the response that assigns the run ID. In that case it is
    // recognized by its `comparisons` field.
    const isOurs = state.run === null ? comparisons !== undefined : state.run === run
    if (state.of === null || state.results !== null || !isOurs) return
    comparingStore.set({ run, results: comparisons ?? [], problem: error?.message ?? null })
  })
}

/** Runs all of the lab's comparisons with the seed and code of the given run. */
export async function judgeComparisons(request: RunRequest): Promise<void> {
  listen()
  comparingStore.set({ ...initialState, of: request })
  const { lab, variant, base, scenario, seed, code, definition } = request
  const params = { lab, variant, base, scenario, seed, code, definition, knobs: {}, faults: [] }
  try {
    const { run } = await client().startSweep({ ...params, mode: 'comparisons', seeds: 1 })
    if (comparingStore.get().of === request) comparingStore.set({ run })
    else void client().stopRun({ run })
  } catch (error) {
    if (comparingStore.get().of !== request) return
    comparingStore.set({ results: [], problem: failureOf(error).message })
  }
}

/** Builds the request that opens one of the compared runs on its own. */
export function specOf(
  request: RunRequest,
  { variant, scenario, seed, knobs }: MeasuredRun,
): RunRequest {
  const { lab, base, code, definition } = request
  const settings = { scenario, seed, knobs: { ...knobs }, faults: [], history: true }
  const common = { lab, ...settings, ...(definition === undefined ? {} : { definition }) }
  // The user's code replaces the variant that it is based on.
  const usesUserCode = request.variant === userVariant && variant === (base ?? pattern)
  if (!usesUserCode) return { ...common, variant }
  const userCode = {
    ...(base === undefined ? {} : { base }),
    ...(code === undefined ? {} : { code }),
  }
  return { ...common, variant: userVariant, ...userCode }
}
