/** Serves the databases of a live run. The password and the keys for cancellation stay here. */
import { randomInt } from 'node:crypto'
import { createServer, type Server, type Socket } from 'node:net'
import { liveLimits } from '../../app/model/protocol/live-types.ts'
import { escapeLiteral } from '../../app/simulation/platform/modules/pg/escape.ts'
import type { SqlMessage, SqlResponse } from '../../app/simulation/session/live/sql-connection.ts'
import { sqlSizeRefusal } from './input-budget.ts'
import type { GateConnection, InputGate } from './input-gate.ts'
import {
  encodeAsynchronousMessage,
  encodeError,
  encodeInteger,
  encodeMessage,
  encodeReady,
} from './postgres-messages.ts'
import { type PostgresRequest, parsePostgresRequest } from './postgres-requests.ts'
import { PostgresSession } from './postgres-session.ts'
import { readStartupParameters, type StartupParameters } from './postgres-startup.ts'
import { readFrames } from './read-frames.ts'

const encryptionRequests = [80_877_103, 80_877_104]
const cancelRequest = 80_877_102
const asksForPassword = encodeMessage('R', encodeInteger(3))
const maxStartupBytes = 10_000
const maxMessageBytes = liveLimits.sqlCharacters
/** With more unanswered requests or bytes, the socket is not read. */
const maxQueuedRequests = 1_000
const maxQueuedBytes = 8 << 20
const cancelTimeoutMs = 3_000
const databaseListPattern =
  /^SELECT\s+d\.datname as ("[^"]+"),\s+pg_catalog\.pg_get_userbyid\(d\.datdba\).*?\n((?:WHERE .*)?ORDER BY 1);$/s

interface ListenerState {
  readonly gate: InputGate
  readonly databases: readonly string[]
  /** The clients, by the key that a cancel request must contain. */
  readonly clients: Map<string, PostgresClient>
}

/**
 * Replaces the query of psql's `\l`. Each database of a lab has its own server, whose catalog does
 * not know the other ones, and an older psql asks for columns that no longer exist.
 */
function replaceDatabaseList(sql: string, databases: readonly string[]): string {
  const [, heading, ending] = databaseListPattern.exec(sql) ?? []
  if (heading === undefined) return sql
  const names = databases.map(escapeLiteral).join(', ')
  return `select datname as ${heading} from unnest(array[${names}]) d(datname) ${ending}`
}

class PostgresClient {
  readonly #socket: Socket
  readonly #state: ListenerState
  readonly #requests: PostgresRequest[] = []
  /** The size of the requests that have arrived since the session last waited for one. */
  #queuedBytes = 0
  #startup: StartupParameters | undefined
  #connection: GateConnection | undefined
  #onRequest: (() => void) | undefined
  /** Present while the run owes a response. */
  #onResponse: ((response: SqlResponse) => void) | undefined

  constructor(socket: Socket, state: ListenerState) {
    this.#socket = socket
    this.#state = state
  }

  fail(code: string, message: string): void {
    this.#socket.end(encodeError({ severity: 'FATAL', code, message }))
  }

