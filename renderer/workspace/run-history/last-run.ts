/**
 * Remembers each lab's last run, settings, and playhead in the preferences, and restores them when
 * the lab opens again. Runs are deterministic, so one that is no longer cached is repeated.
 */

import { hashText } from '../../../app/analysis/formats/text-hash.ts'
import type { LastLabState, SavedRunSettings } from '../../../app/contract/preferences.ts'
import { getStoredWorkspaceId } from '../../../app/contract/released-workspace-names.ts'
import type { WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { joinFaultList, splitFaultList } from '../../../app/model/protocol/input-settings.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { type LabState, labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { preferencesStore, updatePreferences } from '../../base/store/preferences.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import {
  getRunCacheKey,
  type NextRunSettings,
  runSettingsStore,
} from '../../base/store/run-settings.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import type { LabUrlState } from '../../base/store/url-state.ts'
import { listLabVariants, userVariant } from '../../base/store/variant-files.ts'
import {
  getActiveDescription,
  getAnsweredExercise,
  getDefaultWorkspace,
  isVariantWorkspace,
  isWorkspaceVariant,
  listWorkspaces,
} from '../../base/store/workspaces.ts'
import {
  exitFollowModeForRestoredRun,
  lessonFollowModeStore,
  wasLeftInFollowMode,
} from '../current-run/lesson-follow-mode.ts'
import type { RunState } from '../current-run/run-state.ts'
import { runStore } from '../current-run/run-store.ts'
import { clearFaultUndoHistory } from '../run-settings/fault-plan.ts'
import { getNextRunRequest } from '../run-settings/start-and-stop-run.ts'
import { finishedRunCache } from './finished-runs.ts'
import { restoreLastViewedRun } from './select-run.ts'

/** The state is saved after it has been unchanged for this long. */
const debounceMs = 300

const hashRequest = (spec: RunRequest): string => hashText(getRunCacheKey(spec))

function toSavedSettings(variant: string, source: RunRequest | NextRunSettings): SavedRunSettings {
  const { scenario, seed, knobs, withoutScenarioFaults = false } = source
  return { variant, scenario, seed, knobs, faults: joinFaultList(source), withoutScenarioFaults }
}

/** Returns the state to save. It has no run unless the displayed one can be repeated safely. */
function captureState(lab: LabState, settings: NextRunSettings, run: RunState): LastLabState {
  const { variant, workspace } = lab
  const { spec, result, cursorRow: row } = run
  const state = {
    workspace,
    exercise: getAnsweredExercise(lab),
    next: toSavedSettings(variant, settings),
  }
  // A run that was stopped or aborted could hang again.
  if (spec === null || result?.host !== 'simulation' || result.error !== null) return state
  const isReplay = !isWorkspaceVariant(spec.variant) && spec.code !== undefined
  const isOtherWorkspace = isWorkspaceVariant(spec.variant) && spec.workspace !== workspace
  if (isReplay || isOtherWorkspace) return state
  const identity = { requestHash: hashRequest(spec), fingerprint: result.fingerprint }
  return { ...state, run: { settings: toSavedSettings(spec.variant, spec), ...identity, row } }
}

function saveState(lab: string, state: LastLabState | null): void {
  const { [lab]: before = null, ...others } = preferencesStore.get().lastRuns
  if (JSON.stringify(before) === JSON.stringify(state)) return
  updatePreferences({ lastRuns: state === null ? others : { ...others, [lab]: state } })
}

/** Saves the state of the open lab while the user, and not the lesson, controls it. Call once. */
export function autosaveLastRun(): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let pendingSave: (() => void) | null = null
  let hasUserLed = false
  const flush = () => {
    pendingSave?.()
    pendingSave = null
  }
  const onChange = () => {
    const lab = labStore.get()
    const { id } = lab
    if (id === null || lab.contents === null || lab.isEmbedded) {
      hasUserLed = false
      flush()
      return
    }
    const [settings, run] = [runSettingsStore.get(), runStore.state]
    // The next session has neither the recording nor the lab of a replay.
    if (run.recording || lab.contents.replay) return
    const { isLeading } = lessonFollowModeStore.get()
    // A lab that was handed back to its lesson, or that still hides an answer, restarts the lesson.
    if (isLeading ? hasUserLed : run.cover !== null) pendingSave = () => saveState(id, null)
    else if (isLeading || run.spec?.lab !== id || run.result === null || run.isWaiting) return
    // A live run is too large for the preferences, and it has its own file.
    else if (run.spec.live || run.spec.liveRecording) return
    else pendingSave = () => saveState(id, captureState(lab, settings, run))
    hasUserLed = !isLeading
    clearTimeout(timer)
    timer = setTimeout(flush, debounceMs)
  }
  for (const store of [labStore, runSettingsStore, lessonFollowModeStore, runStore])
    store.subscribe(onChange)
}

