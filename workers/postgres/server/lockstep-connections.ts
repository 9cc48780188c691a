/**
 * Steps several connections to one server in lockstep. One request is sent at a time, and the next
 * is sent only when every connection has responded or is blocked on a lock. Blocked backends are
 * suspended with SIGSTOP, so if one commit unblocks several of them, the seed determines which
 * resumes first.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  createTenantsSql,
  type DatabaseTenants,
  overriddenPgDefaultsSql,
  postgresSuperuserName,
  trustedSearchPath,
} from './accounts.ts'
import { encodeSimpleQuery, type PostgresAddress, SocketConnection } from './connection.ts'

/** The polling interval. PostgreSQL sends no notice when a backend waits for a safe snapshot. */
const pollIntervalMs = 50
/**
 * A lock wait sends a notice unless the session suppresses it, so locks are checked only after this
 * many polls.
 */
const pollsBeforeLockCheck = 20
/** A statement that is still running after this many polls (60 s) is assumed to run forever. */
const maxPolls = 1_200

/** The response of one connection. */
export interface PgConnectionResponse {
  readonly line: number
  readonly bytes: Uint8Array
}

/** A request for one connection. */
export interface PgConnectionRequest {
  readonly line: number
  readonly bytes: Uint8Array
  /** The virtual time to set before the request, or null to leave the clock unchanged. */
  readonly timeUs: number | null
}

/** The messages that reset a session to the state of a new connection. */
export const resetSessionMessages = Buffer.concat(
  ['rollback', 'discard all'].map(encodeSimpleQuery),
)

export class LockstepPgConnections {
  readonly #address: PostgresAddress
  readonly #monitor: SocketConnection
  readonly #connections: SocketConnection[] = []
  /** The blocked connections, in the order in which they began to wait. */
  #waiting: SocketConnection[] = []
  #random = 0
  readonly #canSuspend = process.platform !== 'win32'

  private constructor(address: PostgresAddress, monitor: SocketConnection) {
    this.#address = address
    this.#monitor = monitor
  }

  /** Opens the only superuser session, which stays private to this class, and creates the roles. */
  static async open(
    address: PostgresAddress,
    tenants: DatabaseTenants,
  ): Promise<LockstepPgConnections> {
    const monitor = await SocketConnection.open(address, postgresSuperuserName, [
      ['search_path', trustedSearchPath],
    ])
    await monitor.query(createTenantsSql(tenants, address.password))
    return new LockstepPgConnections(address, monitor)
  }

