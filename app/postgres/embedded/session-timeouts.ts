/** The timeout settings of the sessions that share the embedded database's one connection. */

import type { Job, Session } from '../job.ts'
import { shownTimeoutUs, type TimeoutName, Timeouts, UsedTimeouts } from '../timeouts.ts'
import { Status } from '../wire/response-parser.ts'
import type { Connection } from './connection.ts'

export class SessionTimeouts {
  readonly #connection: Connection
  readonly #used = new UsedTimeouts()
  readonly #bySession = new Map<Session, Timeouts>()

  constructor(connection: Connection) {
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

  get(session: Session): Timeouts | undefined {
    return this.#bySession.get(session)
  }

  /** Returns the timeouts that apply to a job that is about to run. */
  before(job: Job, nowUs: number): Timeouts | undefined {
    this.#used.addFromJob(job)
    if (!this.isInUse) return undefined
    // The first session of a service inherits the settings that its migrations made.
    if (!this.#bySession.has(job.session)) this.read(job.session, nowUs)
    return this.#bySession.get(job.session)
  }

  /** Reads the session's current values. Unlike a query, `SHOW` takes no snapshot. */
  read(session: Session, nowUs: number): void {
    const connection = this.#connection
    const timeouts = this.#bySession.get(session) ?? new Timeouts()
    this.#bySession.set(session, timeouts)
    const values = new Map<TimeoutName, number>()
    for (const name of this.#used.names) {
      values.set(name, shownTimeoutUs(connection.askAside(session, `show ${name}`)))
    }
    const hasFailed = connection.answer.status === Status.failed
    timeouts.update(hasFailed ? null : values, !connection.isIdle, nowUs)
  }

  forget(session: Session): void {
    this.#bySession.delete(session)
  }
}
