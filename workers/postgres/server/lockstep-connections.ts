/**
 * Several connections to one server, stepped: one is sent something at a time, and the next only
 * when all have answered or wait for a lock. Who waits is stopped, so that one commit cannot set
 * several free at once: the seed says who goes on first.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  createTenantsSql,
  overriddenDefaultsSql,
  superuser,
  type Tenants,
  trustedSearchPath,
} from './accounts.ts'
import { type Address, Line, queryOf } from './connection.ts'

/** A wait for a safe snapshot is told by nobody: looked for after so long, ms. */
const silentMs = 50
/** A wait for a lock is told, unless a session does not want to hear it: then after so many. */
const silentTimes = 20
/** A statement that has not ended after so many is taken to go on for ever: 60 s. */
const endlessTimes = 1_200

/** A connection that has answered. */
export interface Settled {
  readonly line: number
  readonly bytes: Uint8Array
}

/** What is sent to one connection. */
export interface Sent {
  readonly line: number
  readonly bytes: Uint8Array
  /** Virtual µs it is told beforehand; null to leave its clock as it is. */
  readonly timeUs: number | null
}

/** Has a session begin anew, as a new one would. */
export const anew = Buffer.concat(['rollback', 'discard all'].map(queryOf))

/** The connections of one server. */
export class Cluster {
  readonly #address: Address
  readonly #monitor: Line
  readonly #lines: Line[] = []
  /** Who waits, in the order in which they began to. */
  #waiting: Line[] = []
  #random = 0
  readonly #stops = process.platform !== 'win32'

  private constructor(address: Address, monitor: Line) {
    this.#address = address
    this.#monitor = monitor
  }

  /** Opens the only superuser session, which stays private to this class, and creates the roles. */
  static async open(address: Address, tenants: Tenants): Promise<Cluster> {
    const monitor = await Line.open(address, superuser, [['search_path', trustedSearchPath]])
    await monitor.ask(createTenantsSql(tenants, address.password))
    return new Cluster(address, monitor)
  }

