/** The database session of one `pg` client. It sends statements and tracks their transaction. */

import type { ExtendedQuery } from '../../../../model/sdk/orrery.d.ts'
import type { ServiceInstance } from '../../../engine/instances/instance.ts'
import { warnAboutLimit } from '../../../engine/limit-warnings.ts'
import type { Simulation } from '../../../engine/simulation.ts'
import { locateLine } from '../../../engine/source-locations.ts'
import {
  canceledStatementError,
  type DriverOptions,
  describeStatementName,
} from '../../../postgres/driver-options.ts'
import type { StatementRequest } from '../../../postgres/pending-statement.ts'
import type { DatabaseDriverPort, SessionListener } from '../../../postgres/pg-module-backend.ts'
import type { DbSession, DbTransaction } from '../../../postgres/session-types.ts'
import { connectedDatabaseSetting } from '../../../postgres/sql/database-names.ts'
import { findNonDurableSqlProblem } from '../../../postgres/sql/non-durable-sql.ts'
import { transactionMisuseErrors } from '../../../postgres/sql/rejected-statements.ts'
import type { LoginSettings } from '../../../postgres/wire/cluster-interface.ts'
import {
  type AsynchronousMessage,
  createPgError,
  type DatabaseErrorFields,
  type DriverResult,
  type QueryResult,
} from '../../../postgres/wire/response-parser.ts'
import { resolveConnectionTarget } from './connection-target.ts'
import { planQuery, type QueryStep } from './plan-query.ts'
import type { PreparedValue } from './prepare-value.ts'
import type { StartupSettings } from './startup-settings.ts'

export interface DriverQuery {
  readonly text: string
  /** The name of a prepared statement. */
  readonly name?: string | undefined
  /** Whether the query uses the extended protocol even without parameters. */
  readonly isExtended?: boolean
  /** Only an outside client has it. */
  readonly extended?: ExtendedQuery
  readonly params: readonly PreparedValue[]
  /** The parameters for the trace. */
  readonly shown: unknown
  /** The encoded line of the learner's call. */
  readonly line: number
  readonly request: number
}

/** Receives one result for each statement that was tried. After an error, the last is invalid. */
export type DriverCallback = (error: DatabaseErrorFields | null, results: DriverResult[]) => void
type StepCallback = (error: DatabaseErrorFields | null, result: DriverResult) => void

/** Decides which requests of a session are crash points. */
export interface CrashPointSelector {
  /** Returns the names of the points that a request passes, such as `query` and `commit`. */
  select(control: StatementRequest['control'], sql: string, isInTransaction: boolean): string[]
  /** Returns what distinguishes the request that was last selected. The default is its SQL. */
  describe?(): string
  /** Returns true if it delays a request that passes these points. It then calls `retry` later. */
  hold?(points: readonly string[], retry: () => void): boolean
  /** Receives the command tag of each statement that succeeds. */
  onResult?(sql: string, tag: string): void
}

const everyRequest: CrashPointSelector = {
  select: (control) => [control === 'none' ? 'query' : control],
}

const abortedTransactionError = createPgError(
  '25P02',
  'current transaction is aborted, commands ignored until end of transaction block',
)
const multipleCommandsError = createPgError(
  '42601',
  'cannot insert multiple commands into a prepared statement',
)
const invalidMessageError = createPgError('08P01', 'invalid message format')

const noTransactionWarning = {
  severity: 'WARNING',
  code: '25P01',
  message: 'there is no transaction in progress',
}

const createTagResult = (tag: string): DriverResult => ({ tag, fields: [], rows: [] })
const createControlStep = (control: QueryStep['control']): QueryStep => ({
  control,
  sql: '',
  offset: 0,
  tag: '',
})

/** Whether the connection is unusable after this error. */
export const isConnectionError = ({ code, severity }: DatabaseErrorFields): boolean =>
  severity === 'FATAL' || code === '08001' || code === '08006'

/** Reports a difference from production at an encoded line. */
function warnAtLine(
  sim: Simulation,
  instance: ServiceInstance,
  line: number,
  message: string,
): void {
  sim.warnings.add(`pg ${instance.program} ${line} ${message}`, () => ({
    message,
    ...locateLine(instance.program, line),
    service: instance.service.name,
  }))
}

