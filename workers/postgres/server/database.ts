/**
 * A database on a server of its own, for a simulation: brought to where a run begins, stepped, and
 * taken back there.
 */

import type { LinePort, ServerPort } from '../../../app/postgres/server/port.ts'
import { loginOf } from '../../../app/postgres/sql/roles.ts'
import { maintenanceUser, type Tenants } from './accounts.ts'
import { timed } from './clock.ts'
import { queryOf } from './connection.ts'
import { type Connected, LineBuffers } from './connection-buffers.ts'
import type { Place } from './launch.ts'
import { anew, drawn, type Settled } from './lockstep-connections.ts'
import type { Operation } from './operation-log.ts'
import { changesOf, keepRows, tryAll } from './reset-tables.ts'
import { ServerEnded, ServerThread } from './sync-client.ts'

/** How runs use a server. */
export interface Use {
  readonly tenants: Tenants
  /** Connections of each instance. */
  readonly connections: number
  /** Their code looks at numbers that go on from run to run: each has a new server. */
  readonly isExact: boolean
}

/** A connection and the role that it logged in with, which cannot change. */
interface Login extends Connected {
  readonly user: string
}

/** One database; all happens at once, while the thread that asks sleeps. */
export class ServerDatabase implements ServerPort {
  readonly isRepeatable = process.platform !== 'win32'
  readonly connections: number
  /** The maintenance connection, whose `exec` returns the answer at once. */
  readonly port: LineBuffers
  /** Sees everything a run does. */
  watch: ((what: Operation) => void) | null = null
  readonly tenants: Tenants
  /** The operations that came before {@link snapshot}. */
  readonly setup: Operation[] = []
  readonly #thread: ServerThread
  readonly #isExact: boolean
  /** Connections there are, and those of them that the run has not opened or has closed. */
  #connected: Login[] = []
  #free: Login[] = []
  /** The connections for queries from the SQL pane, by service. */
  readonly #queryPorts = new Map<string, LineBuffers>()
  /** In the order in which the run opened them. */
  #lines: LineBuffers[] = []
  #settled: Settled[] = []
  #isPrepared = false
  #isUsed = false
  /** Statements that put the first rows back; null where only a new server has them. */
  #fill: string | null = null
  #changes = ''
  #isSpoilt = false
  #seed = 0

  /** Starts it, empty. Throws a {@link ServerEnded} if it does not start. */
  constructor(program: URL, place: Place, { tenants, connections, isExact }: Use) {
    this.tenants = tenants
    this.connections = connections
    this.#isExact = isExact
    this.#thread = new ServerThread(program, place)
    try {
      this.port = this.#immediatePort(this.#start())
    } catch (error) {
      this.#thread.close()
      throw error
    }
  }

  /** Runs begin where it is now: once, when the tables are made. */
  snapshot(): void {
    this.#isPrepared = true
    this.#keep()
  }

  /** Goes back there, and has chance follow a seed. */
  restore(seed: number): void {
    if ((this.#isExact && this.#isUsed) || !this.#refill()) {
      this.port.connected = this.#start()
      for (const operation of this.setup) this.repeat(operation)
      this.#keep()
      this.#isUsed = false
      this.#refill()
    }
    this.#isUsed = true
    this.#begin(seed)
  }

  #begin(seed: number): void {
    this.#lines = []
    this.#free = [...this.#connected]
    this.#settled = []
    this.#seed = seed
    this.#thread.ask('reseed', seed)
  }

  /** Ends the server; nothing may be asked of it afterwards. */
  close(): void {
    this.#thread.close()
  }

