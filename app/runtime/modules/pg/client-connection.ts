/** Implements the lifecycle and the query queue of a `pg` client, with callbacks only. */
import { asyncContext } from '../../../engine/async-context.ts'
import type { ServiceInstance } from '../../../engine/instances/instance.ts'
import type { Simulation } from '../../../engine/simulation.ts'
import { withSourceLocation } from '../../../engine/source-locations.ts'
import { encodeSqlParams } from '../../../postgres/wire/encode-params.ts'
import type { DatabaseErrorFields, DriverResult } from '../../../postgres/wire/response-parser.ts'
import { bindContext } from '../bind-context.ts'
import { type DriverQuery, DriverSession, isConnectionError } from './driver-session.ts'
import { createPgClientError, type DatabaseErrorClass } from './errors.ts'
import { prepareValue } from './prepare-value.ts'
import { createPgResult, type TypeParsers } from './results.ts'

/** What the clients of one instance share. */
export interface ClientEnvironment {
  readonly sim: Simulation
  readonly instance: ServiceInstance
  readonly DatabaseError: DatabaseErrorClass
  readonly nextTick: (task: () => void) => void
  /** Starts a timer and returns the function that cancels it. */
  readonly startTimer: (task: () => void, ms: number) => () => void
}

const sessionTimeoutNames = [
  'statement_timeout',
  'lock_timeout',
  'idle_in_transaction_session_timeout',
] as const

/** The options that have an effect. Those that select or secure a connection are ignored. */
export interface ClientConfig
  extends Partial<Record<(typeof sessionTimeoutNames)[number], number | string | false>> {
  readonly types?: TypeParsers
  readonly connectionTimeoutMillis?: number
  readonly query_timeout?: number
}

export interface QueryConfig {
  readonly text?: unknown
  readonly name?: unknown
  readonly rowMode?: unknown
  readonly types?: TypeParsers
  readonly query_timeout?: number
}

export type PgCallback = (error: Error | null, result?: unknown) => void

interface QueuedQuery extends DriverQuery {
  readonly types: TypeParsers
  readonly rowMode: unknown
  /** Reports the outcome in the caller's context. Only the first call has an effect. */
  readonly settle: PgCallback
}

export class ClientConnection {
  /** False after the connection has failed. */
  isQueryable = true
  isEnding = false
  readonly #environment: ClientEnvironment
  readonly #config: ClientConfig
  readonly #emit: (event: string, ...args: unknown[]) => void
  #state: 'new' | 'connecting' | 'connected' | 'closed' = 'new'
  #session: DriverSession | null = null
  #settleConnect: PgCallback | null = null
  #active: QueuedQuery | null = null
  readonly #queue: QueuedQuery[] = []
  readonly #namedStatements = new Map<unknown, string>()

  constructor(
    environment: ClientEnvironment,
    config: ClientConfig,
    emit: (event: string, ...args: unknown[]) => void,
  ) {
    this.#environment = environment
    this.#config = config
    this.#emit = (event, ...args) => this.#runGuarded(() => emit(event, ...args))
  }

  get isConnected(): boolean {
    return this.#state === 'connected'
  }

  get transactionStatus(): string | null {
    return this.#session?.status ?? null
  }