/** Runs one query at a time. No callback is called after {@link close}. */
export class DriverSession {
  /** The ID of the session's backend, once it has connected. */
  processId = 0
  readonly #sim: Simulation
  readonly #instance: ServiceInstance
  readonly #port: DatabaseDriverPort
  readonly #session: DbSession
  #transaction: DbTransaction | null = null
  #hasFailed = false
  #isClosed = false
  readonly #startup: StartupSettings
  readonly #crashPoints: CrashPointSelector
  /** The text of the current query, until the database has checked its syntax. */
  #uncheckedScript: string | undefined

  /** The instance's service must have a database. */
  constructor(
    sim: Simulation,
    instance: ServiceInstance,
    startup: StartupSettings,
    listener: SessionListener,
    crashPoints = everyRequest,
  ) {
    this.#crashPoints = crashPoints
    this.#startup = startup
    this.#sim = sim
    this.#instance = instance
    this.#port = sim.databases as unknown as DatabaseDriverPort
    this.#session = this.#port.openSession(instance, listener)
  }

  keepAsynchronousMessages(): void {
    this.#session.asynchronousMessages = []
  }

  /** Keeps the parts of each response that only an outside client needs. */
  keepWholeResponses(): void {
    this.keepAsynchronousMessages()
    this.#session.startedResults = []
  }

  /** Returns the result of the last statement since the previous call, even if it has failed. */
  takeLastResult(): DriverResult | undefined {
    return this.#session.startedResults?.splice(0).at(-1)
  }

  /** Returns the notices and the changed settings since the previous call. */
  takeAsynchronousMessages(): AsynchronousMessage[] {
    return this.#session.asynchronousMessages?.splice(0) ?? []
  }

  /** Whether a statement of an instance waits for one of this session's locks. */
  isBlocking(instance: ServiceInstance): boolean {
    return this.#port.isBlocking?.(this.#session, instance) ?? false
  }

  /** Fails the current statement, unless it is too late for that. */
  cancel(): void {
    this.#port.cancelStatement?.(this.#instance, this.#session)
  }

  /** Prepares, binds, describes, or closes a statement or a portal, without executing it. */
  describe(query: DriverQuery, done: DriverCallback): void {
    const respond: StepCallback = (error, result) => {
      if (error !== null) this.#recordOutcome(error)
      done(error, [result])
    }
    const { text: describe, extended } = query
    this.#send('none', describeStatementName, query, respond, { describe, extended })
  }

