/**
 * Sends the requests of one PostgreSQL client to the run. The run ends each request with a Sync, so
 * a pipeline uses a transaction block instead of an implicit transaction.
 *
 * For example, `Parse, Bind, Execute, Bind, Execute, Sync` reaches the run as `begin`, two
 * statements with their parameters, and `commit`.
 */
import { planQuery } from '../../app/simulation/platform/modules/pg/plan-query.ts'
import {
  createPgError,
  type DatabaseErrorFields,
} from '../../app/simulation/postgres/wire/response-parser.ts'
import type { SqlResponse } from '../../app/simulation/session/live/sql-connection.ts'
import type { WriteData } from './input-gate.ts'

export type SqlRequest = Parameters<WriteData>[0]

export class RequestError extends Error {
  readonly fields: DatabaseErrorFields

  constructor(fields: DatabaseErrorFields) {
    super(fields.message)
    this.fields = fields
  }
}

/** If one of these starts a pipeline, it commits immediately or needs a transaction block. */
const standalonePattern =
  /^(?:vacuum|discard\s+all|(?:create|drop|reindex)\b.*\bconcurrently|lock|declare|savepoint)\b/is
const invalidTerminationCode = '2D000'
/** Whether a statement failed only because it cannot run inside a transaction block. */
const needsAutocommit = (error: DatabaseErrorFields | null): boolean =>
  error?.code === '25001' || error?.code === invalidTerminationCode
const afterProcedureError = createPgError(
  '0A000',
  'A live run does not support a statement after a procedure that commits in the same pipeline. The procedure has committed all of its work. Send Sync after it',
)

export class PostgresPipeline {
  /** The transaction status of the latest response. */
  status = 'I'
  readonly #send: (request: SqlRequest) => Promise<SqlResponse>
  /**
   * `empty` and `used` describe a block that ends at the next Sync. `committed` means that a
   * procedure has ended its transactions itself.
   */
  #state: 'none' | 'empty' | 'used' | 'committed' = 'none'

  constructor(send: (request: SqlRequest) => Promise<SqlResponse>) {
    this.#send = send
  }

  async ask(request: SqlRequest): Promise<SqlResponse> {
    const response = await this.#send(request)
    this.status = response.status
    return response
  }

  /** Like any other error, it fails the open transaction. */
  async fail(code: string, message: string): Promise<never> {
    if (this.status === 'T') await this.ask({ sql: 'error', rejection: { code, message } })
    throw new RequestError(createPgError(code, message))
  }

  /** Makes a portal and its work last until the next Sync. */
  async keepOpen(sql: string): Promise<void> {
    if (this.status !== 'I' || this.#state === 'committed') return
    if (standalonePattern.test(planQuery(sql).steps[0]!.sql)) return
    await this.#control('begin')
    this.#state = 'empty'
  }

  /** Call this before a statement with which the client begins or ends a transaction. */
  release(): void {
    this.#state = 'none'
  }

  /** Whether a statement would fail because of its place in the pipeline. */
  rejects(sql: string): boolean {
    return this.#findRejection(sql) !== undefined
  }

  #findRejection(sql: string): DatabaseErrorFields | undefined {
    if (this.#state === 'committed') return afterProcedureError
    const command = planQuery(sql).steps[0]?.savepointCommand
    if (this.#state === 'none' || command === undefined) return undefined
    return createPgError('25P01', `${command} can only be used in transaction blocks`)
  }

  /** `retry` replaces the request if its statement can run only outside a transaction block. */
  async execute(request: SqlRequest, retry: SqlRequest | undefined): Promise<SqlResponse> {
    const state = this.#state
    const rejection = this.#findRejection(request.sql!)
    if (rejection !== undefined) await this.fail(rejection.code, rejection.message)
    const response = await this.ask(request)
    if (state !== 'empty') return response
    this.#state = 'used'
    if (retry === undefined || !needsAutocommit(response.error)) return response
    await this.#control('rollback')
    this.#state = response.error!.code === invalidTerminationCode ? 'committed' : 'none'
    return this.ask(retry)
  }

  /** Handles a Sync. */
  async end(): Promise<void> {
    const isOpen = this.#state !== 'none' && this.status !== 'I'
    this.#state = 'none'
    if (isOpen) await this.#control(this.status === 'E' ? 'rollback' : 'commit')
  }

  async #control(sql: string): Promise<void> {
    const { error } = await this.ask({ sql })
    if (error !== null) throw new RequestError(error)
  }
}
