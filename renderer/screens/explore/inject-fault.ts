import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { t } from '../../base/i18n/translate.ts'
import { labNoticeTopic } from '../../base/store/lab.ts'
import { dismissNoticesByTopic, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { getRunCacheKey, runSettingsStore } from '../../base/store/run-settings.ts'
import { useStore } from '../../create-store.ts'
import type { RunHandle } from '../../workspace/current-run/run-handle.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { finishedRunCache } from '../../workspace/run-history/finished-runs.ts'
import { formatFaultDescription } from '../../workspace/run-settings/fault-descriptions.ts'
import {
  addFault,
  redoFaults,
  replaceFault,
  undoFaults,
} from '../../workspace/run-settings/fault-plan.ts'
import { getNextRunRequest } from '../../workspace/run-settings/start-and-stop-run.ts'
import type { MapFaultOption } from './map-fault-options.ts'

/** The fault lists that resulted from an injection. Undoing one also restores the earlier run. */
const injectedFaultLists = new WeakSet<readonly Fault[]>()

const getFaults = (): readonly Fault[] => runSettingsStore.get().faults

/**
 * Adds the option's faults to the settings and runs them. If nothing else has changed, the new run
 * is a branch of the displayed one. The playhead moves to the fault, unless a figure shows a later
 * time, `figureUs`.
 */
export function injectFault(
  { faults, replaces, atUs }: MapFaultOption,
  figureUs: number | null,
): void {
  const parent = finishedRunCache.displayedRun
  const before = getNextRunRequest()
  if (parent === undefined || before === null) return
  if (replaces === undefined) addFault(...faults)
  else replaceFault(replaces, faults[0]!)
  const injected = getFaults()
  injectedFaultLists.add(injected)
  const spec = getNextRunRequest()!
  const change = faults.map(formatFaultDescription).join('; ')
  const event = parent.indexes.trace.rowAt(atUs - 1)
  const handle =
    getRunCacheKey(before) === getRunCacheKey(parent.spec)
      ? finishedRunCache.start(spec, { parent: parent.id, event, change })
      : runStore.start(spec)
  void seekWhenRecorded(handle, Math.max(atUs, figureUs ?? 0))
  // A figure shows the fault and an Undo button itself, and a notice would cover its scrubber.
  if (figureUs !== null) return
  showNotice(t('mapFaults.injected', { change }), {
    isPersistent: false,
    topic: labNoticeTopic,
    action: {
      label: t('runs.undo'),
      run: () => void (getFaults() === injected && undoFaultChange()),
    },
  })
}

/** Moves the playhead to a time as soon as the run has passed it. */
async function seekWhenRecorded({ started, ended }: RunHandle, atUs: number): Promise<void> {
  await started
  const unsubscribe = runStore.subscribe(() => {
    const { phase, isWaiting, refused, reader } = runStore.state
    if (isWaiting || refused || reader.count === 0) return
    if (phase === 'running' && reader.time(reader.count) <= atUs) return
    unsubscribe()
    seekWithinRun(atUs)
  })
  await ended
  unsubscribe()
}

function seekWithinRun(atUs: number): void {
  const { reader } = runStore.state
  runStore.seek(reader.rowAt(atUs))
  runStore.seekExactTime(Math.min(atUs, reader.time(reader.count)))
}

/** Describes the last fault if it was injected, and otherwise returns null. */
export function useInjectedFault(): string | null {
  // A list is marked after the store has announced it, so a selector would miss the mark.
  const faults = useStore(runSettingsStore, (settings) => settings.faults)
  return injectedFaultLists.has(faults) ? formatFaultDescription(faults.at(-1)!) : null
}

/** Undoes the last change to the faults. If that change started a run, the earlier run returns. */
export function undoFaultChange(): void {
  const undone = getFaults()
  undoFaults()
  if (getFaults() === undone || !injectedFaultLists.has(undone)) return
  dismissNoticesByTopic(labNoticeTopic)
  showRunForSettings()
}

export function redoFaultChange(): void {
  const before = getFaults()
  redoFaults()
  if (getFaults() !== before && injectedFaultLists.has(getFaults())) showRunForSettings()
}

/** Shows the run for the current settings at the current time, and repeats it if necessary. */
function showRunForSettings(): void {
  const spec = getNextRunRequest()
  if (spec === null) return
  const { nowUs } = runStore.state
  const key = getRunCacheKey(spec)
  const cached = finishedRunCache.state.runs.findLast(
    (run) => run.result.error === null && getRunCacheKey(run.spec) === key,
  )
  if (cached) {
    finishedRunCache.show(cached.id, 0)
    seekWithinRun(nowUs)
  } else void seekWhenRecorded(runStore.start(spec), nowUs)
}