  /** The status that PostgreSQL reports: idle, in a transaction, or in a failed transaction. */
  get status(): 'I' | 'T' | 'E' {
    if (this.#transaction === null) return 'I'
    return this.#hasFailed ? 'E' : 'T'
  }

  /** If the client cannot connect, this returns the error and never calls `done`. */
  connect(query: DriverQuery, done: (error: DatabaseErrorFields | null) => void): Error | null {
    const [sim, instance, { read, error }] = [this.#sim, this.#instance, this.#startup]
    const target = resolveConnectionTarget(
      read,
      instance,
      this.#port.listReplicas?.(instance) ?? [],
    )
    const refusals = error?.code === '0A000' ? [`${error.message}.`] : []
    for (const message of [...target.warnings, ...refusals])
      warnAboutLimit({ sim, instance, line: query.line }, message)
    if (target.error) return target.error
    this.#session.replica = target.replica
    const database = read('database')
    const loginSettings: LoginSettings = database
      ? [...this.#startup.loginSettings, [connectedDatabaseSetting, String(database)]]
      : this.#startup.loginSettings
    this.#send('connect', '', query, (failure) => done(failure ?? error), { loginSettings })
    return null
  }

  /** Closes the connection, which rolls back an open transaction. */
  close(onClosed?: () => void): void {
    this.#isClosed = true
    if (this.#instance.alive) this.#port.closeSession(this.#instance, this.#session, onClosed)
  }

  /** Executes a query. The callback is synchronous if the query needs no round trip. */
  execute(query: DriverQuery, done: DriverCallback): void {
    const { text, params, line } = query
    const { steps, unsupported, isMalformed } = planQuery(text)
    const refusal = unsupported ?? (this.#instance.meter && findNonDurableSqlProblem(text))
    const [first] = steps
    // Code that catches the error would otherwise continue without a sign of the difference.
    if (unsupported !== null) warnAtLine(this.#sim, this.#instance, line, `${unsupported}.`)
    this.#uncheckedScript = steps.length > 1 || isMalformed ? text : undefined
    if (refusal !== null) done(createPgError('0A000', refusal), [])
    else if (text.includes('\0')) {
      this.#uncheckedScript = undefined
      this.reject(invalidMessageError, query, done)
    } else if (isMalformed) this.reject(createPgError('42601', 'syntax error'), query, done)
    else if (steps.length > 1 && (params.length > 0 || query.isExtended)) {
      if (this.#transaction === null) done({ ...multipleCommandsError, stage: 'parse' }, [])
      else this.reject(multipleCommandsError, query, done)
    } else if (steps.length > 1) this.#executeScript(steps, query, done)
    else if (first?.control !== 'none' && params.length > 0) {
      const message = `bind message supplies ${params.length} parameters, but prepared statement "${query.name ?? ''}" requires 0`
      this.reject(createPgError('08P01', message), query, done)
    } else if (first === undefined) done(null, [createTagResult('')])
    else this.#executeStep(first, query, (error, result) => done(error, [result]))
  }

  /** Lets the database report an error, so that the error also fails an open transaction. */
  reject(rejection: DatabaseErrorFields, query: DriverQuery, done: DriverCallback): void {
    const fail: StepCallback = (error) => {
      this.#recordOutcome(error)
      done(error, [])
    }
    this.#send('none', query.text, query, fail, { rejection })
  }

  /** After an error, only ROLLBACK TO SAVEPOINT can succeed, and it repairs the transaction. */
  #recordOutcome(error: DatabaseErrorFields | null): void {
    this.#hasFailed = error !== null
    if (error !== null && this.#transaction?.state === 'over') this.#transaction = null
  }

  /**
   * As in PostgreSQL, the statements of a script that are outside a transaction block form an
   * implicit transaction. It commits at the end, and it rolls back at the first error.
   */
  #executeScript(steps: readonly QueryStep[], query: DriverQuery, done: DriverCallback): void {
    const results: DriverResult[] = []
    let isImplicit = false
    const fail = (error: DatabaseErrorFields): void => {
      if (!isImplicit || this.#transaction === null || isConnectionError(error))
        done(error, results)
      else
        this.#executeStep(createControlStep('rollback'), query, (next) =>
          done(next ?? error, results),
        )
    }
    const proceed = (error: DatabaseErrorFields | null): void => {
      const step = steps[results.length]
      if (error !== null) fail(error)
      else if (step === undefined && !isImplicit) done(null, results)
      else if (step === undefined) {
        isImplicit = false
        this.#executeStep(createControlStep('commit'), query, proceed)
      } else if (step.savepointCommand !== undefined && isImplicit) {
        results.push(createTagResult(''))
        fail(
          createPgError('25P01', `${step.savepointCommand} can only be used in transaction blocks`),
        )
      } else if (step.control === 'none' && this.#transaction === null) {
        isImplicit = true
        this.#executeStep(createControlStep('begin'), query, proceed)
      } else {
        if (step.control !== 'none') isImplicit = false
        this.#executeStep(step, query, (stepError, result) => {
          results.push(result)
          proceed(stepError)
        })
      }
    }
    proceed(null)
  }

  #executeStep(step: QueryStep, query: DriverQuery, done: StepCallback): void {
    if (step.control === 'none') this.#executeStatement(step, query, done)
    else if (step.control === 'begin') this.#begin(step, query, done)
    else this.#end(step, query, done)
  }

  #executeStatement({ sql, offset }: QueryStep, query: DriverQuery, done: StepCallback): void {
    const respond: StepCallback = (error, result) => {
      this.#recordOutcome(error)
      if (error === null) this.#crashPoints.onResult?.(sql, result.tag)
      // A statement that was canceled after its execution has not failed its transaction yet.
      if (error === canceledStatementError && this.#transaction !== null)
        this.reject(error, query, (failure) => done(failure, result))
      else if (error?.position === undefined || error.stage === 'screening') done(error, result)
      else done({ ...error, position: error.position + offset }, result)
    }
    const { name, extended } = query
    this.#send('none', sql, query, respond, { name, extended })
  }

  #begin(step: QueryStep, query: DriverQuery, done: StepCallback): void {
    const result = createTagResult(step.tag)
    if (this.#transaction === null) {
      this.#sim.request = query.request
      this.#transaction = this.#port.begin(this.#instance, query.line, this.#session)
      this.#hasFailed = false
      this.#send('begin', step.sql, query, (error) => {
        if (error !== null) this.#transaction = null
        done(error, result)
      })
    } else if (this.#hasFailed && this.#uncheckedScript !== undefined) {
      this.reject(abortedTransactionError, query, (error) => done(error, result))
    } else if (this.#hasFailed) done(abortedTransactionError, result)
    else if (step.sql === '') done(null, result)
    else {
      // Inside a transaction, BEGIN only applies its modes.
      const setModes = { ...step, sql: `set transaction ${step.sql}` }
      const { extended, ...simpleQuery } = query
      this.#executeStatement(setModes, simpleQuery, (error) => done(error, result))
    }
  }

  #end({ control, tag }: QueryStep, query: DriverQuery, done: StepCallback): void {
    if (this.#transaction === null) {
      this.#session.asynchronousMessages?.push({ notice: noTransactionWarning })
      done(null, createTagResult(tag))
      return
    }
    this.#send(control, '', query, (error) => {
      if (error?.stage === 'screening') this.#recordOutcome(error)
      else this.#transaction = null
      // PostgreSQL responds to the COMMIT of a failed transaction with ROLLBACK and no error.
      if (error?.code === transactionMisuseErrors.rolledBack.code) {
        done(null, createTagResult('ROLLBACK'))
      } else done(error, createTagResult(tag))
    })
  }

  #send(
    control: StatementRequest['control'],
    sql: string,
    query: DriverQuery,
    done: StepCallback,
    options: DriverOptions = {},
  ): void {
    const sim = this.#sim
    const instance = this.#instance
    if (!instance.alive) return
    const { line } = query
    const isStatement = control === 'none'
    sim.request = query.request
    let crashSide = 0
    if (control !== 'connect' && options.describe === undefined) {
      const points = this.#crashPoints.select(control, sql, this.#transaction !== null)
      const retry = (): void => {
        if (!this.#isClosed) this.#send(control, sql, query, done, options)
      }
      if (this.#crashPoints.hold?.(points, retry)) return
      for (const name of points) {
        const detail = this.#crashPoints.describe?.() ?? (isStatement ? sql : '')
        crashSide = sim.crashPoints.countCall(instance, name, detail, line) || crashSide
        if (crashSide === 1) return
      }
    }
    const modes = sql === '' ? undefined : [sql]
    const driverOptions = { ...options, script: this.#uncheckedScript }
    const hasOptions = Object.values(driverOptions).some(Boolean)
    this.#uncheckedScript = undefined
    const request: StatementRequest = {
      control,
      sql,
      params: isStatement ? query.params : null,
      tracedParams: isStatement ? query.shown : modes,
      transaction: this.#transaction,
      line,
      session: this.#session,
      driverOptions: hasOptions ? driverOptions : undefined,
    }
    const respond = (error: DatabaseErrorFields | null, result = createTagResult('')): void => {
      if (!this.#isClosed && instance.alive) done(error, result)
    }
    const resolve = ({ driver, processId = this.processId }: QueryResult): void => {
      this.processId = processId
      respond(null, driver)
    }
    this.#port.sendStatement(instance, request, resolve, respond)
    if (crashSide === 2) sim.crashPoints.crashAfterCall(instance)
  }
}
