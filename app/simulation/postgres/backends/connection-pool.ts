/** The connection pool of one instance, and the warning for a pool that is exhausted. */

import type { RunWarning } from '../../../model/protocol/run-types.ts'
import type { DatabaseJob, DbSession } from '../session-types.ts'
import type { FifoQueue } from '../statement-queue.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import type { PooledConnection } from './pooled-connection.ts'

/** The connections of one instance, and the jobs that wait for one of them to become free. */
export interface InstanceConnectionPool<J extends DatabaseJob> {
  readonly session: DbSession
  readonly connections: PooledConnection<J>[]
  readonly queue: FifoQueue<J>
  /** The error that closed the connection of a `pg` client, which does not open another. */
  endError?: DatabaseErrorFields
}

/** A pool in which no transaction has made progress for this long is stuck and not just busy. */
const stuckUs = 1_000_000

/** Describes a pool whose connections are all held by idle transactions when the run ends. */
export function findPoolExhaustion<J extends DatabaseJob>(
  { session, connections, queue }: InstanceConnectionPool<J>,
  size: number,
  nowUs: number,
): { readonly warning: RunWarning; readonly connections: readonly PooledConnection<J>[] } | null {
  const isIdle = ({ job, backend }: PooledConnection<J>) =>
    job === null && backend.transaction !== null
  if (queue.length === 0 || connections.length < size || !connections.every(isIdle)) return null
  const waiting = queue.list()
  // Further transactions from the line that opened these ones are ordinary load, not nested use.
  const findNestedJob = ({ openingRequest, backend }: PooledConnection<J>) =>
    waiting.find(
      ({ request, control, line }) =>
        request === openingRequest && (control !== 'begin' || line !== backend.transaction!.line),
    )
  const isNested = connections.every(findNestedJob)
  if (!isNested && connections.some(({ startedUs }) => nowUs - startedUs < stuckUs)) return null
  const { line } = isNested ? findNestedJob(connections[0]!)! : connections[0]!.backend.transaction!
  const { instance, service, file } = session
  const state = `The connection pool of ${instance} (size ${size}) was exhausted when the run ended. Every connection was held by an idle transaction, and ${waiting.length === 1 ? '1 statement was' : `${waiting.length} statements were`} waiting for a connection.`
  const advice = isNested
    ? 'This call needs a second connection while its request holds one, so the pool deadlocks if the transaction awaits it. Inside a transaction, use tx.query instead of db.query or db.transaction.'
    : 'Keep slow calls out of the transaction that starts here.'
  return { warning: { message: `${state} ${advice}`, file, line, service }, connections }
}
