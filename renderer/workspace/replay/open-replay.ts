/**
 * Opens a replay. Its recording appears first. If its code is approved, the run is then repeated
 * out of sight, and it replaces the recording only if it has the same fingerprint.
 */

import { readUserText } from '../../../app/analysis/formats/decode-text.ts'
import { decodeReplayRows } from '../../../app/analysis/replay/rows-codec.ts'
import { computeReplayVerdict } from '../../../app/analysis/replay/verify-replay.ts'
import { explainReplayVersionDivergence } from '../../../app/analysis/replay/version-changes.ts'
import type { ApiParams } from '../../../app/contract/api.ts'
import type { FileAwaitingApproval } from '../../../app/contract/consent.ts'
import type { ReplayPlacement, ReplayTarget } from '../../../app/contract/replays.ts'
import { maxReplayBytes } from '../../../app/model/protocol/input-limits.ts'
import {
  noInputs,
  selectInputSettings,
  splitFaultList,
} from '../../../app/model/protocol/input-settings.ts'
import { type ChosenFile, readWholeFile } from '../../base/controls/chosen-file.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { openLab } from '../../base/store/open-lab.ts'
import {
  dismissNoticesByTopic,
  getRpcClient,
  showError,
  showNotice,
} from '../../base/store/rpc-client-and-notices.ts'
import { getRunCacheKey, runSettingsStore } from '../../base/store/run-settings.ts'
import { showReplayCode } from '../../base/store/temporary-variants.ts'
import { showConsentRequest, withdrawConsentRequest } from '../consent/consent.ts'
import { executeHiddenRun } from '../current-run/execute-hidden-run.ts'
import type { RunState } from '../current-run/run-state.ts'
import { runStore } from '../current-run/run-store.ts'
import { getNextRunRequest } from '../run-settings/start-and-stop-run.ts'
import { type ReplayStatus, replayStore, setReplayStatus } from './replay-status.ts'
import {
  type DecodedReplay,
  findOpeningRow,
  showRecording,
  showReplaySettings,
  toRunRequest,
} from './show-replay.ts'

interface OpenedReplay extends DecodedReplay, ReplayPlacement {
  readonly source: string
}

/** What is known about a new run with the replay's code and settings. */
interface Comparison extends Pick<ReplayStatus, 'verdict' | 'reason' | 'awaitsApproval'> {
  /** Absent unless the new run has reached its end. */
  readonly newRun?: RunState
}

/** Replay notices share a topic, so that each one replaces the previous one. */
const topic = 'replay'

/** Counts the requests, so that a slow one cannot replace a later one. */
let latestRequest = 0

/** Opens a replay file that the user chose or dropped. */
export async function openReplayFile(file: ChosenFile): Promise<void> {
  if (file.sizeBytes > maxReplayBytes) {
    showNotice(t('replay.fileTooLarge', { file: file.name }), { topic })
    return
  }
  try {
    await openReplay({ text: readUserText(file.name, await readWholeFile(file)) }, file.name)
  } catch (error) {
    showError(error, topic)
  }
}

/** Resolves when the recording is shown. */
export async function openReplay(from: ApiParams<'readReplay'>, source: string): Promise<void> {
  const request = ++latestRequest
  // An error about the previous file does not apply to this one.
  dismissNoticesByTopic(topic)
  try {
    const opened = await readReplay(from, source)
    const files = await listUnapprovedFiles(opened)
    if (request !== latestRequest) return
    withdrawConsentRequest('replay')
    const awaitsApproval = files.length > 0
    const comparison = { verdict: opened.cannotRun ?? null, reason: null, awaitsApproval }
    if (!(await showOriginal(opened, comparison))) return
    if (awaitsApproval) {
      showConsentRequest({
        kind: 'replay',
        lab: opened.view.lab,
        files,
        onApproved: () => void openReplay(from, source),
        onDeclined: () => closeReplay(opened),
      })
    } else if (opened.run) void repeatRun(opened, opened.run).catch(showReplayError)
  } catch (error) {
    showReplayError(error)
  }
}

const showReplayError = (error: unknown): void => showError(error, topic)

/** A damaged part is reported, and the rest of the file still opens. */
async function readReplay(from: ApiParams<'readReplay'>, source: string): Promise<OpenedReplay> {
  const { details, ...read } = await getRpcClient().readReplay(from)
  const trace = await decodeReplayRows(read.replay.rows)
  const problem = [trace, details].find((part) => typeof part === 'string')
  if (problem) showNotice(t('replay.opensWithoutDamagedPart', { source, problem }), { topic })
  // The tables and charts refer to the events.
  if (trace === null || typeof trace === 'string')
    return { ...read, source, trace: null, details: null }
  return { ...read, source, trace, details: typeof details === 'string' ? null : details }
}

async function listUnapprovedFiles({ replay, run }: OpenedReplay): Promise<FileAwaitingApproval[]> {
  if (run === undefined) return []
  const { files } = await getRpcClient().reviewCode({
    lab: run.lab,
    code: run.code,
    variant: replay.variant,
    ...selectInputSettings(splitFaultList(replay.faults)),
  })
  // The lab of a replay can have one file in the folders of two variants.
  return files.filter(({ hash }, index) => files.findIndex((file) => file.hash === hash) === index)
}

