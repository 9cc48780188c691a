/** Starting and stopping runs, from wherever the window offers it. */
import type { Params } from '../../app/contract/api.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { tell } from '../store/client.ts'
import { flushEdits, labStore, scenarioNamed, showVariant } from '../store/lab.ts'
import { borrowedStore, replayed } from '../store/replayed-code.ts'
import { type KnobValues, runParams, settingsStore } from '../store/settings.ts'
import { mine, pattern, variantsOf } from '../store/variant-files.ts'
import { showView } from '../store/view.ts'
import { changePlan, forgetPlans } from './fault-plan.ts'

/** What a run of the shown code with the chosen settings would be; null while no lab is open. */
export function nextRun(): Params<'startRun'> | null {
  const { contents, variant, edits } = labStore.get()
  const settings = settingsStore.get()
  if (!contents || settings.scenario === '') return null
  const { borrowed } = borrowedStore.get()
  if (variant !== replayed || borrowed === null) {
    return runParams(contents.summary.id, variant, edits, settings)
  }
  const { lab, base, code } = borrowed
  return { ...runParams(lab, base, {}, settings), code: { ...code } }
}

/** Runs the shown code with the chosen settings. */
export function runNow(): void {
  const params = nextRun()
  if (!params) {
    const { summary } = labStore.get().contents ?? {}
    tell(summary?.problem?.message ?? t('run.thereIsNoLab'))
    return
  }
  // The run takes what is on the screen; saving goes on beside it.
  void flushEdits()
  void runStore.start(params)
}

/** Stops the run. */
export function stopRun(): void {
  void runStore.stop()
}

/** A run that a note, an exercise or a palette entry asks for. */
export interface Wanted {
  readonly scenario: string
  readonly variant: string
  readonly seed?: number | undefined
  readonly knobs?: KnobValues | undefined
}

/** Shows that code, chooses these settings and nothing else, and runs: as its author meant it. */
export function runAsMeant(wanted: Wanted): void {
  choose(wanted)
  runNow()
}

/** Shows that code and chooses these settings, for the reader to go on from. */
export function choose({ scenario, variant, seed, knobs }: Wanted): void {
  const { contents } = labStore.get()
  if (!contents) return
  if (variantsOf(contents).includes(variant)) showVariant(variant)
  forgetPlans()
  settingsStore.set({
    scenario,
    seed: seed ?? scenarioNamed(scenario)?.seed ?? 1,
    knobs: knobs ?? {},
    faults: [],
    withoutScenarioFaults: false,
    // What a note says of a run, and what an exercise's check counts, is of simulated time.
    host: 'simulation',
  })
}

/** Shows the code an exercise is done in, with the settings it speaks of. */
export function setUpExercise(id: string): void {
  const { contents, edits } = labStore.get()
  const exercise = contents?.summary.description?.exercises.find((one) => one.id === id)
  if (!exercise) return
  // The first key in a shipped variant begins the reader's own code from there.
  const isBegun = exercise.variant === pattern || Object.keys(edits).length > 0
  choose({ ...exercise, variant: isBegun ? mine : exercise.variant })
  showView('code')
}

/** Makes a run that was found elsewhere, takes its settings over, and goes to an event of it. */
export function showRun(spec: Params<'startRun'>, event: number): void {
  const { contents } = labStore.get()
  if (contents?.summary.id !== spec.lab) return
  const { variant, scenario, seed, knobs, faults, withoutScenarioFaults = false } = spec
  if (variantsOf(contents).includes(variant)) showVariant(variant)
  settingsStore.set({ scenario, seed, knobs, host: 'simulation' })
  changePlan({ faults, withoutScenarioFaults })
  showView('run')
  void runStore.start(spec).then(() => {
    // Without a place of its own it goes where its first check fails.
    if (event > 0) runStore.seek(event)
  })
}