  /** Logs in as `user`, and returns the connection's number and its backend's process ID. */
  async connect(user: string): Promise<{ line: number; process: number }> {
    if (user === postgresSuperuserName)
      throw new Error('only the monitor may log in as the superuser')
    const defaults = (await this.#monitor.query(overriddenPgDefaultsSql)).map((setting) => {
      const at = setting.indexOf('=')
      return [setting.slice(0, at), setting.slice(at + 1)] as const
    })
    const line = await SocketConnection.open(this.#address, user, defaults)
    return { line: this.#connections.push(line) - 1, process: line.process }
  }

  /** Sends a request on one connection, and returns all responses that result from it, in order. */
  async step({ line, bytes, timeUs }: PgConnectionRequest): Promise<PgConnectionResponse[]> {
    const connection = this.#connections[line]!
    if (timeUs === null) connection.send(bytes)
    else
      connection.send(
        Buffer.concat([encodeSimpleQuery(buildSetClockSql(timeUs, connection.isIdle)), bytes]),
        1,
      )
    const settled: PgConnectionResponse[] = []
    await this.#settle(connection, settled)
    await this.#resumeUnblocked(settled)
    return settled
  }

  /** Cancels the statement of a blocked connection. */
  async cancel(line: number): Promise<PgConnectionResponse[]> {
    const connection = this.#connections[line]!
    const settled: PgConnectionResponse[] = []
    if (!this.#waiting.includes(connection)) return settled
    await this.#monitor.query(`select pg_cancel_backend(${connection.process})`)
    this.#waiting = this.#waiting.filter((other) => other !== connection)
    await this.#resume(connection, settled)
    await this.#resumeUnblocked(settled)
    return settled
  }

  /** Returns the connections that hold the locks that this connection is waiting for. */
  async blockersOf(line: number): Promise<number[]> {
    const { process } = this.#connections[line]!
    const sql = `select unnest(pg_blocking_pids(${process}))`
    const processes = (await this.#monitor.query(sql)).map(Number)
    return this.#connections.flatMap((connection, i) =>
      processes.includes(connection.process) ? i : [],
    )
  }

  /** Cancels all blocked statements and resets every session. */
  async resetSessions(): Promise<void> {
    while (this.#waiting.length > 0) await this.cancel(this.#connections.indexOf(this.#waiting[0]!))
    for (const line of this.#connections) {
      line.send(resetSessionMessages)
      await line.waitForResponse()
    }
  }

  /** Seeds the order in which unblocked connections resume. */
  reseed(seed: number): void {
    this.#random = seed
  }

  close(): void {
    for (const line of this.#waiting) this.#signal(line, 'SIGCONT')
    for (const line of [this.#monitor, ...this.#connections]) line.close()
  }

  /** Waits until a connection has responded or is blocked. */
  async #settle(line: SocketConnection, settled: PgConnectionResponse[]): Promise<void> {
    for (let polls = 1; !(await line.waitUntilSettled(pollIntervalMs)); polls++) {
      if (polls > maxPolls) throw new Error('a statement did not finish within 60 s')
      // Locks are not checked earlier, because the deadlock check may not have run until the notice
      // arrives.
      const waits =
        polls > pollsBeforeLockCheck ? this.#findBlocked([line]) : this.#findSnapshotWait(line)
      if ((await waits).length > 0 && line.state === 'running') line.state = 'waiting'
    }
    if (line.state === 'gone') throw new Error('the server has closed a connection')
    if (await this.#suspendIfBlocked(line)) this.#waiting.push(line)
    // The connection acquired the lock in the meantime and is still running.
    else if (line.isRunning) await this.#settle(line, settled)
    else settled.push({ line: this.#connections.indexOf(line), bytes: line.responseBuffer })
  }

  /**
   * Suspends a blocked backend, and returns false if it is no longer blocked. A blocked backend
   * wakes briefly from time to time and may then hold an internal latch that all other backends
   * need, so its wait event is verified after it is suspended.
   */
  async #suspendIfBlocked(line: SocketConnection): Promise<boolean> {
    while (line.state === 'waiting') {
      this.#signal(line, 'SIGSTOP')
      const [event = ''] = await this.#monitor.query(
        `select concat(wait_event_type, ' ', wait_event) from pg_stat_get_activity(${line.process})`,
      )
      if (!this.#canSuspend || /^Lock |SafeSnapshot/.test(event)) return true
      this.#signal(line, 'SIGCONT')
      await line.waitUntilSettled(1)
      await sleep(1)
    }
    return false
  }

  /**
   * Resumes the connections that the last step unblocked, one at a time. Each may unblock others.
   */
  async #resumeUnblocked(settled: PgConnectionResponse[]): Promise<void> {
    while (this.#waiting.length > 0) {
      const blocked = await this.#findBlocked(this.#waiting)
      const unblocked = this.#waiting.filter((line) => !blocked.includes(line))
      if (unblocked.length === 0) return
      this.#random = nextRandomUint32(this.#random)
      const next = unblocked[this.#random % unblocked.length]!
      this.#waiting = this.#waiting.filter((line) => line !== next)
      await this.#resume(next, settled)
    }
  }

  async #resume(line: SocketConnection, settled: PgConnectionResponse[]): Promise<void> {
    // If backends cannot be suspended, this one may already have continued or even responded.
    if (line.state === 'waiting') line.state = 'running'
    this.#signal(line, 'SIGCONT')
    await this.#settle(line, settled)
  }

  #findSnapshotWait({ process }: SocketConnection): Promise<string[]> {
    return this.#monitor.query(`select 1 where pg_safe_snapshot_blocking_pids(${process}) <> '{}'`)
  }

  async #findBlocked(lines: readonly SocketConnection[]): Promise<SocketConnection[]> {
    const all = this.#connections.map(({ process }) => process)
    const candidates = lines.map(({ process }) => process)
    const blocked = await this.#monitor.query(
      `select pid from unnest(array[${candidates}]) pid
       where pg_isolation_test_session_is_blocked(pid, array[${all}])`,
    )
    return lines.filter(({ process }) => blocked.includes(String(process)))
  }

  #signal({ process: pid }: SocketConnection, signal: 'SIGSTOP' | 'SIGCONT'): void {
    if (this.#canSuspend) process.kill(pid, signal)
  }
}

/** Within a transaction, `now()` does not change. */
const buildSetClockSql = (timeUs: number, isIdle: boolean): string =>
  `set orrery.clock = '${timeUs}'${isIdle ? `; set orrery.now = '${timeUs}'` : ''}`

/** Returns the next value of a pseudorandom sequence of unsigned 32-bit integers. */
export function nextRandomUint32(last: number): number {
  let z = (last + 0x9e3779b9) | 0
  z = Math.imul(z ^ (z >>> 16), 0x21f0aaad)
  z = Math.imul(z ^ (z >>> 15), 0x735a2d97)
  return (z ^ (z >>> 15)) >>> 0
}
