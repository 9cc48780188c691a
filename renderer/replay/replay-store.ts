/**
 * A replay under way or judged: from where it comes, what it expects, and what came of it. One at
 * a time; another run, or another lab, puts it away.
 */
import type { Params } from '../../app/contract/api.ts'
import { textOfFile } from '../../app/formats/decode-text.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { Replay } from '../../app/replay/replay.ts'
import { unpackedRows } from '../../app/replay/rows-codec.ts'
import { type Verdict, verdictOf } from '../../app/replay/verdict.ts'
import { reasonOf } from '../../app/replay/version-changes.ts'
import type { TraceReader } from '../../app/trace/reader.ts'
import { showRequest, withdrawRequest } from '../consent/consent.ts'
import { createStore } from '../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { measuredReason } from '../run-settings/threads-notice.ts'
import { client, hush, tell, tellFailure } from '../store/client.ts'
import { labStore, openLab } from '../store/lab.ts'
import { lockedStore } from '../store/locked-code.ts'
import { borrowedStore, showBorrowed } from '../store/replayed-code.ts'
import { settingsStore } from '../store/settings.ts'
import { showView } from '../store/view.ts'
import { runAside } from './background-run.ts'
import { showRecording } from './recording.ts'

/** What is told of a replay. */
export interface Replaying {
  /** A file's name, or `the same run again`. */
  readonly source: string
  readonly fingerprint: string
  /** Null while it is under way; a sentence if it broke off. */
  readonly verdict: Verdict | string | null
  /** Rows as they were; null where the file holds none. */
  readonly expected: TraceReader | null
  /** Rows as they are here; null until it is judged. */
  readonly actual: TraceReader | null
  readonly labChanged: boolean
  /** What the simulation has learnt since, if that is why the runs part. */
  readonly reason: string | null
  /** The code is not approved, so the panes show the recorded events and nothing runs. */
  readonly isViewOnly?: boolean
}

/** The replay, if there is one, and whether both its sides are looked at. */
export const replayStore = createStore<{ replaying: Replaying | null; sides: boolean }>({
  replaying: null,
  sides: false,
})

/** What is said of one replay is over with the next. */
const topic = 'replay'

/** The longest message main takes, less what is around it, bytes. */
const mostBytes = 3_500_000

/** Opens a replay file that the reader chose or dropped. */
export async function openFile(file: File): Promise<void> {
  if (file.size > mostBytes) {
    tell(t('replay.isTooLong', { file: file.name }), { topic })
    return
  }
  const text = textOfFile(new Uint8Array(await file.arrayBuffer())) ?? ''
  await openReplay({ text }, file.name)
}

/**
 * Opens a replay and shows its lab, code, and settings. If its code is approved, the replay runs
 * and is compared with the recording. Otherwise the recording is shown.
 */
export async function openReplay(from: Params<'readReplay'>, source: string): Promise<void> {
  // What was wrong with the file before says nothing of this one.
  hush(topic)
  try {
    const { replay, labChanged } = await client().readReplay(from)
    const { lab, variant, code } = replay
    const { files } = await client().reviewCode({ lab, variant, code })
    const expected = await unpackedRows(replay.rows)
    if (typeof expected === 'string') {
      tell(files.length > 0 ? expected : t('replay.theRunIsMade', { source, expected }), { topic })
    }
    if (labStore.get().id !== replay.lab) await openLab({ lab: replay.lab })
    const { contents } = labStore.get()
    if (contents?.summary.id !== replay.lab) return
    const gone = goneFrom(contents.summary.description, replay)
    if (gone !== null) {
      tell(t('replay.cantBeReplayedThis', { source, gone }), { stays: true, topic })
      return
    }
    withdrawRequest('replay')
    showBorrowed(replay, { isApproved: files.length === 0 })
    const { scenario, seed, knobs, faults, withoutScenarioFaults } = replay
    settingsStore.set({ scenario, seed, knobs, faults, withoutScenarioFaults })
    showView('run')
    const rows = typeof expected === 'string' ? null : expected
    const told = { source, labChanged, expected: rows }
    if (files.length === 0) return start(replay, told)
    view(replay, told)
    const onApproved = () => void openReplay(from, source)
    showRequest({ kind: 'replay', lab, files, onApproved, onDeclined: () => closeView(replay) })
  } catch (error) {
    tellFailure(error, topic)
  }
}