  connect(callback: PgCallback): void {
    const { sim, instance, nextTick } = this.#environment
    if (!instance.alive) return
    const refusal = this.#findConnectRefusal()
    if (refusal !== null) {
      nextTick(() => callback(refusal))
      return
    }
    this.#state = 'connecting'
    this.#settleConnect = this.#createSettler(callback, this.#config.connectionTimeoutMillis, () =>
      this.#fail(new Error('timeout expired')),
    )
    const session = new DriverSession(sim, instance, (fields) => this.#fail(this.#toError(fields)))
    this.#session = session
    const settings = sessionTimeoutNames
      .filter((name) => this.#config[name])
      .map((name) => `set ${name} = ${Number.parseInt(String(this.#config[name]), 10)}`)
    const origin = { params: [], shown: undefined, line: asyncContext.line, request: sim.request }
    const proceed = (error: DatabaseErrorFields | null): void => {
      const text = settings.shift()
      if (error !== null) this.#fail(this.#toError(error, origin.line))
      else if (text !== undefined) session.execute({ ...origin, text }, proceed)
      else {
        this.#state = 'connected'
        this.#settleConnect!(null)
        this.#emit('connect')
        this.#runNext()
      }
    }
    session.connect({ ...origin, text: '' }, proceed)
  }

  #findConnectRefusal(): Error | null {
    const { sim, instance } = this.#environment
    const { name, database } = instance.service
    if (sim.databases === null || database === null) {
      const message = `pg cannot connect, because the service '${name}' has no database. Add \`database: true\` to its entry in lab.ts`
      return withSourceLocation(new TypeError(message), instance.program, asyncContext.line)
    }
    if (this.#state === 'new') return null
    return new Error('Client has already been connected. You cannot reuse a client.')
  }

  /** Queues a query. As in `pg`, it waits if the client has not connected yet. */
  query(config: QueryConfig, values: unknown, types: TypeParsers, callback: PgCallback): void {
    const { sim, nextTick } = this.#environment
    const { line } = asyncContext
    const { request } = sim
    let query: QueuedQuery
    try {
      if (!this.isQueryable) {
        throw new Error('Client has encountered a connection error and is not queryable')
      }
      if (this.isEnding) throw new Error('Client was closed and is not queryable')
      const text = this.#resolveText(config)
      const { params, shown } = prepareParameters(values)
      const timeoutMs = config.query_timeout || this.#config.query_timeout
      // A timeout does not cancel a statement that has been sent.
      const settle = this.#createSettler(callback, timeoutMs, () => {
        const index = this.#queue.indexOf(query)
        if (index >= 0) this.#queue.splice(index, 1)
        query.settle(new Error('Query read timeout'))
      })
      query = { text, params, shown, line, request, types, rowMode: config.rowMode, settle }
    } catch (error) {
      nextTick(() => callback(error as Error))
      return
    }
    this.#queue.push(query)
    this.#runNext()
  }

  #resolveText({ text, name }: QueryConfig): string {
    const previous = name ? this.#namedStatements.get(name) : undefined
    if (typeof text !== 'string') {
      if (previous !== undefined) return previous
      throw new Error('A query must have either text or a name. Supplying neither is unsupported.')
    }
    if (previous !== undefined && previous !== text) {
      throw new Error(
        `Prepared statements must be unique - '${name}' was used for a different statement`,
      )
    }
    if (name) this.#namedStatements.set(name, text)
    return text
  }

  #runNext(): void {
    if (this.#state !== 'connected' || this.#active !== null) return
    const query = this.#queue.shift()
    if (query === undefined) return
    const { sim, nextTick } = this.#environment
    const { request } = sim
    let isSynchronous = true
    this.#active = query
    this.#session!.execute(query, (error, results) => {
      if (isSynchronous) nextTick(() => this.#complete(query, error, results))
      else this.#complete(query, error, results)
    })
    isSynchronous = false
    sim.request = request
  }

  #complete(query: QueuedQuery, fields: DatabaseErrorFields | null, results: DriverResult[]): void {
    if (this.#active !== query) return
    if (fields !== null && isConnectionError(fields)) {
      const error = this.#toError(fields, query.line)
      // If the server explains why it closes the connection, the running query gets that error.
      const isExplained = fields.severity === 'FATAL'
      this.#fail(isExplained ? new Error('Connection terminated unexpectedly') : error, error)
      return
    }
    this.#active = null
    if (fields === null) settleWithResults(query, results)
    else query.settle(this.#toError(fields, query.line))
    if (this.#active === null && this.#queue.length === 0) this.#emit('drain')
    this.#runNext()
  }

  end(callback: () => void): void {
    const { nextTick } = this.#environment
    this.isEnding = true
    if (this.#state === 'connecting' || this.#state === 'connected') {
      const error = new Error('Connection terminated')
      this.#close(error, error)
      nextTick(() => this.#settleConnect!(error))
    }
    nextTick(callback)
  }

  /** Handles a connection that broke or could not be established. */
  #fail(error: Error, activeQueryError = error): void {
    if (this.#state === 'closed') return
    const wasConnected = this.isConnected
    this.isQueryable = false
    this.#close(error, activeQueryError)
    if (wasConnected) this.#emit('error', error)
    else this.#settleConnect!(error)
  }

  #close(error: Error, activeQueryError: Error): void {
    const { nextTick } = this.#environment
    const active = this.#active
    this.#state = 'closed'
    this.#active = null
    this.#session!.close()
    if (active !== null) nextTick(() => active.settle(activeQueryError))
    for (const query of this.#queue.splice(0)) nextTick(() => query.settle(error))
    nextTick(() => this.#emit('end'))
  }

  /** Wraps a callback so that it runs once, in the current context, and cancels its timeout. */
  #createSettler(
    callback: PgCallback,
    timeoutMs: number | undefined,
    onTimeout: () => void,
  ): PgCallback {
    const { sim, startTimer } = this.#environment
    const cancelTimer = timeoutMs ? startTimer(onTimeout, timeoutMs) : null
    let isSettled = false
    return bindContext(sim, (error, result) => {
      if (isSettled) return
      isSettled = true
      cancelTimer?.()
      this.#runGuarded(() => callback(error, result))
    })
  }

  /** An exception in a callback or a listener would terminate a Node.js process. */
  #runGuarded(task: () => void): void {
    const { sim, instance } = this.#environment
    if (!instance.alive) return
    try {
      task()
    } catch (error) {
      sim.uncaught(error, instance, true)
    }
  }

  #toError(fields: DatabaseErrorFields, line = 0): Error {
    const { DatabaseError, instance } = this.#environment
    return withSourceLocation(createPgClientError(DatabaseError, fields), instance.program, line)
  }
}

function prepareParameters(values: unknown): Pick<DriverQuery, 'params' | 'shown'> {
  if (!values) return { params: [], shown: undefined }
  if (!Array.isArray(values)) throw new Error('Query values must be an array')
  const params = Array.from(values, (value) => prepareValue(value))
  const encoded = encodeSqlParams(params)
  if (!encoded.ok) throw new RangeError(encoded.message)
  const shown = params.map((text, i) => (typeof values[i] === 'number' ? values[i] : text))
  return { params, shown: shown.length === 0 ? undefined : shown }
}

function settleWithResults({ types, rowMode, settle }: QueuedQuery, results: DriverResult[]): void {
  let converted: unknown[]
  try {
    converted = results.map((result) => createPgResult(result, types, rowMode))
  } catch (error) {
    settle(error as Error)
    return
  }
  settle(null, converted.length === 1 ? converted[0] : converted)
}
