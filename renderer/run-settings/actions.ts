/** Starts and stops runs. */
import type { Params } from '../../app/contract/api.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { showNotice } from '../store/client.ts'
import { flushEdits, labStore, scenarioNamed, showVariant } from '../store/lab.ts'
import { borrowedStore, replayed } from '../store/replayed-code.ts'
import { type KnobValues, runParams, settingsStore } from '../store/settings.ts'
import { pattern, userVariant, variantsOf } from '../store/variant-files.ts'
import { showView } from '../store/view.ts'
import { changePlan, forgetPlans } from './fault-plan.ts'

/** Returns the request for the displayed code and current settings, or null if no lab is open. */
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

/** Runs the displayed code with the current settings. */
export function runNow(): void {
  const params = nextRun()
  if (!params) {
    const { summary } = labStore.get().contents ?? {}
    showNotice(summary?.problem?.message ?? t('run.thereIsNoLab'))
    return
  }
  // The run uses the code in the editor, so it does not wait for the save.
  void flushEdits()
  void runStore.start(params)
}

export function stopRun(): void {
  void runStore.stop()
}

/** A run that a lesson, an exercise, or a palette entry specifies. */
export interface Wanted {
  readonly scenario: string
  readonly variant: string
  readonly seed?: number | undefined
  readonly knobs?: KnobValues | undefined
}

/** Applies a preset and starts its run. */
export function runAsMeant(preset: Wanted): void {
  choose(preset)
  runNow()
}

/** Shows the preset's variant and replaces all settings with those of the preset. */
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
    // Lessons and exercises always refer to simulated time.
    host: 'simulation',
  })
}

/** Shows the starting code of an exercise and applies its settings. */
export function setUpExercise(id: string): void {
  const { contents, edits } = labStore.get()
  const exercise = contents?.summary.description?.exercises.find((candidate) => candidate.id === id)
  if (!exercise) return
  // The first edit of a built-in variant creates the user's copy from that variant.
  const usesUserVariant = exercise.variant === pattern || Object.keys(edits).length > 0
  choose({ ...exercise, variant: usesUserVariant ? userVariant : exercise.variant })
  showView('code')
}

/** Applies the settings of a run request, starts the run, and seeks to an event. */
export function showRun(spec: Params<'startRun'>, event: number): void {
  const { contents } = labStore.get()
  if (contents?.summary.id !== spec.lab) return
  const { variant, scenario, seed, knobs, faults, withoutScenarioFaults = false } = spec
  if (variantsOf(contents).includes(variant)) showVariant(variant)
  settingsStore.set({ scenario, seed, knobs, host: 'simulation' })
  changePlan({ faults, withoutScenarioFaults })
  showView('run')
  void runStore.start(spec).then(() => {
    // Without an event, the run store seeks to the first failed check.
    if (event > 0) runStore.seek(event)
  })
}