  readFrame(bytes: Buffer): number {
    // Only the messages of the startup have no type.
    const at = this.#startup === undefined ? 0 : 1
    if (bytes.length < at + 4) return 0
    const end = at + Math.max(4, bytes.readUInt32BE(at))
    if (this.#connection === undefined && end > maxStartupBytes)
      throw new Error('this port accepts only PostgreSQL clients')
    if (end > maxMessageBytes) {
      this.#state.gate.notify(sqlSizeRefusal.message)
      throw new Error(sqlSizeRefusal.message)
    }
    if (bytes.length < end) return 0
    const body = bytes.subarray(at + 4, end)
    const type = bytes.toString('latin1', 0, 1)
    if (this.#startup === undefined) this.#start(body)
    else if (this.#connection === undefined) this.#logIn(this.#startup, type, body)
    else this.#enqueue(parsePostgresRequest(type, body), end)
    return end
  }

  #start(body: Buffer): void {
    const code = body.readInt32BE(0)
    if (encryptionRequests.includes(code)) this.#socket.write('N')
    else if (code === cancelRequest) {
      const client = this.#state.clients.get(body.toString('hex', 4))
      if (client !== undefined) client.#cancel()
      this.#socket.end()
    } else if (code >> 16 !== 3)
      this.fail('08P01', 'this port accepts only version 3 of the PostgreSQL protocol')
    else {
      this.#startup = readStartupParameters(body.subarray(4))
      const { extensions } = this.#startup
      const minorVersion = code & 0xffff
      if (minorVersion > 0 || extensions.length > 0) {
        const version = encodeInteger(3 << 16)
        this.#write(encodeMessage('v', version, encodeInteger(extensions.length), ...extensions))
      }
      this.#write(asksForPassword)
    }
  }

  #logIn(startup: StartupParameters, type: string, body: Buffer): void {
    const { gate, databases } = this.#state
    const { database, options } = startup
    if (type !== 'p' || !gate.isPassword(body.toString('utf8', 0, body.length - 1)))
      this.fail(
        '28P01',
        'password authentication failed. Use the URL that Orrery shows for this run.',
      )
    else if (!databases.includes(database))
      this.fail(
        '3D000',
        `database "${database}" does not exist. The databases are: ${databases.join(', ')}.`,
      )
    else if (startup.isReplication)
      this.fail('0A000', 'A live run does not support replication connections. Poll the table.')
    else {
      this.#write(encodeMessage('R', encodeInteger(0)))
      for (const setting of startup.reported) this.#write(encodeMessage('S', ...setting))
      this.#serve().catch((error: Error) => this.fail('XX000', error.message))
      const listener = {
        onMessage: (message: SqlMessage) => this.#receive(message),
        onEnd: (reason: string, code = '57P01') => this.fail(code, reason),
      }
      this.#connection = gate.connect(this.#socket, 'sql', database, listener, options)
    }
  }

  /** If the connection is lost, this stays suspended and is collected with the socket. */
  async #serve(): Promise<void> {
    const { error, processId, asynchronousMessages } = await this.#awaitResponse()
    if (error !== null) return this.fail(error.code, error.message)
    for (const message of asynchronousMessages) this.#write(encodeAsynchronousMessage(message))
    const { clients, databases } = this.#state
    const key = Buffer.concat([encodeInteger(processId), encodeInteger(randomInt(2 ** 31))])
    clients.set(key.toString('hex'), this)
    this.#socket.on('close', () => clients.delete(key.toString('hex')))
    this.#write(encodeMessage('K', key))
    this.#write(encodeReady('I'))
    const session = new PostgresSession({
      peek: (index) => this.#peek(index),
      take: () => void this.#requests.shift(),
      write: (bytes) => this.#write(bytes),
      ask: (data) => {
        const response = this.#awaitResponse()
        this.#connection!.write({ ...data, sql: replaceDatabaseList(data.sql!, databases) })
        return response
      },
    })
    for (;;) {
      const request = await this.#peek(0)
      this.#requests.shift()
      if (request.kind === 'terminate') return void this.#socket.end()
      await session.handle(request)
    }
  }

  #enqueue(request: PostgresRequest | null, sizeBytes: number): void {
    if (request === null) return
    this.#requests.push(request)
    this.#queuedBytes += sizeBytes
    if (this.#requests.length > maxQueuedRequests || this.#queuedBytes > maxQueuedBytes)
      this.#socket.pause()
    this.#onRequest?.()
  }

  async #peek(index: number): Promise<PostgresRequest> {
    while (this.#requests.length <= index) {
      this.#queuedBytes = 0
      this.#socket.resume()
      await new Promise<void>((resolve) => {
        this.#onRequest = resolve
      })
    }
    return this.#requests[index]!
  }

  #awaitResponse(): Promise<SqlResponse> {
    return new Promise((resolve) => {
      this.#onResponse = resolve
    })
  }

  #receive(message: SqlMessage): void {
    if ('warning' in message) {
      const notice = { severity: 'WARNING', code: '01000', message: message.warning }
      this.#write(encodeAsynchronousMessage({ notice }))
    } else if ('notification' in message) {
      const { processId, channel, payload } = message.notification
      this.#write(encodeMessage('A', encodeInteger(processId), channel, payload))
    } else {
      const onResponse = this.#onResponse
      this.#onResponse = undefined
      onResponse?.(message)
    }
  }

  #cancel(): void {
    const onResponse = this.#onResponse
    if (onResponse === undefined) return
    this.#connection!.cancel()
    const warn = (): void => {
      if (this.#onResponse !== onResponse || this.#socket.destroyed) return
      this.#state.gate.notify(
        'A query has not been canceled yet. A live run can cancel a query that waits, but not one that computes. If the query does not end, stop the run.',
      )
    }
    setTimeout(warn, cancelTimeoutMs).unref()
  }

  /** The messages of one response leave in one packet. */
  #write(bytes: Buffer): void {
    const socket = this.#socket
    if (!socket.writable) return
    if (socket.writableCorked === 0) {
      socket.cork()
      setImmediate(() => socket.uncork())
    }
    socket.write(bytes)
  }
}

export function createPostgresListener(gate: InputGate, databases: readonly string[]): Server {
  const state = { gate, databases, clients: new Map() }
  return createServer((socket) => {
    const client = new PostgresClient(socket, state)
    readFrames(
      socket,
      (bytes) => client.readFrame(bytes),
      (reason) => client.fail('08P01', reason),
      maxMessageBytes,
    )
  })
}
