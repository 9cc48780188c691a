/** Fills the panes with the code, the settings, and the recording of a replay. */
import type { RecordedDetails } from '../../../app/analysis/replay/recording.ts'
import type { Replay } from '../../../app/analysis/replay/replay-format.ts'
import type { ReplayTarget } from '../../../app/contract/replays.ts'
import { splitFaultList } from '../../../app/model/protocol/input-settings.ts'
import { selectSystemDescription } from '../../../app/model/protocol/lab-description.ts'
import type { RunResult } from '../../../app/model/protocol/run-types.ts'
import { IndexedTrace } from '../../../app/model/trace/indexes/indexed-trace.ts'
import { LinkMessageIndex } from '../../../app/model/trace/indexes/network-link-messages.ts'
import { TraceReader } from '../../../app/model/trace/reader.ts'
import { labStore } from '../../base/store/lab.ts'
import { showLabLayout } from '../../base/store/lab-layout.ts'
import { ensureLabOpen } from '../../base/store/open-lab.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import { showReplayCode } from '../../base/store/temporary-variants.ts'
import { panesStore, showRunView } from '../../base/store/visible-panes.ts'
import { showWindowView } from '../../base/store/window-view.ts'
import { getActiveDescription, getExerciseWorkspace } from '../../base/store/workspaces.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'
import { locateFailedChecks } from '../current-run/locate-failed-checks.ts'
import { createEmptyRunState, type FinishedRun } from '../current-run/run-state.ts'
import { runStore } from '../current-run/run-store.ts'

/** Opens a lab with the replay's code and settings. Returns false if another lab opened instead. */
export async function showReplaySettings(
  replay: Replay,
  { lab, code }: ReplayTarget,
  { isApproved = true } = {},
): Promise<boolean> {
  await ensureLabOpen(lab)
  const { contents } = labStore.get()
  if (contents?.summary.id !== lab) return false
  const { variant, scenario, seed, knobs, withoutScenarioFaults } = replay
  // The scenarios of a design depend on its own zones, which can differ from the user's.
  const whole = contents.challenge ? null : contents.summary.description
  const description = whole && selectSystemDescription(whole, variant)
  if (description !== whole) switchWorkspace(getExerciseWorkspace(labStore.get(), variant))
  else if (whole !== null && getActiveDescription(labStore.get()) !== whole) switchWorkspace()
  showReplayCode({ lab, variant, code }, { isApproved })
  const { faults, ...openedInputs } = splitFaultList(replay.faults)
  runSettingsStore.set({ scenario, seed, knobs, faults, openedInputs, withoutScenarioFaults })
  showLabLayout('explore')
  showWindowView('run')
  // The lab of a replay has no lesson.
  if (contents.replay) panesStore.set({ showsAllPanes: true })
  // Otherwise the lesson would replace the replay with its own run.
  exitLessonFollowMode()
  return true
}

export function toRunRequest(replay: Replay, { lab, code, exercise }: ReplayTarget): RunRequest {
  const { variant, scenario, seed, knobs, withoutScenarioFaults } = replay
  return {
    lab,
    variant,
    scenario,
    seed,
    knobs,
    code,
    history: true,
    ...splitFaultList(replay.faults),
    withoutScenarioFaults,
    ...(exercise === null ? {} : { exercise }),
  }
}

export interface DecodedReplay {
  readonly replay: Replay
  readonly trace: TraceReader | null
  readonly details: RecordedDetails | null
}

/** Shows what the file has of the original run, which can be nothing. */
export function showRecording(decoded: DecodedReplay, spec: RunRequest): void {
  const { replay, details } = decoded
  if (decoded.trace === null && replay.outcome === undefined) {
    runStore.clear()
    return
  }
  const trace = decoded.trace ?? new TraceReader()
  const indexes = new IndexedTrace(trace)
  const { series = [], shapes = [], changes = [], faults = spec.faults } = details ?? {}
  indexes.queues.series = series
  const result = toRunResult(decoded)
  const run: FinishedRun = {
    ...createEmptyRunState(),
    phase: 'done',
    spec,
    indexes,
    result,
    problem: result?.error ?? null,
    series,
    shapes,
    changes,
    faults,
    messages: new LinkMessageIndex(trace, new Uint8Array(0)),
    recording: { histories: replay.outcome?.histories ?? {} },
  }
  // Only the lab's code can compute a figure.
  panesStore.set({ showsFigure: false })
  if (details === null) showRunView(decoded.trace === null ? 'checks' : 'trace')
  runStore.show(run, findOpeningRow(run))
}

/** Returns the row of the first failure, or the last row. */
export function findOpeningRow({ result, indexes: { trace } }: FinishedRun): number {
  return locateFailedChecks(result?.checks ?? [], trace.count)[0]?.row ?? trace.count
}

function toRunResult({ replay, details }: DecodedReplay): RunResult | null {
  if (replay.outcome === undefined) return null
  const { lab, variant, scenario, seed, fingerprint, events } = replay
  const { histories: _, ...outcome } = replay.outcome
  const identity = { lab, variant, scenario, seed, fingerprint, events }
  const unrecorded = { wallMs: 0, tables: {}, idleFaults: [] }
  return {
    ...identity,
    ...outcome,
    ...unrecorded,
    host: 'simulation',
    metrics: details?.metrics ?? {},
  }
}
