/** Reads the state of PostgreSQL from its memory, which changes nothing and is very fast. */
import type {
  RelationCounters,
  SessionTimeoutsMs,
} from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import { addresses, offsets } from './pglite-internals.ts'
import type { TrackedMemory } from './tracked-memory.ts'

/** The ring buffer of invalidation messages. The first byte of a message is its kind. */
const invalidationQueue = { capacity: 4_096, messageBytes: 16 } as const
/** `SHAREDINVALSMGR_ID`, which announces that the size of a file has changed. */
const fileMessageKind = -3

/**
 * Returns the position after the last invalidation message about the catalog. Messages about files
 * do not count, because even a query sends one if it extends a table's visibility map.
 */
export function readCatalogVersion(memory: TrackedMemory): number {
  const { capacity, messageBytes } = invalidationQueue
  const queue = memory.readInt32(addresses.shmInvalBuffer)
  const readKind = (position: number): number =>
    memory.bytes.readInt8(queue + offsets.SISeg.buffer + (position % capacity) * messageBytes)
  let end = memory.readInt32(queue + offsets.SISeg.maxMsgNum)
  const oldest = Math.max(0, end - capacity)
  while (end > oldest && readKind(end - 1) === fileMessageKind) end--
  return end
}

/** Returns the ID of the current backend's transaction, or 0 if it has none. */
export const readTransactionId = (memory: TrackedMemory): number =>
  memory.readInt32(addresses.XactTopFullTransactionId)

export const readTimeouts = (memory: TrackedMemory): SessionTimeoutsMs => ({
  statement: memory.readInt32(addresses.StatementTimeout),
  transaction: memory.readInt32(addresses.TransactionTimeout),
  idleInTransaction: memory.readInt32(addresses.IdleInTransactionSessionTimeout),
  idleSession: memory.readInt32(addresses.IdleSessionTimeout),
})

const relationStatisticsKind = 2
/** System catalogs have lower OIDs. Their use depends on the caches of a backend. */
const firstUserOid = 16_384

/** Returns the statistics of relations that the current backend has not published yet. */
export function readPendingRelationCounters(memory: TrackedMemory): RelationCounters[] {
  const { PgStat_EntryRef, dlist_node } = offsets
  const head = addresses.pgStatPending
  const relations: RelationCounters[] = []
  let node = memory.readInt32(head + dlist_node.next)
  for (; node !== 0 && node !== head; node = memory.readInt32(node + dlist_node.next)) {
    const entry = node - PgStat_EntryRef.pending_node
    const kind = memory.readInt32(memory.readInt32(entry + PgStat_EntryRef.shared_entry))
    const table = memory.readInt32(entry + PgStat_EntryRef.pending)
    if (kind === relationStatisticsKind && memory.readInt32(table) >= firstUserOid)
      relations.push(readTableStatus(memory, table))
  }
  return relations
}

function readTableStatus(memory: TrackedMemory, table: number): RelationCounters {
  const { PgStat_TableStatus: status, PgStat_TableXactStatus: level } = offsets
  let [inserted, changed] = [0, 0]
  // The counts of inserted, updated, and deleted rows follow each other.
  const addWrites = (at: number): void => {
    inserted += memory.readInt64(at)
    changed += memory.readInt64(at + 8) + memory.readInt64(at + 16)
  }
  addWrites(table + status.tuples_inserted)
  // PostgreSQL counts separately for the open transaction and each savepoint.
  let at = memory.readInt32(table + status.trans)
  for (; at !== 0; at = memory.readInt32(at + level.upper)) addWrites(at + level.tuples_inserted)
  return {
    id: memory.readInt32(table),
    accesses: memory.readInt64(table + status.blocks_fetched),
    examined: memory.readInt64(table + status.tuples_returned),
    inserted,
    changed,
  }
}
