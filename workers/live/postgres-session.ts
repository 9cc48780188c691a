/**
 * Answers the requests of one PostgreSQL client, in the simple and the extended query protocol.
 * Prepared statements and portals are in the client's backend. Their text also stays here, because
 * the run receives each statement with its text, so that consent and the trace treat it like any
 * other. Consecutive messages about one portal share a round trip.
 */

import type { ExtendedQuery } from '../../app/model/sdk/orrery.d.ts'
import { escapeIdentifier } from '../../app/simulation/platform/modules/pg/escape.ts'
import { planQuery } from '../../app/simulation/platform/modules/pg/plan-query.ts'
import type { DriverResult } from '../../app/simulation/postgres/wire/response-parser.ts'
import type { SqlResponse } from '../../app/simulation/session/live/sql-connection.ts'
import {
  encodeAsynchronousMessage,
  encodeCompletion,
  encodeDescription,
  encodeError,
  encodeInteger,
  encodeMessage,
  encodeReady,
  encodeRows,
} from './postgres-messages.ts'
import { PostgresPipeline, RequestError, type SqlRequest } from './postgres-pipeline.ts'
import type { BoundParams, PostgresRequest } from './postgres-requests.ts'

type Request<Kind extends PostgresRequest['kind']> = PostgresRequest & { readonly kind: Kind }

export interface PostgresSessionPorts {
  /** Returns a request that has not been taken, and waits for the client to send it. */
  peek(index: number): Promise<PostgresRequest>
  /** Removes the next request. */
  take(): void
  ask(request: SqlRequest): Promise<SqlResponse>
  write(bytes: Buffer): void
}

interface Statement {
  readonly name: string
  readonly sql: string
  types: number[]
  /** What the database returned when it first parsed the statement. */
  description?: DriverResult
}

interface Portal {
  readonly name: string
  readonly statement: Statement
  readonly params: BoundParams
  readonly resultFormats: number[]
  /** A portal is `unbound` if the backend lacks it, as it does outside a transaction. */
  state: 'unbound' | 'bound' | 'started'
}

const emptyResult: DriverResult = { tag: '', fields: [], rows: [] }
const deallocatePattern = /^deallocate\s+(?:prepare\s+)?(?:"((?:[^"]|"")+)"|([^\s;]+))/i

/** Whether the backend executes the query. The run itself begins and ends transactions. */
function isStatement(sql: string): boolean {
  const { steps, isMalformed = false } = planQuery(sql)
  return isMalformed || steps.length > 1 || steps[0]?.control === 'none'
}

const isSingleStatement = (sql: string): boolean =>
  isStatement(sql) && planQuery(sql).steps.length === 1

/** An unnamed statement is parsed again, and must then have the same columns. */
function identify({ name, description }: Statement): Partial<ExtendedQuery> {
  if (name !== '') return { statement: name }
  return description ? { columnTypes: description.fields.map(({ dataTypeID }) => dataTypeID) } : {}
}

function createBindRequest(portal: Portal, fields: Partial<ExtendedQuery>): SqlRequest {
  const { name, statement, params, resultFormats } = portal
  const { sql, types } = statement
  const extended = {
    ...identify(statement),
    ...(name !== '' && { portal: name }),
    types,
    params,
    ...((resultFormats.includes(1) || resultFormats.length > 1) && { resultFormats }),
  }
  return { sql, extended: { ...extended, ...fields } }
}

export class PostgresSession {
  readonly #ports: PostgresSessionPorts
  readonly #pipeline: PostgresPipeline
  readonly #statements = new Map<string, Statement>()
  readonly #portals = new Map<string, Portal>()
  #isSkippingToSync = false

  constructor(ports: PostgresSessionPorts) {
    this.#ports = ports
    this.#pipeline = new PostgresPipeline(ports.ask)
  }

  async handle(request: PostgresRequest): Promise<void> {
    const { kind } = request
    if (this.#isSkippingToSync && kind !== 'sync') return
    const hasFailed = !(await this.#attempt(() => this.#dispatch(request)))
    const isLast = kind === 'sync' || kind === 'query' || kind === 'functionCall'
    this.#isSkippingToSync = hasFailed && !isLast
    if (!isLast) return
    await this.#attempt(() => this.#pipeline.end())
    if (this.#pipeline.status === 'I') this.#portals.clear()
    this.#ports.write(encodeReady(this.#pipeline.status))
  }

  /** Returns false if the client has received an error. */
  async #attempt(operation: () => Promise<void>): Promise<boolean> {
    try {
      await operation()
      return true
    } catch (error) {
      if (!(error instanceof RequestError)) throw error
      this.#ports.write(encodeError(error.fields))
      return false
    }
  }

  async #dispatch(request: PostgresRequest): Promise<void> {
    switch (request.kind) {
      case 'query':
        return this.#query(request.sql)
      case 'parse':
        return this.#parse(request)
      case 'bind':
        return this.#bind(request, false)
      case 'describe':
        if (request.target === 'statement') return this.#describeStatement(request.name)
        return this.#describePortal(request.name)
      case 'execute':
        return this.#finishExecution(await this.#execute(request))
      case 'close':
        return this.#close(request)
      case 'functionCall':
        return this.#pipeline.fail(
          '0A000',
          'A live run does not support fast-path function calls, which large objects use. Use a bytea column instead',
        )
      case 'invalid':
        return this.#pipeline.fail(request.code, request.message)
    }
  }