  /** Logs in as `user`, and returns the connection's number and its backend's process ID. */
  async connect(user: string): Promise<{ line: number; process: number }> {
    if (user === superuser) throw new Error('only the monitor may log in as the superuser')
    const defaults = (await this.#monitor.ask(overriddenDefaultsSql)).map((setting) => {
      const at = setting.indexOf('=')
      return [setting.slice(0, at), setting.slice(at + 1)] as const
    })
    const line = await Line.open(this.#address, user, defaults)
    return { line: this.#lines.push(line) - 1, process: line.process }
  }

  /** Sends something to one connection; answers who was answered because of it, in order. */
  async step({ line, bytes, timeUs }: Sent): Promise<Settled[]> {
    const one = this.#lines[line]!
    if (timeUs === null) one.send(bytes)
    else one.send(Buffer.concat([queryOf(clockSql(timeUs, one.isIdle)), bytes]), 1)
    const settled: Settled[] = []
    await this.#settle(one, settled)
    await this.#wake(settled)
    return settled
  }

  /** Has a connection that waits give up. */
  async cancel(line: number): Promise<Settled[]> {
    const one = this.#lines[line]!
    const settled: Settled[] = []
    if (!this.#waiting.includes(one)) return settled
    await this.#monitor.ask(`select pg_cancel_backend(${one.process})`)
    this.#waiting = this.#waiting.filter((other) => other !== one)
    await this.#resume(one, settled)
    await this.#wake(settled)
    return settled
  }

  /** Whose locks a connection waits for. */
  async blockersOf(line: number): Promise<number[]> {
    const { process } = this.#lines[line]!
    const sql = `select unnest(pg_blocking_pids(${process}))`
    const processes = (await this.#monitor.ask(sql)).map(Number)
    return this.#lines.flatMap((one, i) => (processes.includes(one.process) ? i : []))
  }

  /** Ends whatever is open, and has all sessions begin anew. */
  async rest(): Promise<void> {
    while (this.#waiting.length > 0) await this.cancel(this.#lines.indexOf(this.#waiting[0]!))
    for (const line of this.#lines) {
      line.send(anew)
      await line.answered()
    }
  }

  /** Has it follow this seed who goes first. */
  reseed(seed: number): void {
    this.#random = seed
  }

  close(): void {
    for (const line of this.#waiting) this.#signal(line, 'SIGCONT')
    for (const line of [this.#monitor, ...this.#lines]) line.close()
  }

  /** Until it has answered or waits. */
  async #settle(line: Line, settled: Settled[]): Promise<void> {
    for (let times = 1; !(await line.settled(silentMs)); times++) {
      if (times > endlessTimes) throw new Error('a statement did not come to its end in 60 s')
      // Not sooner for a lock: until it is told, the search for a deadlock may be still to come.
      const waits = times > silentTimes ? this.#blocked([line]) : this.#wantsSnapshot(line)
      if ((await waits).length > 0 && line.state === 'running') line.state = 'waiting'
    }
    if (line.state === 'gone') throw new Error('the server has closed a connection')
    if (await this.#stopped(line)) this.#waiting.push(line)
    // It was given the lock meanwhile, and is not done yet.
    else if (line.isRunning) await this.#settle(line, settled)
    else settled.push({ line: this.#lines.indexOf(line), bytes: line.answer })
  }

  /**
   * Stops who waits; false for who does not. Now and then the server wakes it for a moment, and
   * then it may hold one of the server's own latches, for which all others would wait for ever: so
   * it is looked at where it was stopped.
   */
  async #stopped(line: Line): Promise<boolean> {
    while (line.state === 'waiting') {
      this.#signal(line, 'SIGSTOP')
      const [event = ''] = await this.#monitor.ask(
        `select concat(wait_event_type, ' ', wait_event) from pg_stat_get_activity(${line.process})`,
      )
      if (!this.#stops || /^Lock |SafeSnapshot/.test(event)) return true
      this.#signal(line, 'SIGCONT')
      await line.settled(1)
      await sleep(1)
    }
    return false
  }

  /** Lets those go on whom the last step set free, one after another; they may free others. */
  async #wake(settled: Settled[]): Promise<void> {
    while (this.#waiting.length > 0) {
      const blocked = await this.#blocked(this.#waiting)
      const free = this.#waiting.filter((line) => !blocked.includes(line))
      if (free.length === 0) return
      this.#random = drawn(this.#random)
      const next = free[this.#random % free.length]!
      this.#waiting = this.#waiting.filter((line) => line !== next)
      await this.#resume(next, settled)
    }
  }

  async #resume(line: Line, settled: Settled[]): Promise<void> {
    // Where nobody can be stopped it may have got further already, even to its answer.
    if (line.state === 'waiting') line.state = 'running'
    this.#signal(line, 'SIGCONT')
    await this.#settle(line, settled)
  }

  #wantsSnapshot({ process }: Line): Promise<string[]> {
    return this.#monitor.ask(`select 1 where pg_safe_snapshot_blocking_pids(${process}) <> '{}'`)
  }

  async #blocked(lines: readonly Line[]): Promise<Line[]> {
    const all = this.#lines.map(({ process }) => process)
    const asked = lines.map(({ process }) => process)
    const blocked = await this.#monitor.ask(
      `select pid from unnest(array[${asked}]) pid
       where pg_isolation_test_session_is_blocked(pid, array[${all}])`,
    )
    return lines.filter(({ process }) => blocked.includes(String(process)))
  }

  #signal({ process: number }: Line, signal: 'SIGSTOP' | 'SIGCONT'): void {
    if (this.#stops) process.kill(number, signal)
  }
}

/** In a transaction `now()` stays. */
const clockSql = (timeUs: number, isIdle: boolean): string =>
  `set orrery.clock = '${timeUs}'${isIdle ? `; set orrery.now = '${timeUs}'` : ''}`

/** The next of a sequence of whole numbers below 2³² that look like chance. */
export function drawn(last: number): number {
  let z = (last + 0x9e3779b9) | 0
  z = Math.imul(z ^ (z >>> 16), 0x21f0aaad)
  z = Math.imul(z ^ (z >>> 15), 0x735a2d97)
  return (z ^ (z >>> 15)) >>> 0
}