/** What a replay asks for and its lab lacks, which may have changed since; null for nothing. */
function goneFrom(lab: LabDescription | null, { scenario, knobs }: Replay): string | null {
  if (lab === null) return null
  if (!lab.scenarios.some(({ id }) => id === scenario)) return t('replay.noScenario', { scenario })
  const knob = Object.keys(knobs).find((name) => !lab.knobs.some(({ id }) => id === name))
  return knob === undefined ? null : t('replay.noKnob', { knob })
}

type Told = Pick<Replaying, 'source' | 'labChanged' | 'expected'>

function paramsOf(replay: Replay): Params<'startRun'> {
  const { lab, variant, scenario, seed, knobs, code, exercise } = replay
  return {
    ...{ lab, variant, scenario, seed, knobs, code, history: true },
    faults: replay.faults,
    withoutScenarioFaults: replay.withoutScenarioFaults,
    ...(exercise === null ? {} : { exercise }),
  }
}

function view(replay: Replay, told: Told): void {
  showRecording(paramsOf(replay), told.expected)
  const { fingerprint } = replay
  const nothing = { verdict: null, actual: null, reason: null }
  replayStore.set({
    replaying: { ...told, ...nothing, fingerprint, isViewOnly: true },
    sides: false,
  })
}

function closeView({ lab, variant }: Replay): void {
  withdrawRequest('replay')
  showBorrowed({ lab, variant, code: {} })
  // The user may have started another run in the meantime, and that run stays.
  if (runStore.state.run === null) runStore.clear()
  replayStore.set({ replaying: null, sides: false })
}

function start(replay: Replay, told: Told): void {
  const spec = paramsOf(replay)
  const { fingerprint } = replay
  const replaying = { ...told, fingerprint, verdict: null, actual: null, reason: null }
  void runStore.start(spec)
  replayStore.set({ replaying, sides: false })
  follow(spec, replay, replaying)
}

/** Judges the run once it has ended; when another is looked at before, nothing is said of it. */
function follow(spec: Params<'startRun'>, replay: Replay, replaying: Replaying): void {
  const off = runStore.subscribe(() => {
    const { phase, problem, result, reader, batches, spec: shown } = runStore.state
    if (shown !== spec || replayStore.get().replaying !== replaying) return off()
    if (phase === 'starting' || phase === 'running') return
    off()
    const verdict =
      result === null || result.fingerprint === ''
        ? (problem?.message ?? t('replay.theRunBrokeOff'))
        : verdictOf(replay, replaying.expected, { ...result, batches, trace: reader })
    const reason =
      typeof verdict === 'string' ? null : reasonOf(replay, replaying.expected, verdict)
    replayStore.set({ replaying: { ...replaying, verdict, actual: reader, reason } })
    if (typeof verdict !== 'string' && verdict.kind === 'diverged') runStore.seek(verdict.event)
  })
}

/** Makes the shown run a second time and says whether it is the same. */
export async function replayTwice(): Promise<void> {
  const { spec, result, reader, batches } = runStore.state
  if (result?.host === 'threads') {
    tell(measuredReason())
    return
  }
  if (spec === null || result === null || result.fingerprint === '') {
    tell(t('replay.makeARunFirst'))
    return
  }
  const { fingerprint } = result
  const source = t('replay.theSameRunAgain')
  const begun = { source, fingerprint, expected: reader, actual: null, labChanged: false }
  const replaying = { ...begun, verdict: null, reason: null }
  replayStore.set({ replaying, sides: false })
  const judged = (change: Partial<Replaying>) => {
    if (replayStore.get().replaying !== replaying) return
    replayStore.set({ replaying: { ...replaying, ...change } })
  }
  try {
    const { done, trace } = await runAside({ ...spec, history: false })
    if (done.result.fingerprint === '') {
      judged({ verdict: done.result.error?.message ?? t('replay.theSecondRunBroke') })
      return
    }
    const expected = { fingerprint, events: result.events, batches }
    const seen = { ...done.result, batches: done.batches ?? [], trace }
    judged({ verdict: verdictOf(expected, reader, seen), actual: trace })
  } catch (error) {
    replayStore.set({ replaying: null })
    tellFailure(error)
  }
}

/** Puts the replay away when something else is looked at; call once. */
export function watchReplays(): void {
  let { spec } = runStore.state
  runStore.subscribe(() => {
    if (runStore.state.spec === spec) return
    spec = runStore.state.spec
    replayStore.set({ replaying: null, sides: false })
  })
  labStore.subscribe(() => {
    const { borrowed } = borrowedStore.get()
    if (borrowed !== null && borrowed.lab !== labStore.get().id) {
      borrowedStore.set({ borrowed: null })
      lockedStore.set({ variant: null })
    }
  })
}