  #writeNotices({ asynchronousMessages }: SqlResponse): void {
    for (const message of asynchronousMessages)
      this.#ports.write(encodeAsynchronousMessage(message))
  }

  /** Returns the result of a request that executes nothing. */
  #readDescription(response: SqlResponse): DriverResult {
    this.#writeNotices(response)
    if (response.error !== null) throw new RequestError(response.error)
    return response.results[0]!
  }

  async #ask(sql: string, extended: Partial<ExtendedQuery>): Promise<DriverResult> {
    const response = await this.#pipeline.ask({ sql, extended: { types: [], ...extended } })
    return this.#readDescription(response)
  }

  /** Forgets the statements and portals that a query has removed from the backend. */
  #forgetRemoved(sql: string, { results }: SqlResponse): void {
    const { steps } = planQuery(sql)
    for (const [index, { tag }] of results.entries()) {
      const step = steps[index]
      if (step?.control === 'commit' || step?.control === 'rollback') this.#portals.clear()
      else if (tag === 'DEALLOCATE ALL' || tag === 'DISCARD ALL') {
        for (const name of this.#statements.keys()) if (name !== '') this.#statements.delete(name)
      } else if (tag === 'DEALLOCATE') {
        const [, quotedName, bareName] = deallocatePattern.exec(step!.sql) ?? []
        const name = quotedName?.replaceAll('""', '"') ?? bareName?.toLowerCase()
        if (name !== undefined) this.#statements.delete(name)
      }
    }
  }

  async #query(sql: string): Promise<void> {
    const { write } = this.#ports
    this.#statements.delete('')
    this.#portals.delete('')
    if (planQuery(sql).steps.some(({ control }) => control !== 'none')) this.#pipeline.release()
    const response = await this.#pipeline.ask({ sql })
    const { results, partialResult, error } = response
    this.#forgetRemoved(sql, response)
    this.#writeNotices(response)
    for (const result of partialResult ? [...results, partialResult] : results) {
      if (result.progress?.returnsRows) write(encodeDescription(result))
      write(encodeRows(result))
      if (result !== partialResult) write(encodeCompletion(result))
    }
    if (error !== null) throw new RequestError(error)
  }

  async #parse({ name, sql, types }: Request<'parse'>): Promise<void> {
    const statement: Statement = { name, sql, types }
    if (name === '') {
      this.#statements.set('', statement)
      const next = await this.#ports.peek(0)
      if (next.kind === 'bind' && next.statement === '' && isSingleStatement(sql)) {
        this.#ports.take()
        return this.#bind(next, true)
      }
      this.#statements.delete('')
    }
    if (name !== '' || isStatement(sql)) {
      statement.description = await this.#ask(sql, { types, ...(name && { statement: name }) })
      statement.types = [...statement.description.parameterTypes!]
    }
    this.#statements.set(name, statement)
    this.#ports.write(encodeMessage('1'))
    const next = await this.#ports.peek(0)
    const describes = next.kind === 'describe' && next.target === 'statement' && next.name === name
    if (!describes || statement.description === undefined) return
    this.#ports.take()
    this.#writeTypes(statement.description)
  }

  /** The backend can also have a statement from SQL's PREPARE. */
  async #findStatement(name: string): Promise<Statement> {
    const statement = this.#statements.get(name)
    if (statement !== undefined) return statement
    if (name !== '') return { name, sql: `execute ${escapeIdentifier(name)}`, types: [] }
    return this.#pipeline.fail('26000', 'unnamed prepared statement does not exist')
  }

  /** If `isUnparsed` is set, the client has not received ParseComplete for the statement. */
  async #bind(request: Request<'bind'>, isUnparsed: boolean): Promise<void> {
    const { peek, take, write } = this.#ports
    const { portal: name, params, resultFormats } = request
    const statement = await this.#findStatement(request.statement)
    const portal: Portal = { name, statement, params, resultFormats, state: 'unbound' }
    if (!isStatement(statement.sql)) {
      this.#portals.set(name, portal)
      return write(encodeMessage('2'))
    }
    const describe = await peek(0)
    const describes =
      describe.kind === 'describe' && describe.target === 'portal' && describe.name === name
    if (describes) take()
    const execute = await peek(0)
    const executes =
      execute.kind === 'execute' &&
      execute.portal === name &&
      !this.#pipeline.rejects(statement.sql)
    if (executes) take()
    const response = await (executes ? this.#run(portal, execute.maxRows) : this.#bindOnly(portal))
    const result = response.results[0] ?? response.partialResult
    const { isParsed, isBound, returnsRows } = result?.progress ?? {}
    if (isUnparsed && isParsed) write(encodeMessage('1'))
    else if (isUnparsed) this.#statements.delete('')
    if (isBound) {
      this.#portals.set(name, portal)
      statement.description ??= { ...result!, rows: [] }
      write(encodeMessage('2'))
    }
    if (describes && returnsRows !== undefined) write(encodeDescription(result!, resultFormats))
    if (executes) this.#finishExecution(response)
    else this.#readDescription(response)
  }

  /** Whether only Close messages precede the next Sync. */
  async #isLastInPipeline(): Promise<boolean> {
    let index = 0
    while ((await this.#ports.peek(index)).kind === 'close') index++
    return (await this.#ports.peek(index)).kind === 'sync'
  }

  async #keepOpenUntilSync({ statement }: Portal): Promise<void> {
    if (this.#pipeline.status === 'I' && !(await this.#isLastInPipeline()))
      await this.#pipeline.keepOpen(statement.sql)
  }

  async #bindOnly(portal: Portal): Promise<SqlResponse> {
    await this.#keepOpenUntilSync(portal)
    const response = await this.#pipeline.ask(createBindRequest(portal, { action: 'bind' }))
    if (response.status !== 'I') portal.state = 'bound'
    return response
  }

  async #describeStatement(name: string): Promise<void> {
    const statement = await this.#findStatement(name)
    const { sql, types } = statement
    if (name !== '')
      this.#writeTypes(await this.#ask(sql, { action: 'describeStatement', statement: name }))
    else if (isStatement(sql))
      this.#writeTypes(await this.#ask(sql, { types, ...identify(statement) }))
    else this.#writeTypes({ ...emptyResult, parameterTypes: types })
  }

  #writeTypes(description: DriverResult): void {
    const types = description.parameterTypes!.map((type) => encodeInteger(type))
    this.#ports.write(encodeMessage('t', encodeInteger(types.length, 2), ...types))
    this.#ports.write(encodeDescription(description))
  }

  /** The backend can also have a portal from SQL's DECLARE. */
  async #describePortal(name: string): Promise<void> {
    const portal = this.#portals.get(name)
    const description =
      portal?.state === 'unbound'
        ? (portal.statement.description ?? emptyResult)
        : await this.#ask('', { action: 'describePortal', portal: name })
    this.#ports.write(encodeDescription(description, portal?.resultFormats))
  }

  async #execute({ portal: name, maxRows }: Request<'execute'>): Promise<SqlResponse> {
    const portal = this.#portals.get(name)
    if (portal !== undefined && portal.state !== 'started') return this.#run(portal, maxRows)
    const sql = `fetch ${maxRows > 0 ? maxRows : 'all'} from ${escapeIdentifier(name)}`
    const limit = maxRows > 0 && { maxRows }
    const extended: ExtendedQuery = { action: 'fetch', portal: name, types: [], ...limit }
    return this.#pipeline.execute({ sql, extended }, undefined)
  }

  /** Executes a portal for the first time. */
  async #run(portal: Portal, maxRows: number): Promise<SqlResponse> {
    const { statement, params, state } = portal
    const { sql, types } = statement
    const pipeline = this.#pipeline
    let response: SqlResponse
    if (isStatement(sql)) {
      const limit = maxRows > 0 ? { maxRows } : {}
      const execute = createBindRequest(portal, limit)
      const fetch = createBindRequest(portal, { ...limit, action: 'fetch', columnTypes: undefined })
      await this.#keepOpenUntilSync(portal)
      portal.state = 'started'
      response = await pipeline.execute(state === 'bound' ? fetch : execute, execute)
    } else {
      if (planQuery(sql).steps.length > 0) pipeline.release()
      response = await pipeline.ask({ sql, extended: { types, params } })
    }
    this.#forgetRemoved(sql, response)
    return response
  }

  #finishExecution(response: SqlResponse): void {
    const { error, results, partialResult } = response
    const result = results[0] ?? partialResult ?? emptyResult
    this.#writeNotices(response)
    this.#ports.write(encodeRows(result))
    // A deferred constraint fails at the Sync, after the statement has completed.
    if (error === null || (result.tag !== '' && error.origin !== undefined))
      this.#ports.write(encodeCompletion(result))
    if (error !== null) throw new RequestError(error)
  }

  async #close({ target, name }: Request<'describe' | 'close'>): Promise<void> {
    if (target === 'portal') {
      this.#portals.delete(name)
      await this.#ask('', { action: 'closePortal', portal: name })
    } else {
      this.#statements.delete(name)
      if (name !== '') await this.#ask('', { action: 'closeStatement', statement: name })
    }
    this.#ports.write(encodeMessage('3'))
  }
}
