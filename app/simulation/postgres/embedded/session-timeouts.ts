/** The timeout settings of the sessions that share the embedded database's one connection. */

import type { DatabaseJob, DbSession } from '../session-types.ts'
import {
  ConnectionTimeouts,
  type PgTimeoutName,
  type PgTimeoutValues,
  parseShowTimeoutUs,
  ReferencedTimeoutSettings,
} from '../timeouts.ts'
import { PgTransactionStatus } from '../wire/response-parser.ts'
import { classifyStatement } from './classify-statement.ts'
import type { EmbeddedConnection } from './connection.ts'

const dataCommands = new Set(['select', 'insert', 'update', 'delete', 'with'])
const settingAccess = /set_config|pg_settings/i
/** After such a definition, any statement may change a setting, as through a trigger or a view. */
const storedCode = /function|procedure|set_config|pg_settings/i

/** Whether a job only reads or writes rows, or begins or ends a transaction. */
const isDataJob = ({ control, sql }: DatabaseJob): boolean =>
  control === 'none' ? dataCommands.has(classifyStatement(sql).command) : control !== 'migrate'

export class SessionTimeouts {
  readonly #connection: EmbeddedConnection
  readonly #used = new ReferencedTimeoutSettings()
  readonly #bySession = new Map<DbSession, ConnectionTimeouts>()
  /** The values that were read outside a transaction, until a job may have changed them. */
  readonly #known = new Map<DbSession, PgTimeoutValues>()
  #hasStoredCode = false

  constructor(connection: EmbeddedConnection) {
    this.#connection = connection
  }

  /** False until some SQL names a timeout. Until then, no statement pays for reading them. */
  get isInUse(): boolean {
    return this.#used.names.size > 0
  }

  /** Starts a run on a database that these migrations have prepared. */
  reset(migrations: Iterable<string>): void {
    this.#bySession.clear()
    this.#used.names.clear()
    this.#known.clear()
    this.#hasStoredCode = false
    for (const sql of migrations) {
      this.#used.addFromText(sql)
      this.#hasStoredCode ||= storedCode.test(sql)
    }
  }

  get(session: DbSession): ConnectionTimeouts | undefined {
    return this.#bySession.get(session)
  }

  /** Returns the timeouts that apply to a job that is about to run. */
  before(job: DatabaseJob, nowUs: number): ConnectionTimeouts | undefined {
    this.#used.addFromJob(job)
    const isData = isDataJob(job)
    this.#hasStoredCode ||= !isData && storedCode.test(job.sql)
    if (!this.isInUse) return undefined
    // The first session of a service inherits the settings that its migrations made.
    if (!this.#bySession.has(job.session)) this.read(job.session, nowUs)
    const { setupSql, restoreSql } = job.driverOptions ?? {}
    if (!isData || this.#hasStoredCode || setupSql || restoreSql || settingAccess.test(job.sql))
      this.#known.delete(job.session)
    return this.#bySession.get(job.session)
  }

  /** Brings the session's values and its transaction's deadline up to date. */
  read(session: DbSession, nowUs: number): void {
    const connection = this.#connection
    const timeouts = this.#bySession.get(session) ?? new ConnectionTimeouts()
    this.#bySession.set(session, timeouts)
    const known = this.#known.get(session)
    const values = known?.size === this.#used.names.size ? known : this.#show(session)
    const hasFailed = connection.response.status === PgTransactionStatus.failed
    timeouts.update(hasFailed ? null : values, !connection.isIdle, nowUs)
  }

  /** Unlike a query, `SHOW` takes no snapshot. */
  #show(session: DbSession): PgTimeoutValues {
    const connection = this.#connection
    const values = new Map<PgTimeoutName, number>()
    for (const name of this.#used.names) {
      values.set(name, parseShowTimeoutUs(connection.queryInSession(session, `show ${name}`)))
    }
    // The end of a transaction can undo a change.
    if (connection.isIdle && connection.fatal === null) this.#known.set(session, values)
    return values
  }

  forget(session: DbSession): void {
    this.#known.delete(session)
    this.#bySession.delete(session)
  }
}
