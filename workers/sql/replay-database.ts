/**
 * A database as it was at any event of a run: a Postgres of its own to which everything the run's
 * was sent is sent again, up to that event. The run's database itself is never asked: a SELECT
 * alone can change it.
 */
import { actAsSql } from '../../app/postgres/sql/roles.ts'
import { bootPostgres, type Database, type Step } from '../postgres/embedded/database.ts'
import type { State, States } from '../postgres/embedded/snapshots.ts'
import { command, lastStatus } from '../postgres/internal-query.ts'
import type { SealedDatabase } from './archived-run.ts'
import { messagesUpTo } from './wire-log.ts'

/** States kept along a run besides its start; each holds 2.5 to 3 MB of its own. */
const mostKept = 16
/** Messages replayed at one go; beyond, a state is kept on the way. */
const spacing = 4_000
/** Memory never shrinks: above this a fresh instance is cheaper to keep. */
const maxMemoryBytes = 384 << 20
/** ReadyForQuery's state outside any transaction. */
const idle = 73

interface Kept {
  /** Messages of the log that are in it. */
  readonly messages: number
  readonly state: State
  readonly random: Uint32Array
  readonly isOpen: boolean
}

/** One Postgres that follows the logs of runs whose databases begin alike. */
export class Spare {
  readonly #database: Database
  readonly #states: States
  readonly #start: Kept
  readonly #libraries: number
  #sealed: SealedDatabase | null = null
  #kept: Kept[] = []
  /** Where the instance stands; null while something of a question may be in it. */
  #at: Kept | null = null

  private constructor(database: Database) {
    this.#database = database
    this.#states = database.states
    this.#libraries = database.port.outside.libraries.length
    this.#start = this.#keep(0, false)
  }

  /** Starts one at the beginning of such runs. */
  static async boot(image: Uint8Array, steps: readonly Step[]): Promise<Spare> {
    const database = await bootPostgres(image)
    database.follow(steps)
    return new Spare(database)
  }

  /** What must be equal for two runs to begin alike. */
  static keyOf(steps: readonly Step[]): string {
    return steps
      .map((step) =>
        'bytes' in step
          ? `${step.timeUs} ${Buffer.from(step.bytes).toString('latin1')}`
          : JSON.stringify(step),
      )
      .join('\0')
  }

  get database(): Database {
    return this.#database
  }

  /** False once it can no longer be put back: it ended, or grew too large. */
  get isFit(): boolean {
    const { port, instance } = this.#database
    return (
      port.ended === null &&
      port.outside.libraries.length === this.#libraries &&
      instance !== null &&
      instance.module.HEAPU8.length <= maxMemoryBytes
    )
  }

  /**
   * Puts it to the instant at which an event has happened; answers whether a transaction was open.
   * What that had done so far is rolled back when the session begins.
   */
  seek(sealed: SealedDatabase, event: number): { isOpen: boolean } {
    if (this.#sealed !== sealed) {
      this.#sealed = sealed
      this.#kept = []
    }
    const target = messagesUpTo(sealed.log, event)
    const nearest = this.#nearest(target)
    if (nearest !== this.#at) this.#restore(nearest)
    // Every run begins by having the randomness follow its seed.
    if (nearest === this.#start) this.#database.reseed(sealed.seed)
    let done = nearest.messages
    let here = nearest
    while (done < target) {
      const to = Math.min(target, done + spacing)
      here = this.#replay(sealed, done, to, here.isOpen)
      done = to
    }
    this.#at = here
    return { isOpen: here.isOpen }
  }

  /**
   * Runs a question as another session would at this instant, in a service's name, where nothing
   * may be changed; then everything is as it was before.
   */
  asService<T>(service: string, timeUs: number, ask: () => T): T {
    const { isShared } = this.#sealed!
    return this.asOwner(timeUs, () => {
      const { port } = this.#database
      command(port, actAsSql(service, isShared))
      command(port, 'begin transaction read only')
      return ask()
    })
  }

  /** Does something in a new session of the database's owner, and takes it back. */
  asOwner<T>(timeUs: number, act: () => T): T {
    const here = this.#at!
    this.#at = null
    try {
      const { port } = this.#database
      port.clock(timeUs)
      if (here.isOpen) command(port, 'rollback')
      command(port, 'discard all')
      return act()
    } finally {
      if (this.isFit) this.#restore(here)
    }
  }

  close(): void {
    this.#database.close()
  }

  #nearest(messages: number): Kept {
    let nearest = this.#start
    for (const kept of this.#kept) {
      if (kept.messages <= messages && kept.messages > nearest.messages) nearest = kept
    }
    return nearest
  }

  #replay({ log, seed }: SealedDatabase, from: number, to: number, wasOpen: boolean): Kept {
    const { port } = this.#database
    const { bytes, ends, times } = log
    this.#at = null
    let isOpen = wasOpen
    for (let i = from; i < to; i++) {
      const timeUs = times[i]!
      if (ends[i] === (ends[i - 1] ?? 0)) {
        // An empty message: the disk was lost, see `Database`.
        this.#states.restore(this.#start.state)
        this.#database.port.outside.putRandom(this.#start.random)
        this.#database.reseed(seed + timeUs)
        isOpen = false
        continue
      }
      const length = port.repeat(timeUs, bytes.subarray(ends[i - 1] ?? 0, ends[i]), timeUs >= 0)
      isOpen = lastStatus(port, length) !== idle
    }
    const kept = this.#keep(to, isOpen)
    this.#kept.push(kept)
    this.#kept.sort((a, b) => a.messages - b.messages)
    if (this.#kept.length > mostKept) this.#forget(kept)
    return kept
  }

  /** Lets go of the one whose predecessor is nearest: the others lie spread over the run. */
  #forget(but: Kept): void {
    let least = Number.POSITIVE_INFINITY
    let at = -1
    for (const [i, kept] of this.#kept.entries()) {
      const gap = kept.messages - (this.#kept[i - 1]?.messages ?? 0)
      if (kept === but || gap >= least) continue
      least = gap
      at = i
    }
    this.#kept.splice(at, 1)
  }

  #keep(messages: number, isOpen: boolean): Kept {
    const random = this.#database.port.outside.takeRandom()
    return { messages, state: this.#states.take(), random, isOpen }
  }

  #restore(kept: Kept): void {
    this.#states.restore(kept.state)
    this.#database.port.outside.putRandom(kept.random)
    this.#at = kept
  }
}
