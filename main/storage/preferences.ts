import path from 'node:path'
import { type Preferences, preferences } from '../../app/contract/preferences.ts'
import type { Json } from '../../app/protocol/schemas.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { Entries, type Say } from './json-file.ts'

const schemas: Readonly<Record<string, { safeParse(value: unknown): { success: boolean } }>> =
  preferences.shape

/** Stores `preferences.json`. Keys without a schema accept any value. */
export class PreferencesFile {
  readonly #entries: Entries

  constructor(folder: string, writer: AtomicWriter, notify: Say) {
    this.#entries = new Entries(path.join(folder, 'preferences.json'), writer, notify)
  }

  /** Returns the preferences whose values are valid. */
  read(): Preferences {
    const entries = [...this.#entries.all()]
    return Object.fromEntries(entries.filter(([key, value]) => isKnown(key, value)))
  }

  /** Describes the preferences whose values are not recognized. */
  unknown(): string[] {
    const entries = [...this.#entries.all()].filter(([key, value]) => !isKnown(key, value))
    return entries.map(([key, value]) => `the ${key} ${JSON.stringify(value).slice(0, 40)}`)
  }

  /** Merges `changes` and returns all preferences. Null or undefined clears a key. */
  async save(changes: Readonly<Record<string, Json | undefined>>): Promise<Preferences> {
    const entries = Object.entries(changes)
    await this.#entries.change(
      Object.fromEntries(entries.map(([key, value]) => [key, value ?? undefined])),
    )
    return this.read()
  }
}

function isKnown(key: string, value: Json): boolean {
  return !Object.hasOwn(schemas, key) || schemas[key]!.safeParse(value).success
}
