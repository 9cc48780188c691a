/** What the lab claims of several runs: asked for, being judged, judged. */
import type { Params } from '../../../app/contract/api.ts'
import type { Client } from '../../../app/contract/client.ts'
import { failureOf } from '../../../app/contract/errors.ts'
import type { ComparisonResult, MeasuredRun } from '../../../app/protocol/sweep.ts'
import { createStore } from '../../create-store.ts'
import { client } from '../../store/client.ts'
import { mine, pattern } from '../../store/variant-files.ts'

type Spec = Params<'startRun'>

/** State of the comparisons; they belong to one run, whose seed and code theirs have. */
export interface ComparingState {
  /** The run they were judged with; null until somebody asks. */
  of: Spec | null
  run: number | null
  /** Null while their runs are made. */
  results: readonly ComparisonResult[] | null
  problem: string | null
}

const nothing: ComparingState = { of: null, run: null, results: null, problem: null }

/** The comparisons that were judged last. */
export const comparingStore = createStore<ComparingState>(nothing)

let listening: Client | null = null

function listen(): void {
  if (listening === client()) return
  listening = client()
  listening.on('sweepDone', ({ run, result: { comparisons, error } }) => {
    const state = comparingStore.get()
    // Its end may come before main's answer that names it: only these have comparisons.
    const isOurs = state.run === null ? comparisons !== undefined : state.run === run
    if (state.of === null || state.results !== null || !isOurs) return
    comparingStore.set({ run, results: comparisons ?? [], problem: error?.message ?? null })
  })
}

/** Has the runs of all comparisons made, with the seed and the code of a run. */
export async function judgeComparisons(of: Spec): Promise<void> {
  listen()
  comparingStore.set({ ...nothing, of })
  const { lab, variant, base, scenario, seed, code, definition } = of
  const asked = { lab, variant, base, scenario, seed, code, definition, knobs: {}, faults: [] }
  try {
    const { run } = await client().startSweep({ ...asked, mode: 'comparisons', seeds: 1 })
    if (comparingStore.get().of === of) comparingStore.set({ run })
    else void client().stopRun({ run })
  } catch (error) {
    if (comparingStore.get().of !== of) return
    comparingStore.set({ results: [], problem: failureOf(error).message })
  }
}

/** One of the compared runs as a run of its own. */
export function specOf(of: Spec, { variant, scenario, seed, knobs }: MeasuredRun): Spec {
  const { lab, base, code, definition } = of
  const settings = { scenario, seed, knobs: { ...knobs }, faults: [], history: true }
  const own = { lab, ...settings, ...(definition === undefined ? {} : { definition }) }
  // The reader's files lie over the variant they were made of.
  const isMine = of.variant === mine && variant === (base ?? pattern)
  if (!isMine) return { ...own, variant }
  const made = { ...(base === undefined ? {} : { base }), ...(code === undefined ? {} : { code }) }
  return { ...own, variant: mine, ...made }
}
