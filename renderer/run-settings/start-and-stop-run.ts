/** Starts and stops runs. */
import type { ApiParams } from '../../app/contract/api.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { findOpenLabScenario, flushPendingCodeEdits, labStore, showVariant } from '../store/lab.ts'
import { replayCodeStore, replayVariantName } from '../store/replayed-code.ts'
import { showNotice } from '../store/rpc-client-and-notices.ts'
import { createRunRequest, type KnobValues, runSettingsStore } from '../store/run-settings.ts'
import { listLabVariants, patternVariantName, userVariant } from '../store/variant-files.ts'
import { showWindowView } from '../store/window-view.ts'
import { clearFaultUndoHistory, updateFaultPlan } from './fault-plan.ts'

/** Returns the request for the displayed code and current settings, or null if no lab is open. */
export function getNextRunRequest(): ApiParams<'startRun'> | null {
  const { contents, variant, edits } = labStore.get()
  const settings = runSettingsStore.get()
  if (!contents || settings.scenario === '') return null
  const { replayCode } = replayCodeStore.get()
  if (variant !== replayVariantName || replayCode === null) {
    return createRunRequest(contents.summary.id, variant, edits, settings)
  }
  const { lab, base, code } = replayCode
  return { ...createRunRequest(lab, base, {}, settings), code: { ...code } }
}

/** Runs the displayed code with the current settings. */
export function startNextRun(): void {
  const params = getNextRunRequest()
  if (!params) {
    const { summary } = labStore.get().contents ?? {}
    showNotice(summary?.problem?.message ?? t('run.thereIsNoLab'))
    return
  }
  // The run uses the code in the editor, so it does not wait for the save.
  void flushPendingCodeEdits()
  void runStore.start(params)
}

export function stopCurrentRun(): void {
  void runStore.stop()
}

/** A run that a lesson, an exercise, or a palette entry specifies. */
export interface RunPreset {
  readonly scenario: string
  readonly variant: string
  readonly seed?: number | undefined
  readonly knobs?: KnobValues | undefined
}

/** Applies a preset and starts its run. */
export function startPresetRun(preset: RunPreset): void {
  applyRunPreset(preset)
  startNextRun()
}

/** Shows the preset's variant and replaces all settings with those of the preset. */
function applyRunPreset({ scenario, variant, seed, knobs }: RunPreset): void {
  const { contents } = labStore.get()
  if (!contents) return
  if (listLabVariants(contents).includes(variant)) showVariant(variant)
  clearFaultUndoHistory()
  runSettingsStore.set({
    scenario,
    seed: seed ?? findOpenLabScenario(scenario)?.seed ?? 1,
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
  const usesUserVariant = exercise.variant === patternVariantName || Object.keys(edits).length > 0
  applyRunPreset({ ...exercise, variant: usesUserVariant ? userVariant : exercise.variant })
  showWindowView('code')
}

/** Applies the settings of a run request, starts the run, and seeks to an event. */
export function startRunAndSeek(spec: ApiParams<'startRun'>, event: number): void {
  const { contents } = labStore.get()
  if (contents?.summary.id !== spec.lab) return
  const { variant, scenario, seed, knobs, faults, withoutScenarioFaults = false } = spec
  if (listLabVariants(contents).includes(variant)) showVariant(variant)
  runSettingsStore.set({ scenario, seed, knobs, host: 'simulation' })
  updateFaultPlan({ faults, withoutScenarioFaults })
  showWindowView('run')
  void runStore.start(spec).then(() => {
    // Without an event, the run store seeks to the first failed check.
    if (event > 0) runStore.seek(event)
  })
}
