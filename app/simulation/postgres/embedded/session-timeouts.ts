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
import type { EmbeddedConnection } from './connection.ts'

export class SessionTimeouts {
  readonly #connection: EmbeddedConnection
  readonly #used = new ReferencedTimeoutSettings()
  readonly #bySession = new Map<DbSession, ConnectionTimeouts>()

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
    for (const sql of migrations) this.#used.addFromText(sql)
  }

  get(session: DbSession): ConnectionTimeouts | undefined {
    return this.#bySession.get(session)
  }

  /** Returns the timeouts that apply to a job that is about to run. */
  before(job: DatabaseJob, nowUs: number): ConnectionTimeouts | undefined {
    this.#used.addFromJob(job)
    if (!this.isInUse) return undefined
    // The first session of a service inherits the settings that its migrations made.
    if (!this.#bySession.has(job.session)) this.read(job.session, nowUs)
    return this.#bySession.get(job.session)
  }

  /** Reads the session's current values. */
  read(session: DbSession, nowUs: number): void {
    const connection = this.#connection
    const timeouts = this.#bySession.get(session) ?? new ConnectionTimeouts()
    this.#bySession.set(session, timeouts)
    const hasFailed = connection.response.status === PgTransactionStatus.failed
    timeouts.update(hasFailed ? null : this.#readValues(session), !connection.isIdle, nowUs)
  }

  #readValues(session: DbSession): PgTimeoutValues {
    const connection = this.#connection
    connection.resumeSession(session)
    const read = connection.getSettingReader()
    const values = new Map<PgTimeoutName, number>()
    for (const name of this.#used.names) {
      // Unlike a query, `SHOW` takes no snapshot.
      const show = () => parseShowTimeoutUs(connection.queryInSession(session, `show ${name}`))
      values.set(name, read === null ? show() : 1_000 * Number(read(name)))
    }
    return values
  }

  forget(session: DbSession): void {
    this.#bySession.delete(session)
  }
}
