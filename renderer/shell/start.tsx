/**
 * Starts the UI. It loads the preferences, the catalogue, and the lab in the URL, and renders the
 * panes.
 */
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import type { Params } from '../../app/contract/api.ts'
import type { Client } from '../../app/contract/client.ts'
import { listenToKeys } from '../commands/command-registry.ts'
import { useStore } from '../create-store.ts'
import { followingStore, takeStage, wasLed, watchStage } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { languageStore, speak } from '../i18n/languages.ts'
import { recallAnswers } from '../note/quiz-answers.ts'
import { watchPlace } from '../note/resume.ts'
import { listenToDrops } from '../replay/drop.ts'
import { openReplay, watchReplays } from '../replay/replay-store.ts'
import { keepRuns } from '../run-history/finished-runs.ts'
import { rememberRun } from '../run-history/saved-runs.ts'
import { showLeft } from '../run-history/select-run.ts'
import { nextRun } from '../run-settings/actions.ts'
import { watchIdleFaults } from '../run-settings/unmatched-faults.ts'
import { client, giveClient, showError } from '../store/client.ts'
import { watchFiles } from '../store/file-sync.ts'
import { saveAll, savedOnLeaving } from '../store/flush-on-leave.ts'
import { flushEdits, labStore, loadCatalogue, openLab } from '../store/lab.ts'
import { loadPreferences, preferencesStore } from '../store/preferences.ts'
import { settingsStore } from '../store/settings.ts'
import { type Address, parseAddress } from '../store/url-state.ts'
import { userVariant } from '../store/variant-files.ts'
import { viewStore } from '../store/view.ts'
import { applyScheme } from '../theme/scheme.ts'
import { followConnection } from './connection.ts'
import { addressWriter } from './url-sync.ts'
import { fetchStage, Window } from './Window.tsx'
import '../theme/fonts.css'
import '../theme/tokens.css'
import '../theme/base.css'
import '../controls/controls.css'
import '../theme/forced.css'

/**
 * How long the first render waits for the preferences, which contain the pane sizes, and for the UI
 * strings.
 */
const maxStartupWaitMs = 250

export async function startWindow(client: Client): Promise<void> {
  giveClient(client)
  followConnection()
  preferencesStore.subscribe(() => void applyAppearance())
  const preferences = loadPreferences().catch(showError)
  void loadCatalogue()
  const { lab } = parseAddress(location.hash)
  if (lab !== null) {
    // The simulation view and the editor are most of the bundle, so they start loading before the
    // lab does.
    fetchStage()
    import('../editor/Editor.tsx').catch(() => {})
  }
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
  listenToKeys()
  keepRuns(rememberRun)
  watchFiles()
  watchReplays()
  watchStage()
  recallAnswers()
  watchPlace()
  watchIdleFaults()
  listenToDrops()
  // This must precede the first paint. Otherwise, the home page would flash and start its demo run.
  labStore.set({ id: lab })
  await preferences
  // A replay that was opened externally loads after the lab in the URL and replaces it.
  void syncWithUrl().then(openPendingReplays)
  savedOnLeaving(flushEdits)
  window.addEventListener('pagehide', () => void saveAll())
  if (!preferencesStore.get().tourDone) offerTour()
}

/** Remounts the window when the language changes. */
function LocalizedWindow() {
  return <Window key={useStore(languageStore, ({ language }) => language)} />
}

/** Opens replay files that the operating system passes to the app, now and later. */
function openPendingReplays(): void {
  const take = async () => {
    const { replay } = await client().takeReplay()
    if (replay) await openReplay({ text: replay.text }, replay.name)
  }
  client().on('replayGiven', () => void take().catch(showError))
  void take().catch(showError)
}

/** Applies the theme, density, and language. Resolves when the UI strings have loaded. */
function applyAppearance(): Promise<void> {
  const { theme, density, language } = preferencesStore.get()
  applyScheme(theme, density)
  return speak(language).catch(showError)
}

/** Shows the tour once a lab is open, because the tour points at its panes. */
function offerTour(): void {
  whenLabIsOpen(() => requestAnimationFrame(() => viewStore.set({ dialog: 'tour' })))
}

function whenLabIsOpen(callback: () => void): void {
  if (labStore.get().contents) {
    callback()
    return
  }
  const unsubscribe = labStore.subscribe(() => {
    if (!labStore.get().contents) return
    unsubscribe()
    callback()
  })
}

/**
 * Synchronizes the lab, variant, scenario, and event with the URL in both directions. Resolves when
 * the initial lab is open.
 */
function syncWithUrl(): Promise<void> {
  let written = ''
  const read = async () => {
    if (location.hash === written) return
    written = location.hash
    const address = parseAddress(location.hash)
    await openLab(address)
    if (address.lab !== labStore.get().id) return
    // Leaves follow mode if the URL specifies a run or the user has edited the code.
    if (address.scenario || address.variant || labStore.get().variant === userVariant) takeStage()
    if (address.event) rerunAndSeek(address.event)
    else if (!wasLed(address.lab)) showLeft(address)
  }
  const write = addressWriter(getUrlState, (hash) => {
    // If the hash differs from `written`, a link was just followed and has not been read yet.
    if (hash === location.hash || location.hash !== written) return
    written = hash
    history.replaceState(null, '', hash)
  })
  window.addEventListener('hashchange', () => void read())
  for (const store of [labStore, settingsStore, followingStore]) store.subscribe(write)
  runStore.subscribe(write)
  written = 'nothing read yet'
  return read()
}

/** Returns null if no lab has loaded. */
function getUrlState(): Address | null {
  const { id, contents, variant } = labStore.get()
  if (!contents) return null
  // In follow mode, the reading position determines the view.
  if (followingStore.get().isLeading) return { lab: id }
  const { scenario, seed } = settingsStore.get()
  const { cursorRow, spec, phase } = runStore.state
  // The event is included only if the URL reproduces exactly this run.
  const same = spec?.lab === id && spec.variant === variant && spec.scenario === scenario
  const shown = same && spec.seed === seed && phase === 'done' && fitsInUrl(spec)
  return { lab: id, variant, scenario, seed, ...(shown ? { event: cursorRow } : {}) }
}

/** Returns true if a URL can fully describe the run. */
function fitsInUrl({ knobs, faults, withoutScenarioFaults, host }: Params<'startRun'>): boolean {
  const isCustomized = faults.length > 0 || withoutScenarioFaults === true || host === 'threads'
  return !isCustomized && Object.keys(knobs).length === 0
}

/** Repeats the run in the URL, which is fast, and seeks to its event. */
function rerunAndSeek(event: number): void {
  const params = nextRun()
  if (params) void runStore.start(params).then(() => runStore.seek(event))
}
