/** How a database fares: it may be down, stand still, or be slow. */
import type { Health as EngineHealth } from '../engine/database-port.ts'
import type { Event, Held } from '../engine/scheduler/event.ts'
import { refusal } from './wire/response-parser.ts'

/** What a client learns of a database that died while it was asked. */
export const brokenOff = refusal(
  '08006',
  'the database died before it answered: what was asked may have been done or not',
)
/** What it learns later, in a transaction that was open then. */
export const undone = refusal(
  '08006',
  'the database died while this transaction was open: nothing of it was kept',
)
/** What it learns of one that is down: nothing was done. */
export const unreachable = refusal('08001', 'the database is down: nobody listens there')

/** The state of one database, and what it puts off while it stands still. */
export class Health implements EngineHealth {
  lane = 0
  isDown = false
  slowness = 1
  readonly pausedBy = new Set<unknown>()
  readonly held: Held[] = []

  /** True where an event of the database has to wait until it goes on. */
  holds({ action, subject, value, span, request }: Event): boolean {
    if (this.pausedBy.size === 0) return false
    this.held.push({ action, subject, value, span, request })
    return true
  }
}
