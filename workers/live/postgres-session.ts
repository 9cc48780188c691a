/**
 * Answers the requests of one PostgreSQL client, in the simple and the extended query protocol.
 * Prepared statements and portals stay here. The run receives one statement at a time with its
 * text, so that consent and the trace treat it like any other.
 *
 * For example, `Parse, Bind, Execute, Bind, Execute, Sync` reaches the run as `begin`, two
 * statements with their parameters, and `commit`, because a pipeline is one transaction.
 */

import { planQuery } from '../../app/simulation/platform/modules/pg/plan-query.ts'
import {
  createPgError,
  type DatabaseErrorFields,
  type DriverField,
  type DriverResult,
} from '../../app/simulation/postgres/wire/response-parser.ts'
import type { SqlResponse } from '../../app/simulation/session/live/sql-connection.ts'
import type { WriteData } from './input-gate.ts'
import {
  encodeCompletion,
  encodeError,
  encodeInteger,
  encodeMessage,
  encodeReady,
  encodeResult,
  encodeRow,
  encodeRowDescription,
} from './postgres-messages.ts'
import type { BoundParams, PostgresRequest } from './postgres-requests.ts'

type Request<Kind extends PostgresRequest['kind']> = PostgresRequest & { readonly kind: Kind }

export interface PostgresSessionPorts {
  /** Returns a request that has not been taken, and waits for the client to send it. */
  peek(index: number): Promise<PostgresRequest>
  ask(data: Parameters<WriteData>[0]): Promise<SqlResponse>
  write(bytes: Buffer): void
}

interface Statement {
  readonly sql: string
  types: number[]
  /** Absent until the database has described the statement. */
  fields?: readonly DriverField[]
}

interface Portal {
  readonly statement: Statement
  readonly params: BoundParams
  readonly resultFormats: number[]
  /** The statement runs to its end at once, and the rows then wait here. */
  result?: DriverResult | undefined
}

class RequestError extends Error {
  readonly fields: DatabaseErrorFields

  constructor(fields: DatabaseErrorFields) {
    super(fields.message)
    this.fields = fields
  }
}

const emptyResult: DriverResult = { tag: '', fields: [], rows: [] }
const deallocatePattern = /^\s*deallocate\s+(?:prepare\s+)?(?:"([^"]+)"|([\w$]+))[\s;]*$/i
/** PostgreSQL commits these statements at once, even in a pipeline. */
const standalonePattern =
  /^\s*(?:vacuum|discard\s+all|(?:create|drop|reindex)\b.*\bconcurrently)\b/is

/** Whether the database parses the query. The session itself begins and ends transactions. */
function isStatement(sql: string): boolean {
  const { steps, isMalformed = false } = planQuery(sql)
  return isMalformed || steps.length > 1 || steps[0]?.control === 'none'
}

const listTypes = (fields: readonly DriverField[]): string =>
  fields.map(({ dataTypeID }) => dataTypeID).join()

export class PostgresSession {
  readonly #ports: PostgresSessionPorts
  readonly #statements = new Map<string, Statement>()
  readonly #portals = new Map<string, Portal>()
  #status = 'I'
  #isSkippingToSync = false
  /** Whether the open transaction is that of a pipeline, which ends at its Sync. */
  #isImplicit = false

  constructor(ports: PostgresSessionPorts) {
    this.#ports = ports
  }

  async handle(request: PostgresRequest): Promise<void> {
    const { kind } = request
    if (this.#isSkippingToSync && kind !== 'sync') return
    let hasFailed = false
    const attempt = async (operation: () => Promise<void>): Promise<void> => {
      try {
        await operation()
      } catch (error) {
        if (!(error instanceof RequestError)) throw error
        this.#ports.write(encodeError(error.fields))
        hasFailed = true
      }
    }
    await attempt(() => this.#dispatch(request))
    const isLast = kind === 'sync' || kind === 'query' || kind === 'functionCall'
    this.#isSkippingToSync = hasFailed && !isLast
    if (!isLast) return
    await attempt(() => this.#endPipeline())
    this.#ports.write(encodeReady(this.#status))
  }

  async #dispatch(request: PostgresRequest): Promise<void> {
    switch (request.kind) {
      case 'query':
        return this.#query(request.sql)
      case 'parse':
        return this.#parse(request)
      case 'bind':
        return this.#bind(request)
      case 'describe':
        if (request.target === 'statement') return this.#describeStatement(request.name)
        return this.#describePortal(request.name)
      case 'execute':
        return this.#execute(request)
      case 'close':
        if (request.target === 'statement') this.#statements.delete(request.name)
        else this.#portals.delete(request.name)
        return this.#ports.write(encodeMessage('3'))
      case 'functionCall':
        return this.#fail(
          '0A000',
          'A live run does not support fast-path function calls, which large objects use. Use a bytea column instead',
        )
      case 'invalid':
        return this.#fail(request.code, request.message)
    }
  }

  async #ask(data: Parameters<WriteData>[0]): Promise<DriverResult[]> {
    const { error, results, status } = await this.#ports.ask(data)
    this.#status = status
    if (error !== null) throw new RequestError(error)
    if (results.some(({ tag }) => tag === 'DEALLOCATE ALL' || tag === 'DISCARD ALL'))
      for (const name of this.#statements.keys()) if (name !== '') this.#statements.delete(name)
    return results
  }

  /** Like any other error, it fails the open transaction. */
  async #fail(code: string, message: string): Promise<never> {
    if (this.#status === 'T') await this.#ask({ sql: 'error', rejection: { code, message } })
    throw new RequestError(createPgError(code, message))
  }

  /** The database does not know the statements that were prepared here. */
  #deallocate(sql: string): DriverResult | undefined {
    const [, quotedName, bareName] = deallocatePattern.exec(sql) ?? []
    const name = quotedName ?? bareName?.toLowerCase()
    if (name === undefined || this.#status === 'E' || !this.#statements.delete(name)) return
    return { ...emptyResult, tag: 'DEALLOCATE' }
  }

  async #query(sql: string): Promise<void> {
    this.#statements.delete('')
    if (!isStatement(sql)) this.#isImplicit = false
    const deallocated = this.#deallocate(sql)
    const results = deallocated ? [deallocated] : await this.#ask({ sql })
    for (const result of results) this.#ports.write(encodeResult(result))
  }

