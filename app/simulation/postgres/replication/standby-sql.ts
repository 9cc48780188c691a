/** Makes SQL that depends on streaming replication behave as it does with a hot standby. */
import { runEpochMs } from '../../../model/protocol/run-epoch.ts'
import type { DatabaseJob } from '../session-types.ts'
import { classifyStatement } from '../sql/classify-statement.ts'
import { tokenizeSqlStatements } from '../sql/tokenizer.ts'
import { createPgError, type DatabaseErrorFields } from '../wire/response-parser.ts'

/** Maps the names of functions without arguments to SQL for their current values. */
type FunctionValues = ReadonlyMap<string, string>

const primaryFunctions = [
  'pg_current_wal_lsn',
  'pg_current_wal_insert_lsn',
  'pg_current_wal_flush_lsn',
]
export const replicationFunctionPattern =
  /\bpg_(?:current_wal_|last_wal_|last_xact_replay|is_in_recovery)/i
const callPattern = /--[^\n]*|'[^']*'|(?:\bpg_catalog\.)?"?\b(pg_\w+)"?\s*\(\s*\)/gi

const firstLsn = 0x1000000

const formatLsn = (offset: number): string => `pg_lsn '0/0' + ${firstLsn + offset}`

export const getPrimaryValues = (offset: number): FunctionValues =>
  new Map(primaryFunctions.map((name) => [name, formatLsn(offset)]))

/** The offsets are in bytes. `committedUs` is the commit time of the last applied transaction. */
export function getStandbyValues(
  received: number,
  applied: number,
  committedUs?: number,
): FunctionValues {
  const time = `to_timestamp(${runEpochMs / 1000}) + interval '1 microsecond' * ${committedUs ?? 'null'}::float8`
  return new Map([
    ['pg_is_in_recovery', 'true'],
    ['pg_last_wal_receive_lsn', formatLsn(received)],
    ['pg_last_wal_replay_lsn', formatLsn(applied)],
    ['pg_last_xact_replay_timestamp', time],
  ])
}

/** Replaces the calls in a job's statement with subqueries that have the same column names. */
export function substituteFunctions(job: DatabaseJob, getValues: () => FunctionValues): void {
  if (job.control !== 'none' || !replicationFunctionPattern.test(job.sql)) return
  if (/^(?:create|alter|prepare)$/.test(classifyStatement(job.sql).command)) return
  const values = getValues()
  const sql = job.sql.replace(callPattern, (call, name: string = '') => {
    const value = values.get(name.toLowerCase())
    return value === undefined ? call : `(select ${value} as ${name})`
  })
  // A prepared statement would keep the first values.
  const driverOptions = job.driverOptions && { ...job.driverOptions, name: undefined }
  if (sql !== job.sql) Object.assign(job, { sql, driverOptions })
}

const transactionModePattern =
  /^\s*set\s+(?:local\s+|session\s+)?(?:characteristics|(?:default_)?transaction)/i
const readWriteError = createPgError(
  '0A000',
  'cannot set transaction read-write mode during recovery',
)

/** Returns the error for what a read-only transaction permits but a hot standby does not. */
export function findStandbyError({ control, sql }: DatabaseJob): DatabaseErrorFields | undefined {
  const { command } = classifyStatement(sql)
  if (/^(?:vacuum|analyze|reindex|cluster|repack|notify|listen)$/.test(command))
    return createPgError('25006', `cannot execute ${command.toUpperCase()} during recovery`)
  if (/\bpg_notify\s*\(/i.test(sql))
    return createPgError('25006', 'cannot execute NOTIFY during recovery')
  if (command === 'lock' && !/\b(?:access\s+share|in\s+row\s+\w+)\s+mode/i.test(sql))
    return createPgError('25006', 'cannot execute LOCK TABLE during recovery')
  if (/\bset_config\s*\(\s*'\w*transaction_read_only/i.test(sql)) return readWriteError
  if (control === 'begin' || (command === 'set' && transactionModePattern.test(sql))) {
    if (/serializable/i.test(sql)) {
      const hint = 'You can use REPEATABLE READ instead.'
      return createPgError('0A000', 'cannot use serializable mode in a hot standby', hint)
    }
    if (/read\s+write|read_only\W+(?:to\W+)?(?:off|false|no|0)/i.test(sql)) return readWriteError
  }
  if (!replicationFunctionPattern.test(sql)) return undefined
  const [tokens = []] = tokenizeSqlStatements(sql)
  // A statement that asks for the server's role calls only the functions of that role.
  if (
    tokens.includes('pg_is_in_recovery') ||
    !primaryFunctions.some((name) => tokens.includes(name))
  )
    return undefined
  const hint = 'WAL control functions cannot be executed during recovery.'
  return createPgError('55000', 'recovery is in progress', hint)
}
