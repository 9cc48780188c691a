/** Starts and stops runs. */

import { noInputs, selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { t } from '../../base/i18n/translate.ts'
import { setComparedVariant, showLabFile, showVariant } from '../../base/store/displayed-code.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { findOpenLabScenario, isLabOpen, labStore } from '../../base/store/lab.ts'
import {
  recordedLabStore,
  replayCodeStore,
  replayVariantName,
} from '../../base/store/replay-code.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { getRunCode } from '../../base/store/run-code.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import {
  createRunRequest,
  type KnobValues,
  runSettingsStore,
} from '../../base/store/run-settings.ts'
import { flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { getActiveInputSettings } from '../../base/store/saved-inputs.ts'
import { suggestedCodeStore, suggestionVariantName } from '../../base/store/suggested-code.ts'
import { showCodeOfRun, switchWorkspace } from '../../base/store/switch-workspace.ts'
import { listLabVariants, userVariant } from '../../base/store/variant-files.ts'
import { showWindowView } from '../../base/store/window-view.ts'
import { getWorkspace } from '../../base/store/workspace-kinds.ts'
import { findExerciseCode, getExerciseWorkspace } from '../../base/store/workspaces.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'
import type { RunHandle } from '../current-run/run-handle.ts'
import { isRunLive } from '../current-run/run-state.ts'
import { runStore } from '../current-run/run-store.ts'
import { clearFaultUndoHistory, updateFaultPlan } from './fault-plan.ts'
import { replaceLiveRun } from './replace-live-run.ts'

/** Returns the request for the displayed code and current settings, or null if no lab is open. */
export function getNextRunRequest({ withInputs = true } = {}): RunRequest | null {
  const { contents, variant, workspace } = labStore.get()
  const inputs = withInputs ? getActiveInputSettings() : noInputs
  const settings = { ...runSettingsStore.get(), ...inputs }
  if (!contents || settings.scenario === '') return null
  const temporary =
    (variant === replayVariantName && replayCodeStore.get().replayCode) ||
    (variant === suggestionVariantName && suggestedCodeStore.get().layer)
  if (!temporary)
    return createRunRequest(contents.summary.id, getRunCode(labStore.get(), variant), settings)
  const { lab, base, code } = temporary
  // The generated code of a design takes the place of the user's variant.
  const source = base === userVariant && { workspace }
  return createRunRequest(lab, { variant: base, code: { ...code }, ...source }, settings)
}

/**
 * A live run has the code and the parameters of the next run, but none of its faults and inputs.
 */
export function getLiveRunRequest(): RunRequest | null {
  const request = getNextRunRequest({ withInputs: false })
  return (
    request && {
      ...request,
      host: 'simulation',
      faults: [],
      withoutScenarioFaults: true,
      live: true,
    }
  )
}

let beforeRun: (() => boolean) | null = null

/**
 * Lets an open form apply its input before the next run. The run does not start if the handler
 * returns false. Returns a function that removes the handler.
 */
export function setBeforeRunHandler(handler: () => boolean): () => void {
  beforeRun = handler
  return () => {
    beforeRun = null
  }
}

/** Runs the displayed code with the current settings. Returns null if no run was requested. */
export function startNextRun(): RunHandle | null {
  if (beforeRun?.() === false) return null
  const { showNewRun } = recordedLabStore.get()
  if (showNewRun && labStore.get().contents?.replay?.canRun === false) {
    showNewRun()
    return null
  }
  const params = isRunLive(runStore.state) ? getLiveRunRequest() : getNextRunRequest()
  if (!params) {
    const { summary } = labStore.get().contents ?? {}
    showNotice(summary?.problem?.message ?? t('run.noLabOpen'))
    return null
  }
  // The run uses the code in the editor, so it does not wait for the save.
  void flushPendingCodeEdits()
  if (!isRunLive(runStore.state)) return runStore.start(params)
  void replaceLiveRun(params)
  return null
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
export function applyRunPreset({ scenario, variant, seed, knobs }: RunPreset): void {
  const { contents } = labStore.get()
  if (!contents) return
  if (listLabVariants(contents).includes(variant)) showVariant(variant)
  clearFaultUndoHistory()
  runSettingsStore.set({
    scenario,
    seed: seed ?? findOpenLabScenario(scenario)?.seed ?? 1,
    knobs: knobs ?? {},
    faults: [],
    openedInputs: noInputs,
    withoutScenarioFaults: false,
    // Lessons and exercises always refer to simulated time.
    host: 'simulation',
  })
}

/** Shows the user's answer to an exercise, and applies its settings unless they are in use. */
export function setUpExercise(id: string): void {
  const { contents } = labStore.get()
  const exercise = contents?.summary.description?.exercises.find((candidate) => candidate.id === id)
  if (!contents || !exercise) return
  // A lesson run that is still executing would otherwise switch the variant.
  exitLessonFollowMode()
  setComparedVariant(null)
  if (findExerciseCode(contents, id) !== undefined) {
    switchWorkspace(getExerciseWorkspace(labStore.get(), id))
    showVariant(userVariant)
    const state = labStore.get()
    if (isLabOpen(state)) showLabFile(getWorkspace(state).getDefaultFile())
    if (runStore.state.spec?.exercise !== id) applyRunPreset({ ...exercise, variant: userVariant })
    return
  }
  switchWorkspace()
  showNotice(t('exercise.noStartingCode', { problem: contents.faults.join(' ') }))
}

/** Returns from an answer to the user's edits of the lab, or to the scenario's variant. */
export function leaveExerciseAnswer(): void {
  switchWorkspace()
  const scenario = findOpenLabScenario(runSettingsStore.get().scenario)
  if (scenario && Object.keys(labStore.get().edits).length === 0) showVariant(scenario.variant)
  // The button that had the focus disappears with its bar.
  revealSourceLocation({ file: labStore.get().file, line: 1 }, true)
}

/** Applies the settings of a run request and starts the run. */
export function startRunWithSettings(spec: RunRequest): RunHandle {
  const { scenario, seed, knobs, faults, withoutScenarioFaults = false } = spec
  const openedInputs = selectInputSettings(spec)
  showCodeOfRun(spec)
  runSettingsStore.set({ scenario, seed, knobs, openedInputs, host: 'simulation' })
  updateFaultPlan({ faults, withoutScenarioFaults })
  return runStore.start(spec)
}

/** Shows a run, and seeks to an event. */
export function startRunAndSeek(spec: RunRequest, event: number): void {
  if (labStore.get().contents?.summary.id !== spec.lab) return
  showWindowView('run')
  void startRunWithSettings(spec).started.then(() => {
    // Without an event, the run store seeks to the first failed check.
    if (event > 0) runStore.seek(event)
  })
}
