import type { Instance } from '../engine/instances/instance.ts'
import type { DatabaseActor } from './embedded/actor.ts'
import type { Health } from './health.ts'
import type { Control, Job, Transaction } from './job.ts'
import type { ServerActor } from './server/actor.ts'
import type { EncodedParams } from './wire/encode-params.ts'
import type { DatabaseErrorFields, QueryResult } from './wire/response-parser.ts'

/** An embedded database with one connection, or a server database with several. */
export type Actor = DatabaseActor<Statement> | ServerActor<Statement>

/** A statement in transit between an instance and its database, with the engine's bookkeeping. */
export interface Statement extends Job {
  readonly instance: Instance
  readonly database: Actor
  readonly health: Health
  readonly nameId: number
  /** The trace row of the query event. */
  readonly row: number
  readonly request: number
  /** Whether a response has been sent. */
  isAnswered: boolean
  readonly resolve: (result: QueryResult) => void
  readonly reject: (error: DatabaseErrorFields) => void
}

/** A statement as an SDK function submits it. */
export interface Ask {
  readonly control: Control
  readonly sql: string
  readonly params: EncodedParams | null
  /** The original parameters, for the trace. */
  readonly shown: unknown
  readonly transaction: Transaction | null
  readonly line: number
}
