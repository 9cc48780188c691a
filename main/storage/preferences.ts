import path from 'node:path'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import {
  lastRunsSchema,
  type PreferenceEntryChange,
  type Preferences,
  preferencesSchema,
} from '../../app/contract/preferences.ts'
import type { Json } from '../../app/model/protocol/input-schemas.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { ConflictCopies } from './conflict-copies.ts'
import { isJsonObject, type JsonObject } from './decode-damaged-files.ts'
import { JsonObjectFile, type NotifyUser } from './json-file.ts'

const schemas: Readonly<Record<string, { safeParse(value: unknown): { success: boolean } }>> = {
  ...preferencesSchema.shape,
  lastRuns: lastRunsSchema,
}

/** Stores `preferences.json`. Keys without a schema accept any value. */
export class PreferencesFile {
  readonly #entries: JsonObjectFile
  readonly #conflicts: ConflictCopies

  constructor(folder: string, writer: AtomicWriter, notify: NotifyUser, broadcast: EmitApiEvent) {
    this.#entries = new JsonObjectFile(path.join(folder, 'preferences.json'), writer, notify)
    this.#conflicts = new ConflictCopies(folder, writer, broadcast)
  }

  /** Returns the preferences whose values are valid. */
  read(): Preferences {
    const entries = [...this.#entries.all()]
    return Object.fromEntries(entries.filter(([key, value]) => isKnown(key, value)))
  }

  /** Describes the preferences whose values are not recognized. */
  describeUnknownEntries(): string[] {
    const entries = [...this.#entries.all()].filter(([key, value]) => !isKnown(key, value))
    return entries.map(([key, value]) => `the ${key} ${JSON.stringify(value).slice(0, 40)}`)
  }

  /** Merges `changes` and returns all preferences. Null or undefined clears a key. */
  async save(
    changes: Readonly<Record<string, Json | undefined>>,
    changedEntries: readonly PreferenceEntryChange[] = [],
  ): Promise<Preferences> {
    let current: Json = { ...(this.read() as JsonObject), ...(changes as JsonObject) }
    const copies: Promise<void>[] = []
    for (const { path, value, baseHash, baseItems } of changedEntries) {
      const stored = findEntry(current, path)
      copies.push(
        this.#conflicts.keepIfUnseen({
          subject: { lab: '', file: 'preferences.json', kind: 'text' },
          baseHash,
          stored: typeof stored === 'string' && stored !== '' ? stored : null,
          changed: typeof value === 'string' ? value : null,
          record: withEntry({}, path, stored ?? null),
        }),
      )
      current = withEntry(current, path, baseItems ? mergeItems(stored, baseItems, value) : value)
    }
    const keys = [...Object.keys(changes), ...changedEntries.map(({ path }) => path[0]!)]
    const changed = keys.map((key) => [key, findEntry(current, [key]) ?? undefined])
    await Promise.all([...copies, this.#entries.change(Object.fromEntries(changed))])
    return this.read()
  }
}

function findEntry(map: Json | undefined, [key, ...inner]: readonly string[]): Json | undefined {
  if (key === undefined) return map
  return isJsonObject(map) && Object.hasOwn(map, key) ? findEntry(map[key], inner) : undefined
}

/** Applies the difference between `base` and `changed` to a list that may have changed too. */
function mergeItems(stored: Json | undefined, base: readonly Json[], changed: Json): Json {
  if (!Array.isArray(changed) || !Array.isArray(stored)) return changed
  const kept = changed.filter((item) => stored.includes(item) || !base.includes(item))
  const unseen = stored.filter((item) => !base.includes(item) && !changed.includes(item))
  // The other window's items are older than those that this change appends.
  const index = kept.findLastIndex((item) => base.includes(item)) + 1
  return kept.toSpliced(index, 0, ...unseen)
}

function withEntry(map: Json | undefined, [key, ...inner]: readonly string[], value: Json): Json {
  const entries = new Map(Object.entries(isJsonObject(map) ? map : {}))
  if (inner.length > 0) entries.set(key!, withEntry(entries.get(key!), inner, value))
  else if (value === null) entries.delete(key!)
  else entries.set(key!, value)
  return Object.fromEntries(entries)
}

function isKnown(key: string, value: Json): boolean {
  return !Object.hasOwn(schemas, key) || schemas[key]!.safeParse(value).success
}
