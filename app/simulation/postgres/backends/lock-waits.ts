/** Asks PostgreSQL what a backend waits for, and describes the answer. */
import {
  describeLock,
  type LockIdentity,
  type LockWaitPayload,
} from '../../../model/trace/lock-waits.ts'
import type { LockWait } from '../session-types.ts'
import type { OwnerConnection } from '../tables/owner-connection.ts'

interface AwaitedLock {
  readonly type: string
  /** The relation of the lock or, for a row, the tables that the row can belong to. */
  readonly relations: readonly string[]
  readonly key: string
  /** The process IDs of the backends that hold the lock or are ahead in its queue. */
  readonly blockers: readonly number[]
  /** The process IDs of the backends that hold the lock. */
  readonly holders: readonly number[]
}

/**
 * A statement that wants a locked row waits for the transaction that locked it. While it waits, it
 * usually holds the row's tuple lock. Otherwise, the row is in a table that both sessions write.
 * Later statements wait for that tuple lock, so the row's holder is what blocks the first in line.
 * The search path excludes the functions of services, which could overload the built-in ones.
 */
const buildAwaitedLockSql = (processId: number): string => `
set local search_path = pg_catalog, pg_temp;
with locks as materialized (
  select *, concat_ws(' ', locktype, relation, page, tuple, virtualxid, transactionid, classid,
    objid, objsubid) as tag from pg_locks
), own as (select * from locks where pid = ${processId})
select locktype as type, blockers,
  array(select holder from locks held, unnest(case held.locktype
      when 'tuple' then pg_blocking_pids(held.pid) else array[held.pid] end) holder
    where held.granted and held.tag = awaited.tag and held.pid = any (blockers)
      and holder <> ${processId}) as holders,
  case objsubid when 1 then (classid::bigint << 32 | objid::bigint)::text
    else concat('(', classid::integer, ', ', objid::integer, ')') end as key,
  array(select relname::text from pg_class where relkind <> 'i' and oid = any (coalesce(
    nullif(array_remove(array[awaited.relation], null), '{}'),
    (select array_agg(relation) from own where locktype = 'tuple'),
    array(select relation from own where mode in ('RowShareLock', 'RowExclusiveLock')
      intersect select relation from locks where pid = any (blockers) and mode <> 'AccessShareLock')
  ))) as relations
from own awaited, pg_blocking_pids(${processId}) blockers where not granted`

function identifyLock({ type, relations, key }: AwaitedLock): LockIdentity {
  const table = relations.length === 1 && { name: relations[0]! }
  switch (type) {
    case 'advisory':
      return { lock: 'advisory', name: key }
    case 'transactionid':
    case 'tuple':
      return { lock: 'row', ...table }
    case 'relation':
      return { lock: 'table', ...table }
    default:
      return { lock: 'other', name: type }
  }
}

/** Returns null if the backend does not wait for a lock. */
export function findLockWait(
  owner: OwnerConnection,
  processId: number,
  findHolder: (processId: number) => LockWait['holders'][number] | undefined,
): LockWait | null {
  const [awaited] = owner.query(buildAwaitedLockSql(processId)) as AwaitedLock[]
  if (awaited === undefined) return null
  const isQueued = awaited.holders.length === 0
  const holders = [...new Set(isQueued ? awaited.blockers : awaited.holders)]
    .flatMap((id) => findHolder(id) ?? [])
    .sort((a, b) => a.row - b.row)
  return { ...identifyLock(awaited), isAdvisory: awaited.type === 'advisory', isQueued, holders }
}

/** Returns the value and the payload of the `block` event that records a wait. */
export function createBlockEvent({ lock, name, isAdvisory, isQueued, holders }: LockWait): {
  readonly value: number
  readonly payload: LockWaitPayload
} {
  const [first] = holders
  const holderOutsideTransaction = isAdvisory ? 'session' : 'statement'
  const payload: LockWaitPayload = {
    lock,
    ...(name !== undefined && { name }),
    holder: first?.transaction === null ? holderOutsideTransaction : 'transaction',
    ...(holders.length > 1 && { others: holders.length - 1 }),
    ...(isQueued && first !== undefined && { isQueued }),
  }
  return { value: first?.row ?? 0, payload }
}

/** Returns a phrase that starts with "waits". */
export function describeLockWait(wait: LockWait): string {
  const names = wait.holders.map(({ session, transaction }) => {
    if (transaction === null || transaction.line === 0) return session.instance
    return `${session.instance} in the transaction opened at ${session.describeLine(transaction.line)}`
  })
  return `waits for ${describeLock(wait)}, behind ${[...new Set(names)].join(' and ') || 'another session'}`
}
