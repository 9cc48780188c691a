/** Starts, controls, and ends the live run of this window. Its trace is in the usual run store. */
import type { ApiParams } from '../../../app/contract/api.ts'
import type { LiveEvent } from '../../../app/contract/live.ts'
import type { LiveAccess, LiveActivity } from '../../../app/model/protocol/live-types.ts'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { labStore } from '../../base/store/lab.ts'
import { showLabLayout } from '../../base/store/lab-layout.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { forgetLiveRecording } from '../../base/store/saved-inputs.ts'
import { patternVariantName, userVariant } from '../../base/store/variant-files.ts'
import { showWindowView, windowViewStore } from '../../base/store/window-view.ts'
import { findVariantEdits } from '../../base/store/workspaces.ts'
import { createStore } from '../../create-store.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'
import { isRunLive } from '../current-run/run-state.ts'
import { runStore } from '../current-run/run-store.ts'
import { replaceLiveRun } from '../run-settings/replace-live-run.ts'
import {
  getLiveRunRequest,
  startNextRun,
  startRunWithSettings,
} from '../run-settings/start-and-stop-run.ts'
import { openInTrace } from '../stepping/stepping-store.ts'

interface LiveState {
  /** Null until the services are ready. */
  readonly access: LiveAccess | null
  /** The latest entries, oldest first. */
  readonly activity: readonly LiveActivity[]
  readonly mainRequest: LiveActivity | undefined
  readonly machines: Readonly<Record<string, boolean>>
  readonly isPaused: boolean
  readonly isStopping: boolean
  /** The row to open in Trace after the run has stopped. */
  readonly wantedEvent: number | undefined
}

const initialState: LiveState = {
  access: null,
  activity: [],
  mainRequest: undefined,
  machines: {},
  isPaused: false,
  isStopping: false,
  wantedEvent: undefined,
}
export const liveStore = createStore(initialState)
export const maxListedActivity = 200

export function goLive(): void {
  exitLessonFollowMode()
  const request = getLiveRunRequest()
  if (request === null) return
  void flushPendingCodeEdits()
  if (isRunLive(runStore.state)) void replaceLiveRun(request)
  else runStore.start(request)
  showLabLayout('explore')
}

/** Opens the walk-through of the open lab, which was written for its pattern and first scenario. */
export async function startWalkThrough(): Promise<void> {
  const { id: lab, isEmbedded, contents, variant, workspace } = labStore.get()
  const scenario = contents?.summary.description?.scenarios[0]
  if (lab === null || scenario === undefined) return
  const showsEdits = variant === userVariant
  const keepsEdits =
    showsEdits && !isEmbedded && findVariantEdits(labStore.get(), patternVariantName) === workspace
  if (isEmbedded) await openLab({ lab, layout: 'explore' })
  if (!keepsEdits) showVariant(patternVariantName)
  if (showsEdits && !keepsEdits) showNotice(t('live.withoutEdits'))
  runSettingsStore.set({ scenario: scenario.id, seed: scenario.seed, knobs: {} })
  goLive()
}

/** Returns the latest request that can have changed something, or else the latest read. */
export function findMainRequest(activity: readonly LiveActivity[]): LiveActivity | undefined {
  const requests = activity.filter(
    ({ kind, event }) => event > 0 && (kind === 'http' || kind === 'call'),
  )
  return requests.findLast(({ title }) => !title.startsWith('GET ')) ?? requests.at(-1)
}

export function controlLiveRun(action: ApiParams<'controlLiveRun'>['action']): void {
  const { run } = runStore.state
  if (run === null) return
  if (action.kind === 'pause' || action.kind === 'resume')
    liveStore.set({ isPaused: action.kind === 'pause' })
  getRpcClient().controlLiveRun({ run, action }).catch(showError)
}

export function toggleMachine(target: string): void {
  controlLiveRun({ kind: liveStore.get().machines[target] ? 'crash' : 'restart', target })
}

export function stopAndStepThrough(wantedEvent?: number): void {
  liveStore.set({ isStopping: true, wantedEvent })
  void runStore.stop()
}

/** Returns from the recording of a live run to the scenario. */
export function closeLiveRecording(): void {
  forgetLiveRecording()
  startNextRun()
}

/**
 * Repeats the recording as an ordinary run, and opens the latest request that changed something.
 */
async function showRecording({ settings }: NonNullable<LiveEvent['ended']>): Promise<void> {
  const { live: _, ...request } = runStore.state.spec!
  const { wantedEvent } = liveStore.get()
  showWindowView('run')
  const outcome = await startRunWithSettings({ ...request, ...settings }).ended
  if (outcome.status !== 'finished') return
  const event = wantedEvent ?? findMainRequest(outcome.result.live?.activity ?? [])?.event
  if (event !== undefined) openInTrace(event)
}

function offerRecording(options: { isPersistent?: boolean } = {}): void {
  const run = (): void => windowViewStore.set({ dialog: 'kept-replays' })
  showNotice(t('live.saved'), { ...options, action: { label: t('replay.pinnedRuns'), run } })
}

/** Marks a saved run whose end the page has not seen, because a reload ends a live run. */
const interruptedKey = 'savedLiveRun'

function receive({ run, access, activity, isSaved, ended }: LiveEvent): void {
  if (isSaved) sessionStorage.setItem(interruptedKey, 'true')
  if (ended) sessionStorage.removeItem(interruptedKey)
  const isDisplayed = run === runStore.state.run
  if (ended?.reason) showNotice(ended.reason, { isPersistent: true })
  else if (ended?.isSaved && !isDisplayed) offerRecording()
  if (!isDisplayed) return
  if (access) liveStore.set({ access })
  if (activity) {
    const merged = new Map(
      [...liveStore.get().activity, ...activity].map((entry) => [entry.id, entry]),
    )
    const mainRequest = findMainRequest([liveStore.get().mainRequest ?? [], activity].flat())
    liveStore.set({ mainRequest, activity: [...merged.values()].slice(-maxListedActivity) })
  }
  if (ended) void showRecording(ended)
}

/** Call this once, after the UI strings have loaded. */
export function notifyOfInterruptedLiveRun(): void {
  if (sessionStorage.getItem(interruptedKey)) offerRecording({ isPersistent: true })
  sessionStorage.removeItem(interruptedKey)
}

/** Call this once. */
export function watchLiveRuns(): void {
  const client = getRpcClient()
  client.on('live', receive)
  client.on('progress', ({ run, snapshot }) => {
    if (snapshot && run === runStore.state.run) liveStore.set({ machines: snapshot.machines })
  })
  let request = runStore.state.spec
  runStore.subscribe(() => {
    if (request !== runStore.state.spec && isRunLive(runStore.state)) liveStore.set(initialState)
    request = runStore.state.spec
  })
}
