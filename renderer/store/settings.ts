/** What the next run is made with, besides the code: scenario, knobs, faults, seed. */
import type { Params } from '../../app/contract/api.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { createStore } from '../create-store.ts'
import type { Address } from './url-state.ts'
import { type Files, mine } from './variant-files.ts'

/** One scenario, as a lab's description has it. */
export type Scenario = LabDescription['scenarios'][number]
/** One knob, as a lab's description has it. */
export type KnobOf = LabDescription['knobs'][number]
/** Knob → value. */
export type KnobValues = Readonly<Record<string, number | string>>

/** Settings of the next run. */
export interface Settings {
  scenario: string
  seed: number
  /** Only what the reader set. */
  knobs: KnobValues
  /** Besides the scenario's own, or in their place. */
  faults: readonly Fault[]
  /** The scenario's own are left out: `faults` has those of them that stay. */
  withoutScenarioFaults: boolean
  /** Absent: the simulation. */
  host?: 'simulation' | 'threads'
}

/** The settings. */
export const settingsStore = createStore<Settings>({
  scenario: '',
  seed: 1,
  knobs: {},
  faults: [],
  withoutScenarioFaults: false,
})

/**
 * `lab.ts` and its like of the open lab, where it is the reader's own: what is on the screen runs,
 * saved or not.
 */
export const definitionStore = createStore<{ lab: string; files: Files }>({ lab: '', files: {} })

/** Whether the settings ask for nothing that the lab has not. */
export function fitsSettings({ scenarios, knobs }: LabDescription): boolean {
  const chosen = settingsStore.get()
  const isThere = (id: string) => knobs.some((knob) => knob.id === id)
  return (
    scenarios.some(({ id }) => id === chosen.scenario) && Object.keys(chosen.knobs).every(isThere)
  )
}

/** Sets them for a lab that was opened, and answers the scenario. */
export function chooseFor(
  description: LabDescription | null,
  address: Address,
): Scenario | undefined {
  const all = description?.scenarios ?? []
  const scenario = all.find(({ id }) => id === address.scenario) ?? all[0]
  settingsStore.set({
    scenario: scenario?.id ?? '',
    seed: address.seed ?? scenario?.seed ?? 1,
    knobs: {},
    faults: [],
    withoutScenarioFaults: false,
    host: 'simulation',
  })
  return scenario
}

/**
 * Sets the scenario in place of `before`. The reader's seed, knobs and faults stay, but not what
 * was taken over from the scenario before.
 */
export function setScenario({ id, seed }: Scenario, before: Scenario | undefined): void {
  settingsStore.set(({ seed: chosen, faults, withoutScenarioFaults }) => ({
    scenario: id,
    seed: chosen === before?.seed ? seed : chosen,
    faults: withoutScenarioFaults ? [] : faults,
    withoutScenarioFaults: false,
  }))
}

/** Sets a knob; undefined gives it back to the scenario. */
export function setKnob(id: string, value: number | string | undefined): void {
  settingsStore.set(({ knobs }) => {
    const rest = Object.entries(knobs).filter(([name]) => name !== id)
    return { knobs: Object.fromEntries(value === undefined ? rest : [...rest, [id, value]]) }
  })
}

/** A knob's value in the next run: the reader's, the scenario's, the lab's. */
export function knobValue(
  knob: KnobOf,
  scenario: Scenario | undefined,
  set: KnobValues,
): number | string {
  return set[knob.id] ?? scenario?.knobs[knob.id] ?? knob.default
}

/** Draws another seed. Six digits: enough to find something new, short enough to tell a friend. */
export function drawSeed(): void {
  settingsStore.set({ seed: Math.floor(Math.random() * 1_000_000) })
}

/** What is asked of main to run the settings over a variant. */
export function runParams(
  lab: string,
  variant: string,
  edits: Files,
  settings: Settings,
): Params<'startRun'> {
  const definition = definitionStore.get()
  return {
    lab,
    variant,
    scenario: settings.scenario,
    seed: settings.seed,
    knobs: { ...settings.knobs },
    faults: [...settings.faults],
    ...(settings.withoutScenarioFaults ? { withoutScenarioFaults: true } : {}),
    ...(settings.host === 'threads' ? { host: settings.host } : {}),
    history: true,
    // What is on the screen runs, saved or not.
    ...(variant === mine ? { code: { ...edits } } : {}),
    ...(definition.lab === lab ? { definition: { ...definition.files } } : {}),
  }
}

/**
 * The settings and code of a run as one text. Equal texts make equal runs: one that is kept need
 * not be made again.
 */
export function signatureOf(params: Params<'startRun'>): string {
  const sorted = (record: Readonly<Record<string, unknown>>) =>
    Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1))
  const { lab, variant, scenario, seed, knobs, faults, code, definition } = params
  const own = params.withoutScenarioFaults === true
  const made = [lab, variant, scenario, seed, sorted(knobs), faults, sorted(code ?? {})]
  if (definition !== undefined) made.push(sorted(definition))
  if (params.host === 'threads') made.push('measured')
  return JSON.stringify(own ? [...made, 'without the scenario’s faults'] : made)
}
