/** Stores the transactions that the user runs in every order, as `races/<name>.sql`. */
import { statSync } from 'node:fs'
import path from 'node:path'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import { raceFileNameSchema } from '../../app/contract/races.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { listNames } from './list-folder.ts'
import type { TextFileStore } from './text-files.ts'

export class RaceFiles {
  readonly #folder: string
  readonly #writer: AtomicWriter
  readonly #texts: TextFileStore
  readonly #broadcast: EmitApiEvent

  constructor(folder: string, writer: AtomicWriter, texts: TextFileStore, broadcast: EmitApiEvent) {
    this.#folder = path.join(folder, 'races')
    this.#writer = writer
    this.#texts = texts
    this.#broadcast = broadcast
  }

  /** Includes the changes that are not on disk yet. The latest change comes first. */
  async list(): Promise<{ name: string; text: string }[]> {
    const unsaved = this.#writer.unsavedFiles().filter((it) => path.dirname(it) === this.#folder)
    const stored = listNames(this.#folder)
      .map((name) => path.join(this.#folder, name))
      .map((file) => ({ file, changedMs: statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
      .sort((a, b) => b.changedMs - a.changedMs)
    const files: { name: string; text: string }[] = []
    for (const file of new Set([...unsaved, ...stored.map((it) => it.file)])) {
      const { name, ext } = path.parse(file)
      if (ext !== '.sql' || !raceFileNameSchema.safeParse(name).success) continue
      const text = await this.#texts.read(file)
      if (text !== null) files.push({ name, text })
    }
    return files
  }

  /** Resolves when the change is on disk. Null deletes the file. */
  save(name: string, text: string | null, baseHash?: string | null): Promise<void> {
    const file = `${raceFileNameSchema.parse(name)}.sql`
    return this.#texts.save(path.join(this.#folder, file), text, {
      baseHash,
      onConflict: (copy) => this.#broadcast('fileConflict', { lab: '', file, kind: 'race', copy }),
    })
  }
}
