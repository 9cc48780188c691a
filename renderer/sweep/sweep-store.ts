/** The search for what breaks: what is looked for, how far it is, what it has found. */
import type { Params, Payload } from '../../app/contract/api.ts'
import type { Client } from '../../app/contract/client.ts'
import { failureOf } from '../../app/contract/errors.ts'
import type { SweepMode, SweepProgress, SweepResult, Violation } from '../../app/protocol/sweep.ts'
import { createStore } from '../create-store.ts'
import { nextRun, showRun } from '../run-settings/actions.ts'
import { client } from '../store/client.ts'
import { flushEdits } from '../store/lab.ts'
import { signatureOf } from '../store/settings.ts'
import { viewStore } from '../store/view.ts'

/** What the reader chose to vary. */
export interface SearchChoices {
  mode: SweepMode
  seeds: number
  bound: number
  delayMs: number
  max: number
  /** Empty: all. */
  services: readonly string[]
}

/** State of the search; there is one at a time. */
export interface SearchState {
  choices: SearchChoices
  phase: 'idle' | 'searching' | 'done'
  run: number | null
  /** What was asked for, with the code as it was then. */
  asked: Params<'startSweep'> | null
  progress: SweepProgress | null
  startedMs: number
  result: SweepResult | null
  /** Why there is no result. */
  problem: string | null
}

const nothing = {
  phase: 'idle',
  run: null,
  asked: null,
  progress: null,
  startedMs: 0,
  result: null,
  problem: null,
} as const

/** The search. */
export const searchStore = createStore<SearchState>({
  choices: { mode: 'crash-points', seeds: 1, bound: 1, delayMs: 250, max: 1_000, services: [] },
  ...nothing,
})

/** Changes what will be searched. */
export function choose(change: Partial<SearchChoices>): void {
  searchStore.set(({ choices }) => ({ choices: { ...choices, ...change } }))
}

/** Chooses a mode, with numbers that suit it. */
export function chooseMode(mode: SweepMode): void {
  choose({ mode, seeds: mode === 'seeds' ? 200 : 1, bound: mode === 'mix' ? 3 : 1 })
}

/** Another lab's findings mean nothing here; its services have other names. */
export function forgetSearch(): void {
  stopSearch()
  choose({ services: [] })
  searchStore.set(nothing)
}

let listening: Client | null = null

function listen(): void {
  if (listening === client()) return
  listening = client()
  listening.on('sweepProgress', (progress) => {
    if (isOurs(progress.run)) searchStore.set({ progress })
  })
  listening.on('sweepDone', ({ run, result }: Payload<'sweepDone'>) => {
    if (!isOurs(run)) return
    // Stopped on request, it has found what it has found.
    const problem = result.error === null || result.error.code === 'stopped' ? null : result.error
    searchStore.set({ phase: 'done', result, problem: problem?.message ?? null })
  })
}

/** Its first events may come before main's answer that names it. */
function isOurs(run: number): boolean {
  const state = searchStore.get()
  return state.phase === 'searching' && (state.run === null || state.run === run)
}

/** The search that such choices make of the next run. */
export function sweepOf(
  run: Params<'startRun'>,
  { mode, seeds, bound, delayMs, max, services }: SearchChoices,
): Params<'startSweep'> {
  // Real threads repeat nothing: a search is always simulated.
  const { history: _, exercise: _own, host: _host, ...base } = run
  const isBounded = mode === 'messages' || mode === 'orders' || mode === 'mix'
  return {
    ...base,
    // A fault that all runs have, such as that of a finding just opened, would break each of them.
    ...(mode === 'seeds' ? {} : { faults: [] }),
    mode,
    seeds,
    max,
    ...(isBounded ? { bound, delayMs } : {}),
    ...(services.length > 0 && mode !== 'seeds' ? { services: [...services] } : {}),
  }
}

/** Whether the next run is of what was searched, apart from seed and faults: those are varied. */
export function isOf(asked: Params<'startSweep'>, next: Params<'startRun'> | null): boolean {
  const varied = { seed: 0, faults: [], withoutScenarioFaults: false, host: undefined }
  const made = (run: Params<'startRun'>) => signatureOf({ ...run, ...varied })
  return next !== null && made({ ...asked, history: true }) === made(next)
}

/** Starts the search, over the shown code with the chosen settings. */
export async function startSearch(): Promise<void> {
  const run = nextRun()
  const { choices, phase } = searchStore.get()
  if (run === null || phase === 'searching') return
  listen()
  void flushEdits()
  const asked = sweepOf(run, choices)
  searchStore.set({ ...nothing, phase: 'searching', asked, startedMs: performance.now() })
  try {
    const started = await client().startSweep(asked)
    if (searchStore.get().asked === asked) searchStore.set({ run: started.run })
    else void client().stopRun(started)
  } catch (error) {
    if (searchStore.get().asked !== asked) return
    searchStore.set({ phase: 'done', problem: failureOf(error).message })
  }
}

/** Ends the search; what it has found stays. */
export function stopSearch(): void {
  const { run, phase } = searchStore.get()
  if (phase === 'searching' && run !== null)
    client()
      .stopRun({ run })
      .catch(() => {})
}

/** Runs a found schedule, with the code as it was searched, and goes to where its check fails. */
export function openFinding(found: Violation): void {
  const { asked } = searchStore.get()
  if (asked === null) return
  const { lab, variant, base, scenario, knobs, code } = asked
  const faults = [...asked.faults, ...found.faults]
  const withoutScenarioFaults = asked.mode !== 'seeds' || asked.withoutScenarioFaults === true
  const { seed } = found
  viewStore.set({ dialog: null })
  const spec: Params<'startRun'> = {
    ...{ lab, variant, scenario, seed, knobs, faults, history: true },
    ...(withoutScenarioFaults ? { withoutScenarioFaults } : {}),
    ...(base === undefined ? {} : { base }),
    ...(code === undefined ? {} : { code }),
  }
  showRun(spec, found.event)
}
