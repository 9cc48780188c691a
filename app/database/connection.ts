/**
 * One connection, used in the name of several sessions: statements are executed at once, in real
 * time; when they happen in virtual time is the actor's affair.
 */
import { type Answer, Status } from './answer.ts'
import type { DateClass, Times } from './cells.ts'
import { installHistorySql, planWithoutOwnTriggers } from './installed.ts'
import type { Session } from './job.ts'
import { Line } from './line.ts'
import type { PostgresPort } from './port.ts'
import { type Possessions, possessionsOf } from './possessions.ts'
import {
  discardRefusal,
  isRefused,
  isStale,
  mustSucceed,
  refusalBefore,
  refusalOfScript,
  wrongCount,
} from './refusals.ts'
import { admitSql } from './roles.ts'
import { Sessions, type SessionsState } from './sessions.ts'
import { statementWords } from './sql.ts'
import { type Statement, Statements } from './statements.ts'
import type { EncodedParams } from './values.ts'

/** How a connection is set up. */
export interface ConnectionOptions {
  readonly dates: DateClass
  /** Several services use the database, with a role and a schema each. */
  readonly isShared: boolean
  /** Have changed rows told. */
  readonly history: boolean
}

/** Stands for the owner of the database among the services that have statements. */
const owner = ''

/** What {@link Connection.reset} goes back to. */
export interface ConnectionState {
  readonly statements: Statements
  readonly sessions: SessionsState
}

/** The one connection to a database, and what is open there. */
export class Connection {
  readonly answer: Answer
  readonly port: PostgresPort
  readonly #line: Line
  readonly #options: ConnectionOptions
  readonly sessions: Sessions
  #statements = new Statements()
  /** Tables changed in the open transaction: statements parsed in it may not outlive it. */
  #tablesChanged = false

  constructor(port: PostgresPort, options: ConnectionOptions) {
    this.port = port
    this.#line = new Line(port, options.dates)
    this.#options = options
    this.answer = this.#line.answer
    this.sessions = new Sessions({
      command: (sql) => this.#line.commandOrEnd(sql),
      renamed: () => this.#statements.clear(),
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
    const wasIdle = this.isIdle
    let statement = this.#prepared(session, sql, isControl)
    if (statement === null) return null
    this.#run(statement, params)
    const { error } = this.answer
    if (error !== null && wasIdle && isStale(error)) {
      // Tables changed behind our back, in a function; nothing was executed yet.
      this.#statements.clear()
      statement = this.#prepared(session, sql, isControl)
      if (statement === null) return null
      this.#run(statement, params)
    }
    this.#settle(statement)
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
    this.#statements.clear()
    this.#install()
  }

  /** Asks as the owner of the database, outside any transaction; answers the last one's rows. */
  ask(sql: string, times?: Times): unknown[] {
    this.#asOwner()
    return this.#line.command(sql, times)
  }

  /** The same for what is asked after every run: {@link reset} brings it back parsed. */
  askAgain(sql: string, times?: Times): unknown[] {
    this.#asOwner()
    const statement = this.#statements.find(owner, sql) ?? this.#parsed(owner, sql)
    if (statement !== null) this.#run(statement, [], times)
    // A service may have had the connection forget it.
    return this.answer.error === null ? this.answer.rows : this.#line.command(sql, times)
  }

  #asOwner(): void {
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
      const statement = this.#prepared(session, sql, false)
      if (statement !== null) this.#run(statement, [])
      rows = this.answer.rows
    })
    return rows
  }

  /** Goes on as a new connection with these statements prepared: after a snapshot's restore. */
  reset({ statements, sessions }: ConnectionState): void {
    this.#statements = statements.copy()
    this.sessions.reset(sessions)
    this.#line.reset()
    this.#tablesChanged = false
  }

  /** What to come back to by {@link reset}; the connection must be its owner's. */
  state(): ConnectionState {
    return { statements: this.#statements.copy(), sessions: this.sessions.state() }
  }

  /** The statement, parsed if need be; null if it was refused, with the error in {@link answer}. */
  #prepared(session: Session, sql: string, isControl: boolean): Statement | null {
    this.#setUp(session)
    if (this.fatal !== null) return null
    const { service } = session
    const known = this.#statements.find(service, sql)
    if (known !== undefined && (isControl || !isRefused(known.kind))) return known
    return this.#parsed(service, sql, isControl)
  }

  #parsed(service: string, sql: string, isControl = false): Statement | null {
    const statement = this.#statements.create(sql)
    const refused = isControl ? null : refusalBefore(statement, this.isIdle)
    if (refused !== null) {
      this.answer.refuse(refused)
      return null
    }
    this.#line.wire.parse(statement.name, sql)
    this.#line.wire.describe(statement.name)
    this.#line.wire.sync()
    this.#line.send(statement)
    if (this.answer.error !== null) return null
    this.#statements.keep(service, statement)
    return statement
  }

  #run(statement: Statement, params: EncodedParams, times?: Times): void {
    const { types, discardsTables } = statement
    if (discardsTables && this.sessions.othersHaveTables) {
      this.answer.refuse(discardRefusal)
      return
    }
    if (types.length !== params.length) {
      this.answer.refuse(wrongCount(types.length, params.length))
      return
    }
    this.#line.execute(statement, params, times)
  }

  #settle({ kind, upsets, isPlan, leaves }: Statement): void {
    if (isPlan) this.answer.rows = planWithoutOwnTriggers(this.answer.rows)
    this.#note(leaves)
    if (upsets) this.sessions.upset()
    if (kind === 'schema' || kind === 'rollbackTo' || upsets) {
      this.#statements.clear()
      this.#tablesChanged ||= !this.isIdle
    }
    if (this.isIdle && this.#tablesChanged) {
      this.#tablesChanged = false
      this.#statements.clear()
    }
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
    for (const name of this.#statements.takeStale()) this.#line.wire.close(name)
    if (this.isIdle && this.fatal === null) this.sessions.enter(session)
  }
}
