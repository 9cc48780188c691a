/** Kept runs: replay files below the data folder, which the reader may copy, send and remove. */
import { readdir, readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { fail } from '../../app/contract/errors.ts'
import { isReplayFile, type KeptReplay } from '../../app/contract/replays.ts'
import { textOfFile } from '../../app/formats/decode-text.ts'
import { readReplay } from '../../app/replay/parse-replay.ts'
import { type Replay, replayCharacters, writeReplay } from '../../app/replay/replay.ts'
import { Writer } from './atomic-writer.ts'
import { isMissing, reasonOf } from './fs-errors.ts'

/** Files of one fingerprint that differ, say in code that made no difference. */
const mostTwins = 100

/** The folder `runs/`. */
export class Replays {
  readonly #folder: string
  readonly #writer: Writer

  constructor(dataFolder: string, writer = new Writer()) {
    this.#folder = path.join(dataFolder, 'runs')
    this.#writer = writer
  }

  /** Keeps a replay as its writer would write it; the same one twice is one file. */
  async keep(text: string): Promise<string> {
    const replay = parsed(text)
    const settings = (of: Replay) => writeReplay({ ...of, rows: [], batches: [] })
    for (let twin = 1; twin <= mostTwins; twin++) {
      const file = `${replay.fingerprint}${twin === 1 ? '' : `-${twin}`}.orrery`
      const known = await this.#textOf(file)
      const other = known === null ? null : readReplay(known)
      // What stands there and can't be read may be mended by hand: it is left alone.
      if (other !== null && (typeof other === 'string' || settings(other) !== settings(replay))) {
        continue
      }
      await this.#writer.save(path.join(this.#folder, file), writeReplay(replay))
      return file
    }
    throw fail('storage', `${mostTwins} kept runs have this fingerprint: remove one of them first.`)
  }

  /** All that are there, the last first. */
  async list(): Promise<{ replays: KeptReplay[]; unread: string[] }> {
    const replays: KeptReplay[] = []
    const unread: string[] = []
    for (const file of await this.#names()) {
      const text = await this.#textOf(file).catch(() => null)
      const replay = text === null ? '' : readReplay(text)
      if (typeof replay === 'string' || !isReplayFile(file)) {
        unread.push(file)
        continue
      }
      const { lab, variant, scenario, seed, events, fingerprint } = replay
      const { mtimeMs } = await stat(path.join(this.#folder, file))
      replays.push({
        ...{ file, lab, variant, scenario, seed, events, fingerprint },
        edited: Object.keys(replay.code).length > 0,
        faults: replay.faults.length,
        savedAtMs: mtimeMs,
      })
    }
    replays.sort((a, b) => b.savedAtMs - a.savedAtMs || (a.file < b.file ? -1 : 1))
    return { replays, unread }
  }

  async #names(): Promise<string[]> {
    try {
      return (await readdir(this.#folder)).filter((name) => /^[^.].*\.orrery$/i.test(name))
    } catch (error) {
      // It is made with the first run that is kept.
      if (isMissing(error)) return []
      throw fail('storage', `The kept runs could not be read: ${reasonOf(error)}.`, this.#folder)
    }
  }

  /** What a file, or a text, says. Throws `not-found`, or `invalid` with the sentence. */
  async read(source: { readonly text: string } | { readonly file: string }): Promise<Replay> {
    return parsed('text' in source ? source.text : await this.#existing(source.file))
  }

  /** Removes a file; answers its text when it is off the disk. */
  async remove(file: string): Promise<string> {
    const text = await this.#existing(file)
    await this.#writer.save(path.join(this.#folder, file), null)
    return text
  }

  /** Resolves when everything is on the disk that can be. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** The same before it returns. */
  flushNow(): void {
    this.#writer.flushNow()
  }

  async #existing(file: string): Promise<string> {
    const text = await this.#textOf(file)
    if (text === null) throw fail('not-found', `${file} is no longer among the kept runs.`)
    return text
  }

  async #textOf(name: string): Promise<string | null> {
    const file = path.join(this.#folder, path.basename(name))
    const unsaved = this.#writer.unsaved(file)
    if (unsaved !== undefined) return unsaved
    try {
      // Whatever is too long to be a replay is not read to be refused.
      if ((await stat(file)).size > 4 * replayCharacters) return ''
      return textOfFile(await readFile(file)) ?? ''
    } catch (error) {
      if (isMissing(error)) return null
      throw fail('storage', `${name} could not be read: ${reasonOf(error)}.`, file)
    }
  }
}

function parsed(text: string): Replay {
  const replay = readReplay(text)
  if (typeof replay === 'string') throw fail('invalid', replay)
  return replay
}
