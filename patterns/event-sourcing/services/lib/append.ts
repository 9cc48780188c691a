import { DatabaseError, db } from 'orrery'
import type { NewEvent } from './events.ts'

const uniqueViolation = '23505'

/** Returns false if the next version or the event ID is taken. */
export async function append(event: NewEvent, expectedVersion: number): Promise<boolean> {
  try {
    // [4] The lock on the log_head row lasts until the commit,
    // so events become visible in position order. A sequence
    // does not guarantee that. The time comes from the database,
    // so the clocks of the ledger's instances do not matter.
    await db.query(
      `with head as (update log_head set position = position + 1 returning position)
       insert into events (position, recorded_at, id, entity, type, amount, version)
       select position, clock_timestamp(), $1, $2, $3, $4, $5 from head`,
      [event.id, event.entity, event.type, event.amount, expectedVersion + 1],
    )
    return true
  } catch (error) {
    if (error instanceof DatabaseError && error.code === uniqueViolation) return false
    throw error
  }
}
