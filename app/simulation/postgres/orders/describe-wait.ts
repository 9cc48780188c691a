/** Finds out for what a session waits, in which mode, and who is in its way. */

import { type OrderWait, rowLockTypes } from '../../../model/protocol/order-types.ts'
import { lockModes } from '../wire/cluster-interface.ts'
import type { OrderDatabase } from './order-database.ts'

/** The mode of a tuple lock in `pg_locks` stands for a row-level mode. */
const keyShareMode = 'AccessShareLock'

interface AwaitedRow {
  readonly table: string
  /** Such as `id = 1`. It is absent if the table has no primary key, or if it cannot be read. */
  readonly key: string | undefined
  readonly mode: string
}

/** A session holds or awaits a tuple lock on the row for which it waits, unless it only inserts. */
function findAwaitedRow(database: OrderDatabase, processId: number): AwaitedRow | undefined {
  const [lock] = database.observe(`
    select relation::regclass, format('(%s,%s)', page, tuple), mode,
      (select string_agg(format('%L || %I::text', attname || ' = ', attname), ' || '', '' || ' order by attnum)
       from pg_index join pg_attribute on attrelid = indrelid and attnum = any (indkey)
       where indrelid = own.relation and indisprimary and not exists (
         select from pg_locks
         where relation = own.relation and locktype = 'relation' and mode = 'AccessExclusiveLock'))
    from pg_locks own where pid = ${processId} and locktype = 'tuple'`)[0]!.rows
  if (lock === undefined) return undefined
  const [table, position, mode, keySql] = lock
  const query = `select ${keySql} from only ${table} where ctid = '${position}'`
  const key = keySql && database.observe(query)[0]!.rows[0]?.[0]
  return { table: table!, key: key ?? undefined, mode: mode! }
}

/** PostgreSQL does not always record the table of a row, but a locking query names it. */
function narrowTables(candidates: readonly string[], sql: string): readonly string[] {
  if (!/^select\b.*\bfor\s+(update|share|no\s+key|key)\b/is.test(sql)) return candidates
  const words = new Set(sql.toLowerCase().match(/\w+/g))
  const named = candidates.filter((name) => words.has(name.toLowerCase()))
  return named.length > 0 ? named : candidates
}

export function describeWait(database: OrderDatabase, processId: number, sql: string): OrderWait {
  const lock = database.port.findAwaitedLock(processId)
  if (lock === null) return { holders: [] }
  const { type, mode, key, relationIds, blockerIds, isQueued } = lock
  const holders = blockerIds.flatMap(
    (id) => database.file.sessions[database.processIds.indexOf(id)]?.name ?? [],
  )
  const [names, modes] = database.observe(`
    select relname, relkind from pg_class where oid = any ('{${relationIds}}') and relkind <> 'i' order by 1;
    select pid, mode, granted from pg_locks
    where relation = any ('{${relationIds}}') and locktype = 'relation' and pid = any ('{${blockerIds}}')`)
  const candidates = names!.rows
    .filter(([, kind]) => kind !== 'S' || type === 'relation')
    .map(([name]) => name!)
  const tables = narrowTables(candidates, sql)
  // A session can hold several modes, of which the strongest one is in the way.
  const theirs = modes!.rows
    .filter(([, , granted]) => (granted === 't') !== isQueued)
    .map(([, held]) => held!)
    .sort((a, b) => lockModes.indexOf(a) - lockModes.indexOf(b))
    .at(-1)
  const wait = { type, mode, holders }
  if (type === 'advisory') return { ...wait, key: String(key) }
  if (type === 'relation')
    return {
      ...wait,
      tables,
      ...(theirs && { blockingMode: theirs }),
      ...(isQueued && { isQueued }),
    }
  if (!rowLockTypes.includes(type)) return wait
  const row = findAwaitedRow(database, processId)
  const isForeignKey = row?.mode === keyShareMode && !/\bkey\s+share\b/i.test(sql)
  return {
    ...wait,
    tables: row ? [row.table] : tables,
    ...(row?.key && { key: row.key }),
    ...(isForeignKey && { isForeignKey }),
  }
}
