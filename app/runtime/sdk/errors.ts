/** Errors a service can catch. They are made in the services' own realm. */
import type { CallFailure } from '../../engine/rpc/call-types.ts'

function toFields<Fields extends object>(given: Fields | string | undefined): Fields {
  if (typeof given === 'object' && given !== null) return given
  return { message: given === undefined ? '' : String(given) } as Fields
}

/** Why a call did not answer: see `orrery.d.ts`. */
export class CallError extends Error {
  readonly code: CallFailure['code']
  override readonly cause: CallFailure['cause']

  /** Service code may pass a message, as it would to `Error`. */
  constructor(given?: CallFailure | string) {
    const failure = toFields<CallFailure>(given)
    super(failure.message)
    this.name = 'CallError'
    this.code = failure.code
    this.cause = failure.cause
  }
}

/** Gives a message up: see `orrery.d.ts`. */
export class Nack extends Error {
  constructor(why?: string) {
    super(why ?? 'refused')
    this.name = 'Nack'
  }
}

/** Fields of an error as Postgres sends it. */
export interface DatabaseErrorFields {
  readonly code: string
  readonly message: string
  readonly detail?: string
  readonly hint?: string
  readonly constraint?: string
  readonly table?: string
  readonly column?: string
}

/** A statement Postgres refused: see `orrery.d.ts`. */
export class DatabaseError extends Error {
  readonly code: string
  readonly detail: string | undefined
  readonly hint: string | undefined
  readonly constraint: string | undefined
  readonly table: string | undefined
  readonly column: string | undefined

  /** Service code may pass a message, as it would to `Error`. */
  constructor(given?: DatabaseErrorFields | string) {
    const fields = toFields<DatabaseErrorFields>(given)
    super(fields.message)
    this.name = 'DatabaseError'
    this.code = fields.code
    this.detail = fields.detail
    this.hint = fields.hint
    this.constraint = fields.constraint
    this.table = fields.table
    this.column = fields.column
  }
}
