/**
 * One connection, several sessions. What a session has made its own (settings, advisory locks,
 * temporary tables, prepared statements) is taken out of the connection when a statement of another
 * comes, and put back for its own next one. Until a session has anything, nothing is done.
 */

import type { Session } from '../job.ts'
import { historySql } from '../sql/bootstrap-sql.ts'
import { actAsSql, pathOf, roleOf } from '../sql/roles.ts'
import type { Possessions, Thing } from '../sql/session-effects.ts'
import { putInSql, sessionCodes, takeOutSql } from '../sql/session-sql.ts'

/** What was taken out of the connection, as `orrery.take_out` answers. */
export interface Held {
  readonly settings: Readonly<Record<string, string | null>>
  readonly locks: readonly { readonly lock: string; readonly how: string; readonly times: number }[]
  /** Names they have meanwhile → their own. */
  readonly tables: Readonly<Record<string, string>>
  readonly prepared: readonly string[]
  readonly channels: readonly string[]
  /** Sequence by number → what it gave last; `last`: what any did. */
  readonly sequences: Readonly<Record<string, string>>
}

/** What {@link Sessions.reset} goes back to. */
export interface SessionsState {
  readonly settings: readonly string[]
  readonly things: readonly Thing[]
  /** What the migrations of a service left: its first session has it. */
  readonly left: ReadonlyMap<string, Held>
  /** Whom the connection acts for. */
  readonly acts: string | null
}

/** What a connection does for its sessions. */
export interface Desk {
  readonly isShared: boolean
  readonly history: boolean
  /** Executes statements of ours; answers the last rows, none where the database ends. */
  command(sql: string): unknown[]
}

/** Stands for the database's owner among the services that a connection acts for. */
const owner = ''

/** Whose session the one connection is at present, and what the others have. */
export class Sessions {
  readonly #desk: Desk
  /** Whose things are in the connection; null for nobody's. */
  #inside: Session | null = null
  /** The service it acts for, or the database's owner; null when that is to be set up. */
  #acts: string | null = null
  /** What some session has or had. */
  readonly #settings = new Set<string>()
  readonly #things = new Set<Thing>()
  readonly #outside = new Map<Session, Held>()
  readonly #left = new Map<string, Held>()
  /** Temporary tables of sessions that are over. */
  #litter: string[] = []
  /** A session has ended: its locks are free, and the connection does not know it. */
  #isStale = false

  constructor(desk: Desk) {
    this.#desk = desk
  }

  /** Has the connection be this session's, or its owner's. To be called outside transactions. */
  enter(session: Session | null): void {
    const acts = session?.service ?? owner
    if (session === this.#inside && acts === this.#acts && !this.#isStale) return
    if (!this.#isPlain) this.#exchange(session)
    else if (session === null) this.#desk.command('reset role')
    else if (acts !== this.#acts) this.#actFor(acts)
    this.#inside = session
    this.#acts = acts
  }

  /** No session has anything of its own. */
  get #isPlain(): boolean {
    return this.#settings.size + this.#things.size === 0
  }

  /** Whether each session has its own `currval` and `lastval`. */
  get tracksSequences(): boolean {
    return this.#things.has('sequences')
  }

  /** The session may have these from now on. */
  note(possessions: Possessions | null): void {
    if (possessions === null) return
    for (const name of possessions.settings) this.#settings.add(name)
    for (const thing of possessions.things) this.#things.add(thing)
  }

  /** What functions did to the session, as they told. */
  noteTold(told: readonly { readonly code: string; readonly text: string }[]): void {
    for (const { code, text } of told) {
      if (code === sessionCodes.set) this.#settings.add(text)
      else this.#things.add('locks')
    }
  }

  /** A statement has changed the session's role, or settings of ours. */
  upset(): void {
    this.#acts = null
  }

  /** A session is over: what it had is nobody's. */
  end(session: Session): void {
    const held = this.#outside.get(session)
    if (held === undefined) return
    this.#outside.delete(session)
    this.#litter.push(...Object.keys(held.tables))
    this.#isStale = true
  }

  /** Others have temporary tables, which only we keep apart from the present session's. */
  get othersHaveTables(): boolean {
    return [...this.#outside.values()].some(({ tables }) => Object.keys(tables).length > 0)
  }

  /** Who holds an advisory lock, of all but the present session. */
  holderOf(lock: string): Session | null {
    for (const [session, { locks }] of this.#outside) {
      if (locks.some((held) => held.lock === lock)) return session
    }
    return null
  }

  /** What sessions left, when the connection is nobody's. */
  state(): SessionsState {
    const left = new Map([...this.#outside].map(([{ service }, held]) => [service, held]))
    return { settings: [...this.#settings], things: [...this.#things], left, acts: this.#acts }
  }

  reset({ settings, things, left, acts }: SessionsState): void {
    this.#inside = null
    // Whether changed rows are told is set up with the role.
    this.#acts = this.#desk.history ? null : acts
    this.#settings.clear()
    this.#things.clear()
    this.note({ settings, things })
    this.#outside.clear()
    this.#left.clear()
    for (const [service, held] of left) this.#left.set(service, held)
    this.#litter = []
    this.#isStale = false
  }

  #actFor(service: string): void {
    const { history, isShared } = this.#desk
    this.#desk.command(`reset role; ${historySql(history)}; ${actAsSql(service, isShared)}`)
  }

  #exchange(session: Session | null): void {
    const { history, isShared } = this.#desk
    const settings = ['search_path', ...this.#settings]
    if (this.#inside !== null) this.#leave(this.#inside, settings)
    const held = this.#takeHeld(session)
    const path = session === null ? null : pathOf(session.service, isShared)
    const own = { ...held, settings: { search_path: path, ...held?.settings } }
    const put = putInSql(settings, own, this.#taken(), this.#litter)
    const role = session === null ? '' : `; set role ${roleOf(session.service)}`
    this.#desk.command(`reset role; ${historySql(history)}; ${put}${role}`)
    this.#litter = []
    this.#isStale = false
  }

  #leave(session: Session, settings: readonly string[]): void {
    if (this.#acts === null) this.#actFor(session.service)
    const take = takeOutSql(settings, [...this.#things])
    const [row] = this.#desk.command(`reset role; ${take}`) as { held: Held }[]
    // The database has ended over it.
    if (row === undefined) return
    const { held } = row
    const tables = Object.keys(held.tables)
    if (session.isOpen) this.#outside.set(session, held)
    else this.#litter.push(...tables)
  }

  #takeHeld(session: Session | null): Held | undefined {
    if (session === null) return undefined
    const held = this.#outside.get(session) ?? this.#left.get(session.service)
    this.#outside.delete(session)
    this.#left.delete(session.service)
    return held
  }

  /** Locks of the sessions outside, each with whether it is exclusive. */
  #taken(): Record<string, boolean> {
    const taken: Record<string, boolean> = {}
    for (const { locks } of this.#outside.values()) {
      for (const { lock, how } of locks) taken[lock] ||= how === ''
    }
    return taken
  }
}