  /** Starts an empty server and returns its maintenance connection. */
  #start(): Connected {
    this.#thread.ask('start', this.tenants)
    this.#connected = []
    this.#queryPorts.clear()
    this.#begin(0)
    return this.#thread.ask('connect', maintenanceUser)
  }

  /** Repeats an operation that was recorded on another server. */
  repeat(operation: Operation): void {
    if (operation.what === 'open') this.open(operation.service, operation.sql)
    else if (operation.what === 'rest') this.rest()
    else {
      const line = this.#lines[operation.line]!
      if (operation.what === 'leave') this.leave(line)
      else if (operation.what === 'cancel') this.cancel(line)
      else this.send(line, operation.bytes, operation.timeUs)
    }
    this.settle()
  }

  /** Returns a connection under the service's login that is not one of the run's connections. */
  queryPortOf(service: string): LineBuffers {
    let port = this.#queryPorts.get(service)
    if (port === undefined) {
      port = this.#immediatePort(this.#thread.ask('connect', loginOf(service)))
      this.#queryPorts.set(service, port)
    }
    return port
  }

  /** Creates a port that answers at once. A statement that would wait for a lock is canceled. */
  #immediatePort(connected: Connected): LineBuffers {
    const port: LineBuffers = new LineBuffers(connected, (bytes, timeUs) => {
      const { line } = port.connected
      const settled = this.#thread.ask('step', { line, bytes: timed(bytes), timeUs })
      if (settled.length === 0) settled.push(...this.#thread.ask('cancel', line))
      port.take(settled[0]!.bytes)
      return port.answered
    })
    return port
  }

  #record(operation: Operation): void {
    if (!this.#isPrepared) this.setup.push(operation)
    this.watch?.(operation)
  }

  #keep(): void {
    this.#thread.ask('rest')
    this.#fill = keepRows(this.port)
    this.#changes = changesOf(this.port)
    this.#isSpoilt = false
  }

  /** False where filling the tables is not enough, or the server has ended. */
  #refill(): boolean {
    if (this.#isSpoilt || (this.#fill === null && this.#isUsed)) return false
    try {
      this.#thread.ask('rest')
      if (changesOf(this.port) !== this.#changes) return false
      // The refill fails if a service has revoked its own privileges or added a rejecting trigger.
      return this.#fill === null || tryAll(this.port, this.#fill) === null
    } catch (error) {
      if (error instanceof ServerEnded) return false
      throw error
    }
  }

  // ---- what a run does ---------------------------------------------------------------------

  open(service: string, sql: string): LinePort {
    this.#record({ what: 'open', service, sql })
    const number = this.#lines.length
    const connected = this.#takeConnection(loginOf(service))
    const { line } = connected
    const buffers: LineBuffers = new LineBuffers(connected, (bytes, timeUs) => {
      this.send(buffers, bytes, timeUs)
      return 0
    })
    this.#lines.push(buffers)
    const share = drawn(drawn(this.#seed) + number) / 2 ** 32
    const bytes = queryOf(`select pg_catalog.setseed(${share}); ${sql}`)
    this.#thread.ask('step', { line, bytes, timeUs: null })
    return buffers
  }

  #takeConnection(user: string): Login {
    const at = this.#free.findIndex((login) => login.user === user)
    if (at >= 0) return this.#free.splice(at, 1)[0]!
    const login = { ...this.#thread.ask('connect', user), user }
    this.#connected.push(login)
    return login
  }

  /** Sends something to a connection, at a virtual time. */
  send(line: LinePort, bytes: Uint8Array, timeUs: number | null): void {
    const number = this.#lines.indexOf(line as LineBuffers)
    this.#record({ what: 'send', line: number, bytes, timeUs })
    this.#step(this.#lines[number]!.connected.line, timed(bytes), timeUs)
  }

  leave(line: LinePort): void {
    const number = this.#lines.indexOf(line as LineBuffers)
    this.#record({ what: 'leave', line: number })
    const { connected } = this.#lines[number]!
    this.#step(connected.line, anew, null)
    this.#free.push(this.#connected.find((login) => login.line === connected.line)!)
  }

  settle(): readonly LinePort[] {
    const settled = this.#settled
    this.#settled = []
    return settled.flatMap(({ line, bytes }) => {
      // A connection that was left may have been opened again.
      const one = this.#lines.findLast(({ connected }) => connected.line === line)
      one?.take(bytes)
      return one ?? []
    })
  }

  cancel(line: LinePort): void {
    const number = this.#lines.indexOf(line as LineBuffers)
    this.#record({ what: 'cancel', line: number })
    this.#settled.push(...this.#thread.ask('cancel', this.#lines[number]!.connected.line))
  }

  blockersOf(line: LinePort): readonly LinePort[] {
    const { connected } = line as LineBuffers
    const blockers = this.#thread.ask('blockersOf', connected.line)
    return this.#lines.filter((one) => blockers.includes(one.connected.line))
  }

  rest(): void {
    // After a run, this call only releases locks, so it is not part of the run's log.
    if (!this.#isPrepared) this.setup.push({ what: 'rest' })
    this.#thread.ask('rest')
  }

  spoil(): void {
    this.#isSpoilt = true
  }

  #step(line: number, bytes: Uint8Array, timeUs: number | null): void {
    this.#settled.push(...this.#thread.ask('step', { line, bytes, timeUs }))
  }
}
