/**
 * Saves and restores a session whose only state is the settings that a connection pool usually
 * has. The SQL functions that handle every kind of state take longer than most statements.
 */
import { rowHistorySettingName } from '../sql/bootstrap-sql.ts'
import { getQuotedServiceRole, getServiceLogin } from '../sql/roles.ts'
import { buildSetSettingSql } from '../sql/save-restore-session.ts'
import { pgTimeoutSettingNames } from '../timeouts.ts'

export type SettingReader = (name: string) => string | null
export type SettingValues = Readonly<Record<string, string | null>>

/** The stored value of these settings is all that is needed to restore them. */
const plainSettings: ReadonlySet<string> = new Set([
  ...pgTimeoutSettingNames,
  'application_name',
  'search_path',
])

export const isPlainSetting = (name: string): boolean => plainSettings.has(name)

/**
 * Whether SQL can tell which internal statements have preceded it. Those statements also read the
 * clock, which advances after a number of readings, and they appear in PostgreSQL's statistics.
 */
export const observesInternalStatements = (sql: string): boolean =>
  /clock_timestamp|timeofday|uuidv7|\bexplain\b|pg_stat|pg_locks|pg_settings|pg_show_all/i.test(sql)

interface SessionTarget {
  /** Null stands for the database owner. */
  readonly service: string | null
  readonly history: boolean
  /** A setting that is null is reset. */
  readonly settings: SettingValues
}

/** Returns the SQL that sets whatever differs from the target. It is empty if nothing does. */
export function buildSessionDifferenceSql(
  read: SettingReader,
  { service, history, settings }: SessionTarget,
): string {
  const changes = Object.entries({ [rowHistorySettingName]: history ? 'on' : 'off', ...settings })
    .filter(([name, value]) => value === null || read(name) !== value)
    .map(([name, value]) => buildSetSettingSql(name, value))
  if (read('role') !== (service === null ? 'none' : getServiceLogin(service)))
    changes.push(service === null ? 'reset role' : `set role ${getQuotedServiceRole(service)}`)
  return changes.join('; ')
}
