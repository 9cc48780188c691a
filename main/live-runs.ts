/** Starts the live runs of the windows, and saves each one as it grows. */

import { setTimeout } from 'node:timers/promises'
import type { Replay } from '../app/analysis/replay/replay-format.ts'
import type { SavedLab } from '../app/analysis/replay/write-replay.ts'
import type { ApiCallerWindow } from '../app/contract/dispatcher.ts'
import { createOrreryError } from '../app/contract/errors.ts'
import { selectInputSettings } from '../app/model/protocol/input-settings.ts'
import type { LiveCommand } from '../app/model/protocol/live-types.ts'
import type { RunSpec } from '../app/model/protocol/run-types.ts'
import { TraceReader } from '../app/model/trace/reader.ts'
import type { Supervisor } from '../app/simulation/supervisor/supervisor.ts'
import type { LiveSettings } from '../workers/live/live-settings.ts'
import { createRecordingName, RecordingFile } from '../workers/live/recording-file.ts'
import { RecordingSaver } from '../workers/live/recording-saver.ts'
import type { LiveRun } from '../workers/live/start-live-run.ts'
import { forwardReport, type RunManager } from './run-manager.ts'

/** The runs of one window in one lab share their addresses and their password. */
interface LiveSeat {
  readonly lab: string
  readonly password: string
  readonly ports: Map<string, number>
  run?: LiveRun
}

interface RecordingStorage {
  /** Marks the run's code and SQL as the user's own, so that its file needs no approval. */
  trustCode(replay: Replay): void
  identifyCredential(value: string): string
  describeLab(spec: RunSpec): Promise<SavedLab>
  save(file: string, text: string): Promise<void>
}

/** This is enough to end a lab that hangs, and to save its recording. */
const maxCloseMs = 10_000

/** The listeners and `node:http` load on demand, because they would delay the app's start. */
const loadLiveModule = () => import('../workers/live/start-live-run.ts')

export class LiveRuns {
  readonly #supervisor: Supervisor
  readonly #runs: RunManager
  readonly #storage: RecordingStorage
  readonly #seats = new WeakMap<ApiCallerWindow, LiveSeat>()
  readonly #unsaved = new Map<LiveRun, Promise<unknown>>()

  constructor(supervisor: Supervisor, runs: RunManager, storage: RecordingStorage) {
    this.#supervisor = supervisor
    this.#runs = runs
    this.#storage = storage
  }

  async start(
    spec: RunSpec,
    settings: LiveSettings,
    caller: ApiCallerWindow,
  ): Promise<{ run: number }> {
    const { createLivePassword, startLiveRun } = await loadLiveModule()
    // If the lab has an error, the run reports it.
    const lab = await this.#storage.describeLab(spec).catch(() => null)
    const earlier = this.#seats.get(caller)
    earlier?.run?.stop()
    await earlier?.run?.done
    const seat: LiveSeat =
      earlier?.lab === spec.lab.id
        ? earlier
        : { lab: spec.lab.id, password: createLivePassword(), ports: new Map() }
    this.#seats.set(caller, seat)
    return this.#runs.adopt(caller, () => {
      const name = createRecordingName(spec.lab.id)
      const saver = new RecordingSaver({
        file: new RecordingFile(name, async (text) => {
          await this.#storage.save(name, text)
          caller.emit('live', { run: live.id, isSaved: true })
        }),
        lab,
        beforeSave: (_, replay) => this.#storage.trustCode(replay),
        onProblem: (message) => live.notify(message),
      })
      const trace = new TraceReader()
      const live: LiveRun = startLiveRun(this.#supervisor, {
        ...seat,
        spec,
        settings,
        identify: this.#storage.identifyCredential,
        onReady: (access) => caller.emit('live', { run: live.id, access }),
        onActivity: (activity) => caller.emit('live', { run: live.id, activity }),
        onGrowth: (read) => saver.noteGrowth(read),
        onReport: (report) => {
          if (report.type === 'trace') trace.append(report)
          if (report.type !== 'done') forwardReport(report, live.id, caller)
        },
      })
      seat.run = live
      const saved = this.#reportEnd(live, saver, trace, caller).finally(() =>
        this.#unsaved.delete(live),
      )
      this.#unsaved.set(live, saved)
      return live
    })
  }

  control(run: number, action: LiveCommand['action'], caller: ApiCallerWindow): void {
    const live = this.#seats.get(caller)?.run
    const refusal = live?.id === run ? live.control(action) : 'This live run has ended.'
    if (refusal !== null) throw createOrreryError('invalid', refusal)
  }

  /** Stops the runs and waits for their recordings, before the app quits. */
  async close(): Promise<void> {
    for (const live of this.#unsaved.keys()) live.stop()
    const deadline = setTimeout(maxCloseMs, undefined, { ref: false })
    await Promise.race([Promise.allSettled(this.#unsaved.values()), deadline])
  }

  async #reportEnd(
    { id: run, done: ended }: LiveRun,
    saver: RecordingSaver,
    trace: TraceReader,
    caller: ApiCallerWindow,
  ): Promise<void> {
    const { done, recorded, reason } = await ended
    if (recorded === null) {
      const error = done.result.error ?? { code: 'died', message: reason ?? '' }
      return forwardReport(
        { ...done, result: { ...done.result, fingerprint: '', error } },
        run,
        caller,
      )
    }
    const { knobs, faults = [], liveRecording } = recorded
    const settings = { knobs, faults, ...selectInputSettings(recorded) }
    const { hasUserInputs } = await loadLiveModule()
    const { isSaved, problem } = hasUserInputs(liveRecording!)
      ? await saver.finish(this.#supervisor, recorded, done, trace)
      : { isSaved: false, problem: undefined }
    const message = [reason, problem].filter(Boolean).join(' ')
    caller.emit('live', {
      run,
      ended: { settings, isSaved, ...(message && { reason: message }) },
    })
  }
}
