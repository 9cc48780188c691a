/**
 * Emulates several sessions on one connection. A session's state (settings, advisory locks,
 * temporary tables, and prepared statements) is saved when another session runs a statement, and is
 * restored before its own next statement. Nothing is saved until some session has such state.
 */

import type { DbSession } from '../session-types.ts'
import { buildRowHistorySettingSql } from '../sql/bootstrap-sql.ts'
import type { SessionStateKind, SqlSessionEffects } from '../sql/infer-session-effects.ts'
import { buildSetRoleSql, getQuotedServiceRole, getServiceSearchPath } from '../sql/roles.ts'
import {
  buildRestoreSessionSql,
  buildSaveSessionSql,
  sessionNoticeCodes,
} from '../sql/save-restore-session.ts'
import {
  buildSessionDifferenceSql,
  isPlainSetting,
  type SettingReader,
  type SettingValues,
} from './plain-session-state.ts'

/** The saved state of a session, as returned by `orrery.take_out`. */
export interface SavedSessionState {
  readonly settings: SettingValues
  readonly locks: readonly { readonly lock: string; readonly how: string; readonly times: number }[]
  /** Maps the placeholder name of each temporary table to its original name. */
  readonly tables: Readonly<Record<string, string>>
  readonly prepared: readonly string[]
  readonly channels: readonly string[]
  /** Maps each sequence OID to its `currval`. The key `last` holds `lastval`. */
  readonly sequences: Readonly<Record<string, string>>
}

/** The state that {@link SessionMultiplexer.reset} restores. */
export interface SessionMultiplexerState {
  readonly settings: readonly string[]
  readonly stateKinds: readonly SessionStateKind[]
  /** The session state left by each service's migrations, which its first session inherits. */
  readonly left: ReadonlyMap<string, SavedSessionState>
  /** The service whose role the connection is using. */
  readonly activeService: string | null
}

/** The connection that the sessions share. */
export interface SharedSessionConnection {
  readonly isShared: boolean
  readonly history: boolean
  /**
   * Executes internal statements and returns the last rows, or no rows if the backend terminates.
   */
  command(sql: string): unknown[]
  /** Returns null if settings must be read with statements. */
  getSettingReader(): SettingReader | null
}

const noOtherState = { locks: [], tables: {}, prepared: [], channels: [], sequences: {} }

/** The pseudo-service name that represents the database owner. */
const owner = ''

/** Tracks the active session of the connection and the saved state of the other sessions. */
export class SessionMultiplexer {
  readonly #connection: SharedSessionConnection
  /** The session whose state is loaded into the connection, if any. */
  #active: DbSession | null = null
  /** The service or owner whose role is active, or null if the role must be set again. */
  #activeService: string | null = null
  /** The settings and kinds of state that any session has used. */
  readonly #settings = new Set<string>()
  readonly #stateKinds = new Set<SessionStateKind>()
  readonly #saved = new Map<DbSession, SavedSessionState>()
  readonly #inherited = new Map<string, SavedSessionState>()
  /** Temporary tables of ended sessions that must be dropped. */
  #orphanedTables: string[] = []
  /** Whether a session has ended and the connection still considers its locks to be held. */
  #isStale = false

  constructor(connection: SharedSessionConnection) {
    this.#connection = connection
  }

