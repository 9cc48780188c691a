/** What the window remembers, in `preferences.json`. */
import path from 'node:path'
import { type Preferences, preferences } from '../../app/contract/preferences.ts'
import type { Json } from '../../app/protocol/schemas.ts'
import type { Writer } from './atomic-writer.ts'
import { Entries, type Say } from './json-file.ts'

const known: Readonly<Record<string, { safeParse(value: unknown): { success: boolean } }>> =
  preferences.shape

/** The preferences: keys without a rule are whatever they are. */
export class PreferencesFile {
  readonly #entries: Entries

  constructor(folder: string, writer: Writer, say: Say) {
    this.#entries = new Entries(path.join(folder, 'preferences.json'), writer, say)
  }

  /** Those this Orrery understands. */
  read(): Preferences {
    const entries = [...this.#entries.all()]
    return Object.fromEntries(entries.filter(([key, value]) => isKnown(key, value)))
  }

  /** The others, in words. */
  unknown(): string[] {
    const entries = [...this.#entries.all()].filter(([key, value]) => !isKnown(key, value))
    return entries.map(([key, value]) => `the ${key} ${JSON.stringify(value).slice(0, 40)}`)
  }

  /** Lays `changes` over them and answers them all; null and undefined clear a key. */
  async save(changes: Readonly<Record<string, Json | undefined>>): Promise<Preferences> {
    const entries = Object.entries(changes)
    await this.#entries.change(
      Object.fromEntries(entries.map(([key, to]) => [key, to ?? undefined])),
    )
    return this.read()
  }
}

function isKnown(key: string, value: Json): boolean {
  return !Object.hasOwn(known, key) || known[key]!.safeParse(value).success
}
