/** Stores saved runs as replay files, which the user can copy, share, and delete. */

import { readdir, readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { decodeTextFile } from '../../app/analysis/formats/decode-text.ts'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import { type Replay, serializeReplay } from '../../app/analysis/replay/replay-format.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { isReplayFileName, type SavedReplaySummary } from '../../app/contract/replays.ts'
import { maxReplayCharacters } from '../../app/model/protocol/input-limits.ts'
import { splitFaultList } from '../../app/model/protocol/input-settings.ts'
import { AtomicWriter } from './atomic-writer.ts'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'

/**
 * The limit on different replays with one fingerprint, such as those whose code edits had no
 * effect.
 */
const maxReplaysPerFingerprint = 100

/** Manages the `runs/` folder. */
export class ReplayStore {
  readonly #folder: string
  readonly #writer: AtomicWriter

  constructor(dataFolder: string, writer = new AtomicWriter()) {
    this.#folder = path.join(dataFolder, 'runs')
    this.#writer = writer
  }

  /** Saves a replay in canonical form. Saving the same replay twice produces one file. */
  async save(text: string): Promise<string> {
    const replay = parseOrThrow(text)
    const serializeSettings = (candidate: Replay) =>
      serializeReplay({ ...candidate, appVersion: undefined, rows: [], details: [], batches: [] })
    for (let suffix = 1; suffix <= maxReplaysPerFingerprint; suffix++) {
      const file = `${replay.fingerprint}${suffix === 1 ? '' : `-${suffix}`}.orrery`
      const existingText = await this.#readText(file)
      const other = existingText === null ? null : parseReplay(existingText)
      // An unreadable file is not overwritten, because the user may be able to repair it.
      if (
        other !== null &&
        (typeof other === 'string' || serializeSettings(other) !== serializeSettings(replay))
      ) {
        continue
      }
      await this.#writer.save(path.join(this.#folder, file), serializeReplay(replay))
      return file
    }
    throw createOrreryError(
      'storage',
      `${maxReplaysPerFingerprint} saved runs already have this fingerprint. Delete one of them first.`,
    )
  }

  /** Saves the current state of a live run, which keeps one file name while it grows. */
  saveRecording(file: string, text: string): Promise<void> {
    return this.#writer.save(path.join(this.#folder, file), text)
  }

  /** Lists the saved replays, newest first. */
  async list(): Promise<{ replays: SavedReplaySummary[]; unread: string[] }> {
    const replays: SavedReplaySummary[] = []
    const unread: string[] = []
    for (const file of await this.#listFileNames()) {
      const text = await this.#readText(file).catch(() => null)
      const replay = text === null ? '' : parseReplay(text)
      if (typeof replay === 'string' || !isReplayFileName(file)) {
        unread.push(file)
        continue
      }
      const { lab, variant, scenario, seed, events, fingerprint, description } = replay
      const { faults, inputs, liveRecording } = splitFaultList(replay.faults)
      const { mtimeMs } = await stat(path.join(this.#folder, file))
      replays.push({
        file,
        lab,
        variant,
        scenario,
        seed,
        events,
        fingerprint,
        edited: Object.keys(replay.code).length > 0,
        ...(description && {
          titles: { lab: description.title, scenario: description.scenario.title },
        }),
        faults: faults.length,
        inputs: inputs.length,
        isLive: liveRecording !== undefined && liveRecording.program === undefined,
        savedAtMs: mtimeMs,
      })
    }
    replays.sort((a, b) => b.savedAtMs - a.savedAtMs || (a.file < b.file ? -1 : 1))
    return { replays, unread }
  }

  async #listFileNames(): Promise<string[]> {
    try {
      return (await readdir(this.#folder)).filter((name) => /^[^.].*\.orrery$/i.test(name))
    } catch (error) {
      // The folder does not exist until the first replay is saved.
      if (isFileNotFoundError(error)) return []
      throw createOrreryError(
        'storage',
        `The saved runs could not be read: ${describeFsError(error)}.`,
        this.#folder,
      )
    }
  }

  /** Parses a saved file or a text. Throws `not-found` or `invalid`. */
  async read(source: { readonly text: string } | { readonly file: string }): Promise<Replay> {
    return parseOrThrow('text' in source ? source.text : await this.#readRequired(source.file))
  }

  /** Returns the saved replay that has the events of the same run, if there is one. */
  async findRecording(replay: Replay): Promise<Replay | undefined> {
    const files = await this.#listFileNames().catch(() => [])
    for (const file of files.filter((name) => name.startsWith(replay.fingerprint))) {
      const saved = await this.read({ file }).catch(() => undefined)
      if (saved?.rows.length && isDeepStrictEqual(identifyRun(saved), identifyRun(replay)))
        return saved
    }
    return undefined
  }

  /** Deletes a file and returns its text. */
  async remove(file: string): Promise<string> {
    const text = await this.#readRequired(file)
    await this.#writer.save(path.join(this.#folder, file), null)
    return text
  }

  /** Resolves when every pending write has completed or failed. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** Writes all pending changes synchronously. */
  flushNow(): void {
    this.#writer.flushNow()
  }

  async #readRequired(file: string): Promise<string> {
    const text = await this.#readText(file)
    if (text === null)
      throw createOrreryError('not-found', `${file} was not found in the saved runs.`)
    return text
  }

  async #readText(name: string): Promise<string | null> {
    const file = path.join(this.#folder, path.basename(name))
    const unsaved = this.#writer.unsaved(file)
    if (unsaved !== undefined) return unsaved
    try {
      // A file that is too large to be a replay is rejected without being read.
      if ((await stat(file)).size > 4 * maxReplayCharacters) return ''
      return decodeTextFile(await readFile(file)) ?? ''
    } catch (error) {
      if (isFileNotFoundError(error)) return null
      throw createOrreryError(
        'storage',
        `${name} could not be read: ${describeFsError(error)}.`,
        file,
      )
    }
  }
}

function parseOrThrow(text: string): Replay {
  const replay = parseReplay(text)
  if (typeof replay === 'string') throw createOrreryError('invalid', replay)
  return replay
}

/** Runs with different code or settings can have the same events. */
function identifyRun(replay: Replay): unknown[] {
  const { fingerprint, lab, shipped, variant, scenario, seed, knobs, faults, exercise, code } =
    replay
  return [fingerprint, lab, shipped, variant, scenario, seed, knobs, faults, exercise, code]
}
