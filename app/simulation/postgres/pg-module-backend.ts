/** The operations on which the `pg` module is built. Both hosts implement them. */

import { EventKind } from '../../model/trace/format.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import type { SimulationContext } from '../engine/simulation-context.ts'
import type { StatementRequest } from './pending-statement.ts'
import type { DbSession, DbTransaction } from './session-types.ts'
import type { DatabaseErrorFields, PgNotification, QueryResult } from './wire/response-parser.ts'

/** Receives the reason why the database closed a connection. */
type ConnectionLossListener = (error: DatabaseErrorFields) => void

/** The name of the `refuse` event that tells a client that its connection was closed. */
export const connectionLossName = 'disconnect'

/** What the database sends to a client without a request. */
export interface SessionListener {
  readonly onLost: ConnectionLossListener
  readonly onNotification: (notification: PgNotification) => void
}

/** Records the notifications of one read, and passes them to their client. */
export function receiveNotifications(
  sim: Pick<SimulationContext, 'span' | 'record' | 'payload' | 'recorder'>,
  instance: ServiceInstance,
  listener: SessionListener,
  notifications: readonly PgNotification[],
): void {
  const { span } = sim
  for (const notification of notifications) {
    if (!instance.alive) return
    const { channel, payload } = notification
    sim.span = sim.record(
      EventKind.notification,
      instance.lane,
      0,
      sim.recorder.nameOf(channel),
      0,
      span,
      0,
      0,
    )
    sim.payload(payload)
    instance.meter?.chargeSend(payload.length, 0)
    listener.onNotification(notification)
  }
}

export interface DatabaseDriverPort {
  /** Returns the names of an instance's read replicas. Absent on hosts without replicas. */
  listReplicas?(instance: ServiceInstance): string[]
  /** Creates a session. The caller then sends a `connect` request in it. */
  openSession(instance: ServiceInstance, listener: SessionListener): DbSession
  /**
   * Closes a session after the statements already sent, which rolls back its transaction.
   * `onClosed` runs in a later event, when the database has closed its end.
   */
  closeSession(instance: ServiceInstance, session: DbSession, onClosed?: () => void): void
  /** Whether an instance waits for a lock of a session. Absent on hosts without live runs. */
  isBlocking?(session: DbSession, instance: ServiceInstance): boolean
  /** Cancels the current statement of a session. Absent on hosts without live runs. */
  cancelStatement?(instance: ServiceInstance, session: DbSession): void
  begin(instance: ServiceInstance, line: number, session: DbSession): DbTransaction
  /** Calls exactly one of the callbacks in a later event, unless the session is closed first. */
  sendStatement(
    instance: ServiceInstance,
    request: StatementRequest,
    resolve: (result: QueryResult) => void,
    reject: (error: DatabaseErrorFields) => void,
  ): void
}