  async #endPipeline(): Promise<void> {
    const isOpen = this.#isImplicit && this.#status !== 'I'
    this.#isImplicit = false
    if (isOpen || this.#status === 'I') this.#portals.clear()
    if (isOpen) await this.#ask({ sql: this.#status === 'E' ? 'rollback' : 'commit' })
  }

  async #parse({ name, sql, types }: Request<'parse'>): Promise<void> {
    if (name !== '' && this.#statements.has(name))
      await this.#fail('42P05', `prepared statement "${name}" already exists`)
    this.#statements.delete(name)
    if (planQuery(sql).steps.length > 1)
      await this.#fail('42601', 'cannot insert multiple commands into a prepared statement')
    const statement = { sql, types }
    // The execution of an unnamed statement reports the same errors, which saves a round trip.
    if (name !== '' || (await this.#ports.peek(0)).kind !== 'bind') await this.#describe(statement)
    this.#statements.set(name, statement)
    this.#ports.write(encodeMessage('1'))
  }

  async #describe(statement: Statement): Promise<readonly DriverField[]> {
    const { sql, types } = statement
    if (statement.fields === undefined && isStatement(sql)) {
      const [description] = await this.#ask({ sql, extended: { types } })
      statement.types = [...description!.parameterTypes!]
      statement.fields = description!.fields
    }
    return statement.fields ?? []
  }

  async #findStatement(name: string): Promise<Statement> {
    const title = name === '' ? 'unnamed prepared statement' : `prepared statement "${name}"`
    return this.#statements.get(name) ?? this.#fail('26000', `${title} does not exist`)
  }

  async #findPortal(name: string): Promise<Portal> {
    return this.#portals.get(name) ?? this.#fail('34000', `portal "${name}" does not exist`)
  }

  async #bind({ portal, statement: name, params, resultFormats }: Request<'bind'>): Promise<void> {
    const statement = await this.#findStatement(name)
    if (portal !== '' && this.#portals.has(portal))
      await this.#fail('42P03', `cursor "${portal}" already exists`)
    this.#portals.set(portal, { statement, params, resultFormats })
    this.#ports.write(encodeMessage('2'))
  }

  #writeFields(fields: readonly DriverField[], formats: readonly number[]): void {
    this.#ports.write(
      fields.length > 0 ? encodeRowDescription(fields, formats) : encodeMessage('n'),
    )
  }

  async #describeStatement(name: string): Promise<void> {
    const statement = await this.#findStatement(name)
    const fields = await this.#describe(statement)
    const types = statement.types.map((type) => encodeInteger(type))
    this.#ports.write(encodeMessage('t', encodeInteger(types.length, 2), ...types))
    this.#writeFields(fields, [])
  }

  async #describePortal(name: string): Promise<void> {
    const portal = await this.#findPortal(name)
    const next = await this.#ports.peek(0)
    // The result describes its columns, which saves a round trip.
    const fields =
      next.kind === 'execute' && next.portal === name
        ? (await this.#run(portal, 1)).fields
        : await this.#describe(portal.statement)
    this.#writeFields(fields, portal.resultFormats)
  }

  /** `nextIndex` is the position of the request that follows the portal's Execute. */
  async #run(portal: Portal, nextIndex: number): Promise<DriverResult> {
    const { statement, params, resultFormats } = portal
    const { sql, types, fields } = statement
    portal.result ??= this.#deallocate(sql)
    if (portal.result !== undefined) return portal.result
    if (!isStatement(sql)) {
      if (planQuery(sql).steps.length > 0) this.#isImplicit = false
    } else if (await this.#startsPipeline(sql, nextIndex)) {
      await this.#ask({ sql: 'begin' })
      this.#isImplicit = true
    }
    const extended = { types, params, ...(resultFormats.includes(1) && { resultFormats }) }
    const [result = emptyResult] = await this.#ask({ sql, extended })
    if (fields !== undefined && listTypes(fields) !== listTypes(result.fields))
      await this.#fail('0A000', 'cached plan must not change result type')
    portal.result = result
    return result
  }

  async #startsPipeline(sql: string, nextIndex: number): Promise<boolean> {
    if (this.#status !== 'I' || standalonePattern.test(sql)) return false
    let index = nextIndex
    while ((await this.#ports.peek(index)).kind === 'close') index++
    return (await this.#ports.peek(index)).kind !== 'sync'
  }

  async #execute({ portal: name, maxRows }: Request<'execute'>): Promise<void> {
    const { tag, fields, rows } = await this.#run(await this.#findPortal(name), 0)
    const sent = rows.splice(0, maxRows > 0 ? maxRows : rows.length)
    for (const row of sent) this.#ports.write(encodeRow(fields, row))
    if (maxRows > 0 && sent.length === maxRows) this.#ports.write(encodeMessage('s'))
    else if (tag.startsWith('SELECT') && fields.length > 0)
      this.#ports.write(encodeCompletion(`SELECT ${sent.length}`))
    else this.#ports.write(encodeCompletion(tag))
  }
}
