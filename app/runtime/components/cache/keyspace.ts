/** The keys of a cache, with expiry and LRU eviction. */
import { createRefusal } from '../component-host.ts'
import { ElementList, FieldMap, SortedSet } from './collections.ts'

interface Values {
  string: string
  hash: FieldMap
  set: FieldMap
  list: ElementList
  zset: SortedSet
}
type CollectionType = Exclude<keyof Values, 'string'>

interface Entry {
  readonly key: string
  /** Increases with each new key, and serves as the cursor of `SCAN`. */
  readonly id: number
  type: keyof Values
  value: Values[keyof Values]
  /** Infinity if the key does not expire. */
  expiresAtMs: number
  bytes: number
}

const collections = { hash: FieldMap, set: FieldMap, list: ElementList, zset: SortedSet }
const keyOverheadBytes = 48
/** As in Redis, expired keys that no command reads are removed ten times per second. */
const expiryCycleMs = 100

export class Keyspace {
  /** The time of the running command. */
  nowMs = 0
  usedBytes = 0
  /** These counters cover the commands since the last call of {@link begin}. */
  stats = { examined: 0, hits: 0, misses: 0, evictions: 0 }
  /** The least recently used key comes first. */
  readonly #entries = new Map<string, Entry>()
  readonly #changed = new Set<Entry>()
  readonly #maxBytes: number
  #lastId = 0
  #nextExpiryCycleMs = 0

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes
  }

  begin(nowMs: number): void {
    this.nowMs = nowMs
    this.stats = { examined: 0, hits: 0, misses: 0, evictions: 0 }
    if (nowMs < this.#nextExpiryCycleMs) return
    this.#nextExpiryCycleMs = nowMs + expiryCycleMs
    for (const entry of this.#entries.values()) if (nowMs > entry.expiresAtMs) this.#remove(entry)
  }

  /** Returns a key's entry without counting as a use. */
  peek(key: string): Entry | undefined {
    const entry = this.#entries.get(key)
    if (entry === undefined || this.nowMs <= entry.expiresAtMs) return entry
    this.#remove(entry)
    return undefined
  }

  /** Returns a key's entry and marks it as the most recently used. */
  use(key: string, type?: keyof Values): Entry | undefined {
    const entry = this.peek(key)
    if (entry === undefined) return undefined
    if (type !== undefined && entry.type !== type) {
      throw createRefusal('WRONGTYPE Operation against a key holding the wrong kind of value')
    }
    this.#entries.delete(key)
    this.#entries.set(key, entry)
    return entry
  }

  #lookUp<Type extends keyof Values>(key: string, type: Type): Values[Type] | undefined {
    const entry = this.use(key, type)
    this.stats[entry === undefined ? 'misses' : 'hits']++
    return entry?.value as Values[Type] | undefined
  }

  readString(key: string): string | null {
    return this.#lookUp(key, 'string') ?? null
  }

  /** Returns an empty collection if the key does not exist. */
  read<Type extends CollectionType>(key: string, type: Type): Values[Type] {
    return this.#lookUp(key, type) ?? (new collections[type]() as Values[Type])
  }

  /** Returns a collection that the command can change. It is created if necessary. */
  write<Type extends CollectionType>(key: string, type: Type): Values[Type] {
    const entry = this.use(key, type) ?? this.#create(key, type, new collections[type]())
    this.#changed.add(entry)
    return entry.value as Values[Type]
  }

  /** Replaces a value of any type. Without `expiresAtMs`, the key keeps its TTL. */
  writeString(key: string, value: string, expiresAtMs?: number): void {
    const entry = this.use(key) ?? this.#create(key, 'string', value)
    entry.type = 'string'
    entry.value = value
    entry.expiresAtMs = expiresAtMs ?? entry.expiresAtMs
    this.#changed.add(entry)
  }

  delete(key: string): boolean {
    const entry = this.peek(key)
    if (entry !== undefined) this.#remove(entry)
    return entry !== undefined
  }

  list(): Entry[] {
    return [...this.#entries.values()].filter(({ key }) => this.peek(key) !== undefined)
  }

  /** Updates the sizes after a command, and removes the collections that it left empty. */
  finishCommand(): void {
    for (const entry of this.#changed) {
      const { key, value } = entry
      const isString = typeof value === 'string'
      const bytes = keyOverheadBytes + key.length + (isString ? value.length : value.bytes)
      this.usedBytes += bytes - entry.bytes
      entry.bytes = bytes
      if (!isString && value.bytes === 0) this.#remove(entry)
    }
    this.#changed.clear()
  }

  evict(): void {
    if (this.usedBytes <= this.#maxBytes) return
    for (const entry of this.#entries.values()) {
      this.#remove(entry)
      this.stats.evictions++
      if (this.usedBytes <= this.#maxBytes) return
    }
  }

  #create(key: string, type: keyof Values, value: Entry['value']): Entry {
    const entry = { key, id: ++this.#lastId, type, value, expiresAtMs: Infinity, bytes: 0 }
    this.#entries.set(key, entry)
    return entry
  }

  #remove(entry: Entry): void {
    this.#entries.delete(entry.key)
    this.#changed.delete(entry)
    this.usedBytes -= entry.bytes
  }
}