function createStatus(
  opened: OpenedReplay,
  { newRun, ...comparison }: Comparison,
  shows: ReplayStatus['shows'],
): ReplayStatus {
  const { source, replay, trace } = opened
  const traces = { expected: trace, actual: newRun?.reader ?? null }
  const next = getNextRunRequest()
  const nextRunKey = next && getRunCacheKey(next)
  return { source, fingerprint: replay.fingerprint, shows, nextRunKey, ...traces, ...comparison }
}

function createOriginalStatus(opened: OpenedReplay, comparison: Comparison): ReplayStatus {
  const { replay, trace, run } = opened
  const shows = trace ? 'events' : replay.outcome ? 'verdicts' : 'settings'
  const status = { ...createStatus(opened, comparison, shows), recorded: replay }
  if (run === undefined || comparison.verdict === null) return status
  const showNewRun = () => void showRepeatedRun(opened, run, comparison).catch(showReplayError)
  return { ...status, showNewRun }
}

/** Returns false if the user has opened another lab in the meantime. */
async function showOriginal(opened: OpenedReplay, comparison: Comparison): Promise<boolean> {
  const { replay, view } = opened
  const isApproved = !comparison.awaitsApproval
  if (!(await showReplaySettings(replay, view, { isApproved }))) return false
  showRecording(opened, toRunRequest(replay, view))
  setReplayStatus(createOriginalStatus(opened, comparison))
  return true
}

async function repeatRun(opened: OpenedReplay, target: ReplayTarget): Promise<void> {
  const status = replayStore.get().replaying
  const dismissal = new AbortController()
  const unsubscribe = replayStore.subscribe(() => {
    if (replayStore.get().replaying !== status) dismissal.abort()
  })
  const comparison = await compareWithNewRun(opened, target, dismissal.signal)
  unsubscribe()
  if (comparison === null) return
  const { verdict } = comparison
  const kind = typeof verdict === 'string' ? undefined : verdict?.kind
  // An unfinished live run has recorded nothing but its inputs.
  if (kind === 'identical' || kind === 'unfinished')
    await showRepeatedRun(opened, target, comparison)
  else setReplayStatus(createOriginalStatus(opened, comparison))
}

/** Returns null if the signal aborts the run. */
async function compareWithNewRun(
  { replay, trace: expected, labChanged }: OpenedReplay,
  target: ReplayTarget,
  signal: AbortSignal,
): Promise<Comparison | null> {
  const outcome = await executeHiddenRun(toRunRequest(replay, target), { signal })
  if (outcome.status === 'superseded') return null
  if (outcome.status === 'refused') return { verdict: outcome.problem.message, reason: null }
  const { result, run: newRun } = outcome
  if (result.fingerprint === '')
    return { verdict: newRun.problem?.message ?? t('replay.runAborted'), reason: null }
  const { batches, reader: trace } = newRun
  const verdict = computeReplayVerdict(replay, expected, { ...result, batches, trace })
  const reasons = [
    labChanged && verdict.kind === 'diverged' && t('replay.labChanged'),
    explainReplayVersionDivergence(replay, verdict, result.libraries),
  ]
  return { verdict, reason: reasons.filter(Boolean).join(' ') || null, newRun }
}

async function showRepeatedRun(
  opened: OpenedReplay,
  target: ReplayTarget,
  comparison: Comparison,
): Promise<void> {
  const { replay, trace } = opened
  const { newRun } = comparison
  const { cursorRow } = runStore.state
  if (!(await showReplaySettings(replay, target))) return
  if (newRun?.result?.fingerprint === replay.fingerprint) {
    const run = addRecordedExerciseCheck(newRun, opened, target)
    showFinishedRun(run, trace === null ? findOpeningRow(run) : cursorRow)
    setReplayStatus(createStatus(opened, comparison, 'run'))
    return
  }
  // A run that did not reach its end starts again, so that the panes explain its problem.
  if (newRun === undefined) runStore.start(toRunRequest(replay, target))
  else showFinishedRun(newRun, findOpeningRow(newRun))
  const hasRecording = trace !== null || replay.outcome !== undefined
  const goBack = () => void showOriginal(opened, comparison).catch(showReplayError)
  setReplayStatus({
    ...createStatus(opened, comparison, 'new-run'),
    showRecording: hasRecording ? goBack : undefined,
  })
}

function showFinishedRun(run: RunState, row: number): void {
  runStore.show(run, row)
  runStore.store.set({ batches: run.batches })
}

/** If the lab lacks the replay's exercise, the recorded verdict of that exercise still holds. */
function addRecordedExerciseCheck(
  run: RunState,
  { replay }: OpenedReplay,
  target: ReplayTarget,
): RunState {
  const [first] = replay.outcome?.checks ?? []
  if (replay.exercise === null || target.exercise !== null || first === undefined) return run
  const result = run.result!
  if (result.checks.some(({ id }) => id === first.id)) return run
  return { ...run, result: { ...result, checks: [first, ...result.checks] } }
}

function closeReplay({ replay, view }: OpenedReplay): void {
  withdrawConsentRequest('replay')
  setReplayStatus(null)
  if (labStore.get().contents?.replay) {
    void openLab({ lab: null })
    return
  }
  showReplayCode({ lab: view.lab, variant: replay.variant, code: {} })
  runSettingsStore.set({ openedInputs: noInputs })
  // The user may have started another run in the meantime, and that run stays.
  if (runStore.state.run === null) runStore.clear()
}
