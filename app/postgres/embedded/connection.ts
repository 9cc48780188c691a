/**
 * One connection, used in the name of several sessions: statements are executed at once, in real
 * time; when they happen in virtual time is the actor's affair.
 */

import type { Session } from '../job.ts'
import { installHistorySql, planWithoutOwnTriggers } from '../sql/bootstrap-sql.ts'
import {
  discardRefusal,
  mustSucceed,
  refusalBefore,
  refusalOfScript,
} from '../sql/rejected-statements.ts'
import { admitSql } from '../sql/roles.ts'
import { type Possessions, possessionsOf } from '../sql/session-effects.ts'
import { statementWords } from '../sql/tokenizer.ts'
import type { DateClass, Times } from '../wire/decode-values.ts'
import type { EncodedParams } from '../wire/encode-params.ts'
import type { PostgresPort } from '../wire/port.ts'
import { type Answer, Status } from '../wire/response-parser.ts'
import { Line } from './channel.ts'
import { Sessions, type SessionsState } from './sessions.ts'
import { classifyStatement, type Statement } from './statement-info.ts'

/** How a connection is set up. */
export interface ConnectionOptions {
  readonly dates: DateClass
  /** Several services use the database, with a role and a schema each. */
  readonly isShared: boolean
  /** Have changed rows told. */
  readonly history: boolean
}

/** What {@link Connection.reset} goes back to. */
export interface ConnectionState {
  readonly sessions: SessionsState
}

/** The one connection to a database, and what is open there. */
export class Connection {
  readonly answer: Answer
  readonly port: PostgresPort
  readonly #line: Line
  readonly #options: ConnectionOptions
  readonly sessions: Sessions

  constructor(port: PostgresPort, options: ConnectionOptions) {
    this.port = port
    this.#line = new Line(port, options.dates)
    this.#options = options
    this.answer = this.#line.answer
    this.sessions = new Sessions({
      command: (sql) => this.#line.commandOrEnd(sql),
      ...options,
    })
  }

  /** How the backend ended; null while it lives. */
  get fatal(): string | null {
    return this.#line.fatal
  }

  /** True between statements that belong to no transaction. */
  get isIdle(): boolean {
    return this.answer.status === Status.idle
  }

  /**
   * Executes one statement for a session; {@link answer} holds what came of it. Answers the
   * statement, or null if it was refused before it could be executed. Beginning and ending a
   * transaction is the actor's: `isControl`.
   */
  execute(
    session: Session,
    sql: string,
    params: EncodedParams,
    isControl = false,
  ): Statement | null {
    const statement = this.#run(session, sql, params, isControl)
    if (statement !== null) this.#settle(statement)
    return statement
  }

  /** Executes several statements at once, as one transaction: tables and first rows. */
  executeScript(session: Session, sql: string): void {
    const statements = statementWords(sql)
    const refused = refusalOfScript(sql, statements)
    if (refused !== null) {
      this.answer.refuse(refused)
      return
    }
    this.#setUp(session)
    if (this.fatal !== null) return
    this.#line.wire.query(sql)
    this.#line.send()
    this.#note(possessionsOf(sql, statements))
    // A dump begins by emptying the path, which is not meant for whoever comes after it.
    this.sessions.upset()
    if (this.answer.error !== null || !this.isIdle) return
    this.#install()
  }

  /** Asks as the owner of the database, outside any transaction; answers the last one's rows. */
  ask(sql: string, times?: Times): unknown[] {
    this.becomeOwner()
    return this.#line.command(sql, times)
  }

  /** Rolls back any open transaction and sets aside the role and settings of the last session. */
  becomeOwner(): void {
    if (!this.isIdle) this.#line.command('rollback')
    this.sessions.enter(null)
  }

  /** Makes a service's role, once in a database's life. */
  admit(service: string): void {
    this.ask(admitSql(service, this.#options.isShared))
  }

  /**
   * Asks between the statements of a session; {@link answer} stays what it was. Answers no rows
   * where nothing can be asked: in a transaction that has failed, or of a database that has ended.
   */
  askAside(session: Session, sql: string): readonly unknown[] {
    let rows: readonly unknown[] = []
    if (this.fatal !== null || this.answer.status === Status.failed) return rows
    this.#aside(() => {
      this.#run(session, sql, [], false)
      rows = this.answer.rows
    })
    return rows
  }

  /** Continues as a new connection after the snapshot has been restored. */
  reset({ sessions }: ConnectionState): void {
    this.sessions.reset(sessions)
    this.#line.reset()
  }

  /** What to come back to by {@link reset}; the connection must be its owner's. */
  state(): ConnectionState {
    return { sessions: this.sessions.state() }
  }

  /** Returns null if the statement was not sent; {@link answer} then holds the error. */
  #run(session: Session, sql: string, params: EncodedParams, isControl: boolean): Statement | null {
    this.#setUp(session)
    if (this.fatal !== null) return null
    const statement = classifyStatement(sql)
    let refused = isControl ? null : refusalBefore(statement, this.isIdle)
    if (statement.discardsTables && this.sessions.othersHaveTables) refused ??= discardRefusal
    if (refused !== null) {
      this.answer.refuse(refused)
      return null
    }
    if (isControl) {
      this.#line.wire.query(sql)
      this.#line.send()
    } else this.#line.execute(sql, params)
    return statement
  }

  #settle({ kind, upsets, isPlan, leaves }: Statement): void {
    if (isPlan) this.answer.rows = planWithoutOwnTriggers(this.answer.rows)
    this.#note(leaves)
    if (upsets) this.sessions.upset()
    if (kind === 'schema' && this.answer.error === null) this.#install()
  }

  /** What failed has changed no settings; a lock it took is kept all the same. */
  #note(leaves: Possessions | null): void {
    const { error, session } = this.answer
    if (error === null) this.sessions.note(leaves)
    this.sessions.noteTold(session)
  }

  /** Gives new tables their triggers without disturbing what the statement answered. */
  #install(): void {
    this.#aside(() => {
      this.#line.wire.query(installHistorySql)
      this.#line.send()
    })
  }

  /** Does something of ours, which must succeed, and brings the present answer back. */
  #aside(act: () => void): void {
    const { rows, tag, told, session, sleptUs, error } = this.answer
    act()
    if (this.fatal !== null) return
    mustSucceed(this.answer.error)
    Object.assign(this.answer, { rows, tag, told, session, sleptUs, error })
  }

  /**
   * Has the connection be the session's, in messages of their own: within one with a statement, or
   * within a transaction, the change would be undone when that fails.
   */
  #setUp(session: Session): void {
    if (this.isIdle && this.fatal === null) this.sessions.enter(session)
  }
}
