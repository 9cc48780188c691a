/** A statement on its way through a run, from the instance that asks to its database and back. */
import type { Instance } from '../engine/instances/instance.ts'
import type { DatabaseActor } from './embedded/actor.ts'
import type { Health } from './health.ts'
import type { Control, Job, Transaction } from './job.ts'
import type { ServerActor } from './server/actor.ts'
import type { EncodedParams } from './wire/encode-params.ts'
import type { DatabaseErrorFields, QueryResult } from './wire/response-parser.ts'

/** A database of one connection, or of several on a real server. */
export type Actor = DatabaseActor<Statement> | ServerActor<Statement>

/** A statement with what the engine keeps of it. */
export interface Statement extends Job {
  readonly instance: Instance
  readonly database: Actor
  readonly health: Health
  readonly nameId: number
  /** Row of the query. */
  readonly row: number
  readonly request: number
  /** Its answer is on the way. */
  isAnswered: boolean
  readonly resolve: (result: QueryResult) => void
  readonly reject: (error: DatabaseErrorFields) => void
}

/** What a word asks for. */
export interface Ask {
  readonly control: Control
  readonly sql: string
  readonly params: EncodedParams | null
  /** The parameters as given, for the trace. */
  readonly shown: unknown
  readonly transaction: Transaction | null
  readonly line: number
}
