/** Converts the errors of the simulated database into those that `pg` reports. */
import { connectionResetError } from '../../../postgres/database-fault-state.ts'
import type { DatabaseErrorFields } from '../../../postgres/wire/response-parser.ts'

export type DatabaseErrorClass = new (message: string, length: number, name: string) => Error

export const connectionLostMessage = 'Connection terminated unexpectedly'

/** Each instance has its own class, so that changes to it are private to the instance. */
export const createDatabaseErrorClass = (): DatabaseErrorClass =>
  class DatabaseError extends Error {
    readonly length: number

    constructor(message: string, length: number, name: string) {
      super(message)
      this.length = length
      this.name = name
    }
  }

/** As in `pg`, a network failure is a plain error and has no SQLSTATE. */
export function createPgClientError(
  DatabaseError: DatabaseErrorClass,
  { message, position, origin = {}, stage: _stage, ...fields }: DatabaseErrorFields,
): Error {
  if (message === connectionResetError.message)
    return Object.assign(new Error(message), { errno: -104, code: 'ECONNRESET', syscall: 'read' })
  if (fields.code === '08006') return new Error(connectionLostMessage)
  if (fields.code === '08001') {
    const details = { errno: -111, code: 'ECONNREFUSED', syscall: 'connect' }
    return Object.assign(new Error('connect ECONNREFUSED'), details)
  }
  const error = Object.assign(new DatabaseError(message, message.length, 'error'), fields)
  // These fields depend on the build of PostgreSQL. If they were enumerable, a logged error would
  // carry them into the trace.
  for (const [name, value] of Object.entries(origin))
    Object.defineProperty(error, name, { value, writable: true, configurable: true })
  return position === undefined ? error : Object.assign(error, { position: String(position) })
}
