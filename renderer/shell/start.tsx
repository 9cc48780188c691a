/** Starts the window: preferences, catalogue, the lab of the address, then the panes. */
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
import { client, giveClient, tellFailure } from '../store/client.ts'
import { watchFiles } from '../store/file-sync.ts'
import { saveAll, savedOnLeaving } from '../store/flush-on-leave.ts'
import { flushEdits, labStore, loadCatalogue, openLab } from '../store/lab.ts'
import { loadPreferences, preferencesStore } from '../store/preferences.ts'
import { settingsStore } from '../store/settings.ts'
import { type Address, parseAddress } from '../store/url-state.ts'
import { mine } from '../store/variant-files.ts'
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

/** The panes wait so long for the preferences, which say how large each is, and for their words. */
const patienceMs = 250

/** Starts the window over a client. */
export async function startWindow(client: Client): Promise<void> {
  giveClient(client)
  followConnection()
  preferencesStore.subscribe(() => void dress())
  const preferences = loadPreferences().catch(tellFailure)
  void loadCatalogue()
  const { lab } = parseAddress(location.hash)
  if (lab !== null) {
    // Most of the window's code is the stage and its editor: on their way before the lab is.
    fetchStage()
    import('../editor/Editor.tsx').catch(() => {})
  }
  const dressed = preferences.then(dress)
  await Promise.race([dressed, new Promise((resolve) => setTimeout(resolve, patienceMs))])
  createRoot(document.getElementById('root')!).render(
    <StrictMode>
      <Spoken />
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
  // Before anything is drawn: the first page would flash by, and begin a run of its own.
  labStore.set({ id: lab })
  await preferences
  // A replay from outside comes after the lab of the address, and in its place.
  void followAddress().then(takeReplays)
  savedOnLeaving(flushEdits)
  window.addEventListener('pagehide', () => void saveAll())
  if (!preferencesStore.get().tourDone) offerTour()
}

/** The window, drawn anew in another language. */
function Spoken() {
  return <Window key={useStore(languageStore, ({ language }) => language)} />
}

/** Replays that are opened outside the window, from its start on. */
function takeReplays(): void {
  const take = async () => {
    const { replay } = await client().takeReplay()
    if (replay) await openReplay({ text: replay.text }, replay.name)
  }
  client().on('replayGiven', () => void take().catch(tellFailure))
  void take().catch(tellFailure)
}

/** Resolves when the words are there too. */
function dress(): Promise<void> {
  const { theme, density, language } = preferencesStore.get()
  applyScheme(theme, density)
  return speak(language).catch(tellFailure)
}

/** A first start shows the tour, once there is a lab it can point into. */
function offerTour(): void {
  whenLabIsOpen(() => requestAnimationFrame(() => viewStore.set({ dialog: 'tour' })))
}

function whenLabIsOpen(then: () => void): void {
  if (labStore.get().contents) {
    then()
    return
  }
  const stop = labStore.subscribe(() => {
    if (!labStore.get().contents) return
    stop()
    then()
  })
}

/**
 * The lab, the code, the scenario and the event lie in the address; either may lead. Resolves when
 * its lab is open.
 */
function followAddress(): Promise<void> {
  let written = ''
  const read = async () => {
    if (location.hash === written) return
    written = location.hash
    const address = parseAddress(location.hash)
    await openLab(address)
    if (address.lab !== labStore.get().id) return
    // Who asks for a run, or has code of their own, wants to see that.
    if (address.scenario || address.variant || labStore.get().variant === mine) takeStage()
    if (address.event) seekAgain(address.event)
    else if (!wasLed(address.lab)) showLeft(address)
  }
  const write = addressWriter(currentAddress, (hash) => {
    // Else a link was just followed, and is still to be read.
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

/** Null while there is no lab, or none that has come. */
function currentAddress(): Address | null {
  const { id, contents, variant } = labStore.get()
  if (!contents) return null
  // What the text shows is found again by reading.
  if (followingStore.get().isLeading) return { lab: id }
  const { scenario, seed } = settingsStore.get()
  const { cursorRow, spec, phase } = runStore.state
  // The event is one of this run: of any other that the address could lead to it would be another.
  const same = spec?.lab === id && spec.variant === variant && spec.scenario === scenario
  const shown = same && spec.seed === seed && phase === 'done' && isPlain(spec)
  return { lab: id, variant, scenario, seed, ...(shown ? { event: cursorRow } : {}) }
}

/** Whether an address says all there is to say of a run. */
function isPlain({ knobs, faults, withoutScenarioFaults, host }: Params<'startRun'>): boolean {
  const isOwn = faults.length > 0 || withoutScenarioFaults === true || host === 'threads'
  return !isOwn && Object.keys(knobs).length === 0
}

/** A link to an event is a run too: it is made again, which is quick, and wound to the event. */
function seekAgain(event: number): void {
  const params = nextRun()
  if (params) void runStore.start(params).then(() => runStore.seek(event))
}
