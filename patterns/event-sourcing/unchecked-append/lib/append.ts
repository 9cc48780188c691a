import { DatabaseError, db } from 'orrery'
import type { NewEvent } from './events.ts'

const uniqueViolation = '23505'

/** Returns false if the next version or the event ID is taken. */
export async function append(event: NewEvent, _expectedVersion: number): Promise<boolean> {
  try {
    // The event gets the next free version, even if the stream
    // has changed since the command was validated.
    await db.query(
      `with head as (update log_head set position = position + 1 returning position)
       insert into events (position, recorded_at, id, entity, type, amount, version)
       select position, clock_timestamp(), $1, $2, $3, $4,
         (select coalesce(max(version), 0) + 1 from events where entity = $2)
       from head`,
      [event.id, event.entity, event.type, event.amount],
    )
    return true
  } catch (error) {
    if (error instanceof DatabaseError && error.code === uniqueViolation) return false
    throw error
  }
}
