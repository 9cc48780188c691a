/** Records the keys of a cache after each command. It never changes the cache. */
import { runEpochMs } from '../../../../model/protocol/run-epoch.ts'
import type {
  CacheHistory,
  CacheKeyVersion,
  CacheValue,
} from '../../../../model/trace/store-history.ts'
import type { ServiceInstance } from '../../../engine/instances/instance.ts'
import type { StoreLog } from '../../../engine/recording/store-log.ts'
import { ElementList, FieldMap, MemberSet, SortedSet } from './collections.ts'
import type { Keyspace, KeyspaceEntry } from './keyspace.ts'
import { formatStreamId } from './stream-ids.ts'

const maxElements = 20

type Contents = Pick<CacheValue, 'text' | 'size'>

function listElements<T>(items: Iterable<T>, size: number, format: (item: T) => string): Contents {
  const lines: string[] = []
  for (const item of items) if (lines.push(format(item)) === maxElements) break
  if (size > lines.length) lines.push('…')
  return { text: lines.join('\n'), size }
}

/** `FieldMap.list` is not used, because it can draw a random number. */
function readContents({ value }: KeyspaceEntry): Contents {
  if (typeof value === 'string') return { text: value }
  if (value instanceof MemberSet)
    return listElements(value.fields.keys(), value.fields.size, String)
  if (value instanceof FieldMap)
    return listElements(value.fields, value.fields.size, ([name, text]) => `${name}: ${text}`)
  if (value instanceof ElementList)
    return listElements(value.elements, value.elements.length, String)
  if (value instanceof SortedSet)
    return listElements(value.members, value.members.length, (it) => `${it.value}: ${it.score}`)
  return listElements(value.entries, value.entries.length, ({ id, fields }) =>
    [formatStreamId(id), ...fields].join(' '),
  )
}

export class CacheKeyRecorder {
  readonly #log: StoreLog
  readonly #keyspace: Keyspace
  readonly #history: CacheHistory
  readonly #modifiedKeys: Set<string>
  readonly #current = new Map<string, CacheKeyVersion>()

  constructor(log: StoreLog, { name, lane, replica }: ServiceInstance, keyspace: Keyspace) {
    this.#log = log
    this.#keyspace = keyspace
    const { caches } = log.history
    log.end(caches.findLast((cache) => cache.lane === lane))
    const clocks = replica.wallClock === null ? [] : [replica.wallClock]
    this.#history = { name, lane, keys: [], clocks, from: log.begin() }
    caches.push(this.#history)
    // After a failover, the keyspace already has the keys of the standby.
    this.#modifiedKeys = new Set(keyspace.storedEntries.keys())
    keyspace.onModified = (key) => this.#modifiedKeys.add(key)
    this.recordChanges(0)
  }

  recordChanges(writeEvent: number): void {
    const log = this.#log
    for (const key of this.#modifiedKeys) {
      log.end(this.#current.get(key))
      const entry = this.#keyspace.storedEntries.get(key)
      if (entry === undefined || log.isFull) continue
      const contents = readContents(entry)
      const version = {
        key,
        type: entry.type,
        ...contents,
        text: log.keepText(contents.text),
        ...(entry.expiresAtMs !== Infinity && { expiresAtMs: entry.expiresAtMs - runEpochMs }),
        writeEvent,
        from: log.begin(),
      }
      this.#current.set(key, version)
      this.#history.keys.push(version)
    }
    this.#modifiedKeys.clear()
  }
}
