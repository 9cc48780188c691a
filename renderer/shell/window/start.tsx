/**
 * Starts the UI. It loads the preferences, the catalogue, and the lab in the URL, and renders the
 * panes.
 */

import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import type { ApiClient } from '../../../app/contract/client.ts'
import { hasInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { isRealTimeHost } from '../../../app/model/protocol/run-types.ts'
import { listenForShortcuts } from '../../base/commands/command-registry.ts'
import { languageStore, switchLanguage } from '../../base/i18n/languages.ts'
import { loadCatalogue } from '../../base/store/catalog.ts'
import { watchExternalFileChanges } from '../../base/store/file-sync.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { embedsLabs } from '../../base/store/main-pages.ts'
import { openLab, showLayoutOf } from '../../base/store/open-lab.ts'
import {
  flushPreferences,
  loadPreferences,
  preferencesStore,
} from '../../base/store/preferences.ts'
import { reportSaveOutcomes } from '../../base/store/report-save-outcomes.ts'
import { getRpcClient, setRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { flushPendingSaves, registerSaveOnPageLeave } from '../../base/store/save-on-page-leave.ts'
import { getBaseVariant } from '../../base/store/suggested-code.ts'
import { type LabUrlState, parseLabUrlHash, resolveLabLayout } from '../../base/store/url-state.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { getAnsweredExercise, getDefaultWorkspace } from '../../base/store/workspaces.ts'
import { applyColorScheme } from '../../base/theme/color-scheme.ts'
import { useStore } from '../../create-store.ts'
import { autosaveReadingPosition } from '../../panes/lesson/autosave-reading-position.ts'
import { watchSavedAnswers } from '../../panes/lesson/quiz-answers.ts'
import { isDesktopApp } from '../../platform.ts'
import { preloadHomeFigure } from '../../screens/home/HomeBanner.tsx'
import { recordNavigation } from '../../screens/study/area-store.ts'
import { watchCardsAndReviews } from '../../screens/study/flashcard-store.ts'
import { offerAbandonedCards } from '../../screens/study/unsaved-card.ts'
import {
  exitLessonFollowMode,
  installLessonFollowModeListeners,
  lessonFollowModeStore,
} from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { watchInputs } from '../../workspace/inputs/watch-inputs.ts'
import { notifyOfInterruptedLiveRun, watchLiveRuns } from '../../workspace/live/live-store.ts'
import { listenForFileDrops } from '../../workspace/replay/drag-and-drop.ts'
import { openReplay } from '../../workspace/replay/open-replay.ts'
import { dismissReplayOnNavigation } from '../../workspace/replay/replay-status.ts'
import {
  clearRunOfOtherAddress,
  clearRunWhenExerciseChanges,
} from '../../workspace/run-history/clear-unrelated-run.ts'
import { startCachingRuns } from '../../workspace/run-history/finished-runs.ts'
import { autosaveLastRun, restoreLastRun } from '../../workspace/run-history/last-run.ts'
import { saveRunToHistory } from '../../workspace/run-history/saved-runs.ts'
import { watchForStaleHolds } from '../../workspace/run-settings/stale-holds.ts'
import { getNextRunRequest } from '../../workspace/run-settings/start-and-stop-run.ts'
import { notifyOfUntriggeredFaults } from '../../workspace/run-settings/untriggered-faults.ts'
import { connectDesktopWindow } from '../desktop/connect-desktop-window.ts'
import { AppWindow } from './AppWindow.tsx'
import { watchMainProcessConnection } from './connection-status.ts'
import { rememberExplorePlace, restoreExplorePlace } from './explore-memory.ts'
import { preloadLabLayout } from './LabLayouts.tsx'
import { offerReplacedExperiment } from './replaced-experiment.ts'
import { createUrlWriter } from './url-sync.ts'
import '../../base/theme/fonts.css'
import '../../base/theme/tokens.css'
import '../../base/theme/base.css'
import '../../base/controls/controls.css'
import '../../base/theme/forced-colors.css'

/**
 * How long the first render waits for the preferences, which contain the pane sizes, and for the UI
 * strings.
 */
const maxStartupWaitMs = 250

export async function startRenderer(client: ApiClient): Promise<void> {
  // The first use of each storage blocks until the main process answers, and calls make that busy.
  void [localStorage.length, sessionStorage.length]
  setRpcClient(client)
  watchMainProcessConnection()
  client.on('saveRequested', () => void flushPendingSaves().finally(() => client.confirmSaved()))
  preferencesStore.subscribe(() => void applyAppearance())
  const preferences = loadPreferences().catch(showError)
  const address = parseLabUrlHash(location.hash)
  const { lab } = address
  if (lab !== null) {
    // The run's panes are large, so they start loading before the lab does. Except in Solve, the
    // editor waits, because evaluating it blocks the page and would delay the lesson.
    const loadEditor = () => void import('../../panes/editor/CodeEditor.tsx').catch(() => {})
    showLayoutOf(address)
    if (labLayoutStore.get().layout === 'solve') loadEditor()
    void preferences.then(() => {
      showLayoutOf(address)
      preloadLabLayout()
      if (labLayoutStore.get().layout === 'solve') loadEditor()
    })
    whenLabIsOpen(() => {
      if (labLayoutStore.get().layout !== 'read') loadEditor()
    })
  } else preloadHomeFigure()
  void loadCatalogue()
  const appearanceReady = preferences.then(applyAppearance)
  await Promise.race([
    appearanceReady,
    new Promise((resolve) => setTimeout(resolve, maxStartupWaitMs)),
  ])
  createRoot(document.getElementById('root')!).render(
    <StrictMode>
      <LocalizedWindow />
    </StrictMode>,
  )
  listenForShortcuts()
  startCachingRuns(saveRunToHistory)
  clearRunWhenExerciseChanges()
  watchForStaleHolds()
  reportSaveOutcomes()
  watchExternalFileChanges()
  watchCardsAndReviews()
  dismissReplayOnNavigation()
  installLessonFollowModeListeners()
  watchSavedAnswers()
  autosaveReadingPosition()
  autosaveLastRun()
  offerReplacedExperiment()
  watchInputs()
  watchLiveRuns()
  void appearanceReady.then(notifyOfInterruptedLiveRun)
  void appearanceReady.then(offerAbandonedCards)
  notifyOfUntriggeredFaults()
  listenForFileDrops()
  // This must precede the first paint. Otherwise, the home page would flash and start its demo run.
  labStore.set({ id: lab })
  await preferences
  if (isDesktopApp) connectDesktopWindow()
  // A replay that was opened externally loads after the lab in the URL and replaces it.
  void syncWithUrl().then(openPendingReplays)
  registerSaveOnPageLeave(flushPendingCodeEdits)
  registerSaveOnPageLeave(async () => flushPreferences())
  window.addEventListener('pagehide', () => void flushPendingSaves())
}

/** Remounts the window when the language changes. */
function LocalizedWindow() {
  return <AppWindow key={useStore(languageStore, ({ language }) => language)} />
}

/** Opens replay files that the operating system passes to the app, now and later. */
function openPendingReplays(): void {
  const take = async () => {
    const { replay } = await getRpcClient().takeReplay()
    if (replay) await openReplay({ text: replay.text }, replay.name)
  }
  getRpcClient().on('replayGiven', () => void take().catch(showError))
  void take().catch(showError)
}

/** Applies the theme, density, and language. Resolves when the UI strings have loaded. */
function applyAppearance(): Promise<void> {
  const { theme, density, language } = preferencesStore.get()
  applyColorScheme(theme, density)
  return switchLanguage(language).catch(showError)
}

function whenLabIsOpen(callback: () => void): void {
  const unsubscribe = labStore.subscribe(() => {
    if (labStore.get().contents === null) return
    unsubscribe()
    callback()
  })
}

/**
 * Synchronizes the lab, layout, variant, scenario, and event with the URL in both directions.
 * Resolves when the initial lab is open.
 */
function syncWithUrl(): Promise<void> {
  let written = ''
  let pendingReads = 0
  const read = async () => {
    if (location.hash === written) return
    written = location.hash
    const address = parseLabUrlHash(location.hash)
    const isOtherLab = address.lab !== labStore.get().id
    rememberExplorePlace()
    pendingReads++
    const layout = resolveLabLayout(address, preferencesStore.get().opensInExplore)
    await openLab({ ...address, layout }).finally(() => pendingReads--)
    if (address.lab !== labStore.get().id) return
    // The design screen has its own previews.
    if (labStore.get().contents?.challenge && labLayoutStore.get().layout !== 'explore') return
    // Leaves follow mode if the URL specifies a run or the user has edited the code.
    const showsEdits = layout !== 'read' && labStore.get().variant === userVariant
    if (address.scenario || address.variant || showsEdits) exitLessonFollowMode()
    clearRunOfOtherAddress(address)
    if (address.event) rerunAndSeek(address.event)
    else if (address.knobs === undefined) restoreLastRun(address)
    if (isOtherLab) restoreExplorePlace()
  }
  const write = createUrlWriter(getUrlStateWithLayout, (hash) => {
    // A course page rewrites its own URL while the learner scrolls.
    if (embedsLabs(written) && embedsLabs(location.hash)) written = location.hash
    // If the hash differs from `written`, a link was just followed and has not been read yet.
    if (hash === location.hash || location.hash !== written) return
    // A lab that opens without a link, such as from the palette, also gets a history entry.
    const isOtherLab = parseLabUrlHash(hash).lab !== parseLabUrlHash(written).lab
    recordNavigation(written, hash)
    written = hash
    if (isOtherLab && pendingReads === 0) history.pushState(null, '', hash)
    else history.replaceState(null, '', hash)
  })
  window.addEventListener('hashchange', () => void read())
  for (const store of [labStore, labLayoutStore, runSettingsStore, lessonFollowModeStore])
    store.subscribe(write)
  runStore.subscribe(write)
  written = 'nothing read yet'
  return read()
}

/** The layout is included only if the rest of the URL would open another one. */
function getUrlStateWithLayout(): LabUrlState | null {
  const address = getUrlState()
  if (address === null) return null
  const { layout } = labLayoutStore.get()
  if (labStore.get().contents?.challenge)
    return layout === 'explore' ? address : { lab: address.lab }
  const implied = resolveLabLayout(address, preferencesStore.get().opensInExplore)
  return layout === implied ? address : { ...address, layout }
}

/** Returns null unless a lab has loaded on its own page. */
function getUrlState(): LabUrlState | null {
  const state = labStore.get()
  const { id, contents, variant, workspace, isEmbedded } = state
  const exercise = getAnsweredExercise(state)
  if (!contents || isEmbedded) return null
  const lab = {
    lab: id,
    ...(exercise === null ? {} : { exercise }),
    ...(exercise === null && workspace !== getDefaultWorkspace(state) ? { workspace } : {}),
  }
  // In follow mode, the reading position determines the view.
  if (lessonFollowModeStore.get().isLeading) return lab
  const { scenario, seed } = runSettingsStore.get()
  const { cursorRow, spec, phase } = runStore.state
  // The event is included only if the URL reproduces exactly this run.
  const same = spec?.lab === id && spec.variant === variant && spec.scenario === scenario
  const isSameCode = same && (variant !== userVariant || spec.workspace === workspace)
  const shown = isSameCode && spec.seed === seed && phase === 'done' && fitsInUrl(spec)
  return {
    ...lab,
    variant: getBaseVariant(variant),
    scenario,
    seed,
    ...(shown ? { event: cursorRow } : {}),
  }
}

/** Returns true if a URL can fully describe the run. */
function fitsInUrl(request: RunRequest): boolean {
  if (hasInputSettings(request)) return false
  const { knobs, faults, withoutScenarioFaults, host } = request
  const isCustomized = faults.length > 0 || withoutScenarioFaults === true || isRealTimeHost(host)
  return !isCustomized && Object.keys(knobs).length === 0
}

/** Repeats the run in the URL, which is fast, and seeks to its event. */
function rerunAndSeek(event: number): void {
  const params = getNextRunRequest()
  if (params) void runStore.start(params).started.then(() => runStore.seek(event))
}