  /**
   * Switches to a session, or to the database owner for null. Call this only outside a transaction.
   */
  enter(session: DbSession | null): void {
    if (this.isActive(session)) return
    const service = session?.service ?? owner
    if (!this.#isStateless) this.#swap(session)
    else if (session === null) this.#connection.command('reset role')
    else if (service !== this.#activeService) this.#switchRole(service)
    this.#active = session
    this.#activeService = service
  }

  isActive(session: DbSession | null): boolean {
    const service = session?.service ?? owner
    return session === this.#active && service === this.#activeService && !this.#isStale
  }

  /** Whether no session has any state to save. */
  get #isStateless(): boolean {
    return this.#settings.size + this.#stateKinds.size === 0
  }

  /** Whether each session has its own `currval` and `lastval`. */
  get tracksSequences(): boolean {
    return this.#stateKinds.has('sequences')
  }

  /** Starts tracking the settings and state that a statement may have created. */
  trackEffects(effects: SqlSessionEffects | null): void {
    if (effects === null) return
    for (const name of effects.settings) this.#settings.add(name)
    for (const kind of effects.stateKinds) this.#stateKinds.add(kind)
  }

  /** Starts tracking the settings and locks that SQL functions reported in notices. */
  trackNotices(notices: readonly { readonly code: string; readonly text: string }[]): void {
    for (const { code, text } of notices) {
      if (code === sessionNoticeCodes.set) this.#settings.add(text)
      else this.#stateKinds.add('locks')
    }
  }

  /** Forces the role to be set again, because a statement changed the role or Orrery's settings. */
  invalidateRole(): void {
    this.#activeService = null
  }

  /** Discards the saved state of a session that has ended. */
  end(session: DbSession): void {
    const held = this.#saved.get(session)
    if (held === undefined) return
    this.#saved.delete(session)
    this.#orphanedTables.push(...Object.keys(held.tables))
    this.#isStale = true
  }

  /**
   * Whether inactive sessions have temporary tables. These share one schema with the active
   * session's tables.
   */
  get othersHaveTables(): boolean {
    return [...this.#saved.values()].some(({ tables }) => Object.keys(tables).length > 0)
  }

  /** Returns the inactive session that holds an advisory lock, if any. */
  findLockHolder(lock: string): DbSession | null {
    for (const [session, { locks }] of this.#saved) {
      if (locks.some((held) => held.lock === lock)) return session
    }
    return null
  }

  /** Captures the state of all sessions. No session may be active. */
  state(): SessionMultiplexerState {
    const left = new Map([...this.#saved].map(([{ service }, held]) => [service, held]))
    return {
      settings: [...this.#settings],
      stateKinds: [...this.#stateKinds],
      left,
      activeService: this.#activeService,
    }
  }

  reset({ settings, stateKinds, left, activeService }: SessionMultiplexerState): void {
    this.#active = null
    // Row change reporting is enabled together with the role.
    this.#activeService = this.#connection.history ? null : activeService
    this.#settings.clear()
    this.#stateKinds.clear()
    this.trackEffects({ settings, stateKinds })
    this.#saved.clear()
    this.#inherited.clear()
    for (const [service, held] of left) this.#inherited.set(service, held)
    this.#orphanedTables = []
    this.#isStale = false
  }

  #switchRole(service: string): void {
    const { history, isShared } = this.#connection
    this.#connection.command(
      `reset role; ${buildRowHistorySettingSql(history)}; ${buildSetRoleSql(service, isShared)}`,
    )
  }

  #swap(session: DbSession | null): void {
    const settings = ['search_path', ...this.#settings]
    const isPlain = this.#stateKinds.size === 0 && settings.every(isPlainSetting)
    const read = isPlain ? this.#connection.getSettingReader() : null
    if (read === null) this.#swapState(session, settings)
    else this.#swapSettings(session, settings, read)
    this.#isStale = false
  }

  #swapSettings(session: DbSession | null, names: readonly string[], read: SettingReader): void {
    const getValues = (get: SettingReader) => Object.fromEntries(names.map((it) => [it, get(it)]))
    const active = this.#active
    if (active?.isOpen) {
      if (this.#activeService === null) this.#switchRole(active.service)
      this.#saved.set(active, { ...noOtherState, settings: getValues(read) })
    }
    const { settings } = this.#takeState(session)
    const sql = buildSessionDifferenceSql(read, {
      service: session?.service ?? null,
      history: this.#connection.history,
      settings: getValues((name) => settings[name] ?? null),
    })
    if (sql !== '') this.#connection.command(sql)
  }

  #swapState(session: DbSession | null, settings: readonly string[]): void {
    const { history } = this.#connection
    if (this.#active !== null) this.#saveState(this.#active, settings)
    const restoreSql = buildRestoreSessionSql(
      settings,
      this.#takeState(session),
      this.#listHeldLocks(),
      this.#orphanedTables,
    )
    const role = session === null ? '' : `; set role ${getQuotedServiceRole(session.service)}`
    this.#connection.command(
      `reset role; ${buildRowHistorySettingSql(history)}; ${restoreSql}${role}`,
    )
    this.#orphanedTables = []
  }

  #saveState(session: DbSession, settings: readonly string[]): void {
    if (this.#activeService === null) this.#switchRole(session.service)
    const saveSql = buildSaveSessionSql(settings, [...this.#stateKinds])
    const [row] = this.#connection.command(`reset role; ${saveSql}`) as {
      held: SavedSessionState
    }[]
    // The backend terminated during the command.
    if (row === undefined) return
    const { held } = row
    const tables = Object.keys(held.tables)
    if (session.isOpen) this.#saved.set(session, held)
    else this.#orphanedTables.push(...tables)
  }

  /** Returns the state with which a session continues, or starts. */
  #takeState(session: DbSession | null): Pick<SavedSessionState, 'settings'> {
    if (session === null) return { settings: { search_path: null } }
    const held = this.#saved.get(session) ?? this.#inherited.get(session.service)
    this.#saved.delete(session)
    this.#inherited.delete(session.service)
    const path = getServiceSearchPath(session.service, this.#connection.isShared)
    return { ...held, settings: { search_path: path, ...held?.settings } }
  }

  /** Maps each lock held by an inactive session to whether it is exclusive. */
  #listHeldLocks(): Record<string, boolean> {
    const taken: Record<string, boolean> = {}
    for (const { locks } of this.#saved.values()) {
      for (const { lock, how } of locks) taken[lock] ||= how === ''
    }
    return taken
  }
}
