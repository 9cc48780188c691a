/** A database brought to where runs begin. */

import type { ActorState } from './embedded/actor.ts'
import type { ServerPort } from './server/port.ts'
import type { PostgresPort } from './wire/port.ts'

/** One database, ready at its snapshot. */
export interface PreparedDatabase {
  readonly name: string
  readonly port: PostgresPort
  readonly state: ActorState
  readonly services: readonly string[]
  readonly isShared: boolean
  /** Its connections, where it is a real server; `port` is the owner's then. */
  readonly server?: ServerPort | undefined
}

/** Tables and first rows a service asks for at its start, and the line that asks. */
export interface Migration {
  /** The service that owns the tables. */
  readonly service: string
  readonly sql: string
  readonly line: number
}
