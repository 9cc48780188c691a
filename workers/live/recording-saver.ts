/** Saves a live run while it grows and when it ends, for the app and for `orrery serve`. */
import type { ReplayRecording } from '../../app/analysis/replay/recording.ts'
import {
  createReplay,
  missingFingerprint,
  type Replay,
  type ReplayedRunOutcome,
} from '../../app/analysis/replay/replay-format.ts'
import {
  addLab,
  recordFinishedRun,
  type SavedLab,
  writeReplay,
} from '../../app/analysis/replay/write-replay.ts'
import type { RunDoneReport, RunSpec } from '../../app/model/protocol/run-types.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { version as appVersion } from '../../package.json' with { type: 'json' }
import type { RecordingFile, SaveOutcome } from './recording-file.ts'

/** With the time that a write takes, a killed process loses less than five seconds. */
const intervalMs = 2_000
const unfinished: ReplayedRunOutcome = { fingerprint: missingFingerprint, events: 0 }

export interface RecordingSaverOptions {
  readonly file: Pick<RecordingFile, 'save'>
  /** Null if the lab could not be described. The inputs are then saved without it. */
  readonly lab: SavedLab | null
  /** Called before each save. */
  beforeSave(recorded: RunSpec, replay: Replay): void
  /** Called if a save fails while the run continues, once for each different message. */
  onProblem(message: string): void
}

export class RecordingSaver {
  readonly #options: RecordingSaverOptions
  /** Returns the recording, if it has changed since the last save. */
  #readUnsaved: (() => RunSpec) | undefined
  #writing: Promise<void> | undefined
  #timer: NodeJS.Timeout | undefined
  #lastProblem: string | undefined
  #hasEnded = false

  constructor(options: RecordingSaverOptions) {
    this.#options = options
  }

  /** Saves the first change immediately, and later ones at intervals. */
  noteGrowth(read: () => RunSpec): void {
    this.#readUnsaved = read
    if (this.#timer !== undefined || this.#hasEnded) return
    this.#timer = setInterval(() => this.#saveChanges(), intervalMs).unref()
    this.#saveChanges()
  }

  #saveChanges(): void {
    const read = this.#readUnsaved
    if (read === undefined || this.#writing !== undefined) return
    this.#readUnsaved = undefined
    this.#writing = this.#save(read(), unfinished).then(({ isSaved, problem }) => {
      if (!isSaved) this.#readUnsaved ??= read
      if (problem !== undefined && problem !== this.#lastProblem) this.#options.onProblem(problem)
      this.#lastProblem = problem
      this.#writing = undefined
    })
  }

  /**
   * Saves the run that has ended. If its lab process was killed, the run has no fingerprint yet, so
   * it is then repeated and saved again.
   */
  async finish(
    supervisor: Pick<Supervisor, 'run'>,
    recorded: RunSpec,
    done: RunDoneReport,
    trace: TraceReader,
  ): Promise<SaveOutcome> {
    this.#hasEnded = true
    clearInterval(this.#timer)
    await this.#writing
    if (isComplete(done)) return this.#saveFinished(recorded, done, trace)
    const first = await this.#save(recorded, unfinished)
    const repeatedTrace = new TraceReader()
    const repeated = await supervisor.run(recorded, (report) => {
      if (report.type === 'trace') repeatedTrace.append(report)
    }).done
    if (!isComplete(repeated)) return first
    const second = await this.#saveFinished(recorded, repeated, repeatedTrace)
    return second.isSaved || !first.isSaved ? second : first
  }

  async #saveFinished(recorded: RunSpec, done: RunDoneReport, trace: TraceReader) {
    const recording = await recordFinishedRun(recorded, trace, done)
    return this.#save(recorded, { ...done.result, batches: done.batches }, recording)
  }

  async #save(
    recorded: RunSpec,
    outcome: ReplayedRunOutcome,
    recording?: ReplayRecording,
  ): Promise<SaveOutcome> {
    const { file, lab, beforeSave } = this.#options
    const created = createReplay(recorded, outcome)
    if (typeof created === 'string') return { isSaved: false, problem: created }
    const replay = { ...(lab ? addLab(created, recorded, lab) : created), ...recording, appVersion }
    const written = await writeReplay(replay)
    if (typeof written === 'string') return { isSaved: false, problem: written }
    beforeSave(recorded, written.replay)
    return file.save(written.text)
  }
}

const isComplete = ({ result }: RunDoneReport): boolean =>
  result.fingerprint !== '' && result.error?.code !== 'stopped'