/** Returns whether the open lab still has everything that saved settings refer to. */
function areSettingsValid({ scenario, knobs }: SavedRunSettings): boolean {
  const description = getActiveDescription(labStore.get())
  if (!description?.scenarios.some(({ id }) => id === scenario)) return false
  return Object.keys(knobs).every((knob) => description.knobs.some(({ id }) => id === knob))
}

/** Returns false if the lab no longer has the variant. */
function applySettings({ variant, ...settings }: SavedRunSettings): boolean {
  const hasVariant = listLabVariants(labStore.get().contents!).includes(variant)
  if (hasVariant) showVariant(variant)
  const { faults, ...openedInputs } = splitFaultList(settings.faults)
  runSettingsStore.set({ ...settings, faults, openedInputs, host: 'simulation' })
  clearFaultUndoHistory()
  return hasVariant
}

function getSavedWorkspace({ workspace, exercise }: LastLabState): WorkspaceId {
  const state = labStore.get()
  const saved = workspace ?? (exercise === null ? undefined : getStoredWorkspaceId(exercise))
  // A variant without edits must not hide those that another editor has made since.
  const isUsable = saved && (!isVariantWorkspace(saved) || listWorkspaces(state).includes(saved))
  return isUsable ? saved : getDefaultWorkspace(state)
}

/** Returns whether a saved state agrees with the URL. */
function matchesAddress(saved: LastLabState, address: LabUrlState): boolean {
  const { next } = saved
  const { variant = next.variant, scenario = next.scenario, seed = next.seed } = address
  // An address that names a variant also determines the workspace, and Read shows no answers.
  const isInRead = labLayoutStore.get().layout === 'read'
  const isDetermined = address.exercise || address.workspace || address.variant || isInRead
  return (
    (!isDetermined || getSavedWorkspace(saved) === labStore.get().workspace) &&
    variant === next.variant &&
    scenario === next.scenario &&
    seed === next.seed
  )
}

/** Restores the lab that has just opened, unless the URL requests something else. */
export function restoreLastRun(address: LabUrlState): void {
  const { id, contents } = labStore.get()
  if (id === null || id !== address.lab || contents === null) return
  const { lastRuns } = preferencesStore.get()
  const saved = Object.hasOwn(lastRuns, id) ? lastRuns[id] : undefined
  if (saved === undefined || !matchesAddress(saved, address) || !areSettingsValid(saved.next)) {
    if (!wasLeftInFollowMode(id)) restoreLastViewedRun(address)
    return
  }
  exitFollowModeForRestoredRun()
  switchWorkspace(getSavedWorkspace(saved))
  const { run } = saved
  if (run === undefined) restoreLastViewedRun(address)
  else if (areSettingsValid(run.settings) && applySettings(run.settings)) {
    const request = getNextRunRequest()
    if (request !== null) void showOrRepeatRun(run, request).catch(showError)
  }
  applySettings(saved.next)
}

type SavedRun = NonNullable<LastLabState['run']>

/** `request` has the settings of the saved run and the lab's current code. */
async function showOrRepeatRun(saved: SavedRun, request: RunRequest): Promise<void> {
  const cached = finishedRunCache.state.runs.findLast(
    ({ spec, result }) =>
      result.fingerprint === saved.fingerprint && hashRequest(spec) === saved.requestHash,
  )
  if (cached !== undefined) return finishedRunCache.show(cached.id, saved.row)
  // Imported code runs only after the user has approved it and pressed Run.
  if (labStore.get().contents?.needsConsent) return
  const { spec: displayed } = runStore.state
  const isEdited = request.variant === userVariant && hashRequest(request) !== saved.requestHash
  const spec = isEdited ? await withCodeFromHistory(request, saved.fingerprint) : request
  if (spec === null || labStore.get().id !== spec.lab || runStore.state.spec !== displayed) return
  await runStore.start(spec).started
  // A flashcard can take control of the view in the meantime.
  if (runStore.state.spec === spec && !lessonFollowModeStore.get().isLeading)
    runStore.seek(saved.row)
}

/** Returns null if the history no longer has the run or if its code needs approval. */
async function withCodeFromHistory(
  request: RunRequest,
  fingerprint: string,
): Promise<RunRequest | null> {
  const client = getRpcClient()
  const { lab } = request
  const entry = (await client.pastRuns({ lab })).runs.find((run) => run.fingerprint === fingerprint)
  if (entry === undefined) return null
  const { replay, labChanged } = await client.readReplay({ at: entry.at })
  // The code may have been written for other services than the lab now has.
  if (labChanged) return null
  const { variant, code } = replay
  const { files } = await client.reviewCode({ lab, variant, code })
  if (files.length > 0) return null
  return { ...request, base: variant, code }
}
