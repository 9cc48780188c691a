/** Reads the `block` events of a trace, which record that a statement waits for a lock. */
import { EventKind } from './format.ts'
import type { TraceReader } from './reader.ts'
import { formatTime } from './text/format-value.ts'

export interface LockIdentity {
  readonly lock: 'row' | 'table' | 'advisory' | 'other'
  /** The table if it is known, the key of an advisory lock, or the `locktype` of `pg_locks`. */
  readonly name?: string
}

export interface LockWaitPayload extends LockIdentity {
  /** What holds the lock. Outside a transaction, only an advisory lock outlasts its statement. */
  readonly holder: 'transaction' | 'statement' | 'session'
  /** The number of further holders, if the lock is shared. */
  readonly others?: number
  /** Set if the holder does not have the lock yet, and is only ahead in its queue. */
  readonly isQueued?: true
}

/** Returns a phrase such as "a row lock in accounts". */
export function describeLock({ lock, name }: LockIdentity): string {
  switch (lock) {
    case 'row':
      return name === undefined ? 'a row lock' : `a row lock in ${name}`
    case 'table':
      return name === undefined ? 'a table lock' : `a table lock on ${name}`
    case 'advisory':
      return `the advisory lock ${name}`
    default:
      return `a lock of the type ${name}`
  }
}

/** A wait whose holder has a name, such as that of its instance or its request. */
export interface NamedLockWait extends LockWaitPayload {
  /** It is absent if the trace does not have the holder's statement. */
  readonly owner?: { readonly name: string; readonly sinceUs: number }
}

/** Returns the `query` row that identifies the holder in a `block` event, or 0 if it is unknown. */
export function findHolderRow(trace: TraceReader, row: number): number {
  const holderRow = trace.value(row)
  // A trace from a file can refer to a row that does not exist.
  return Number.isInteger(holderRow) && holderRow >= 1 && holderRow < row ? holderRow : 0
}

/** Reads a `block` event. The holder has the name of its instance. */
export function readLockWait(trace: TraceReader, row: number): NamedLockWait {
  const payload = trace.payload(row) as LockWaitPayload
  const holderRow = findHolderRow(trace, row)
  if (holderRow === 0) return { ...payload }
  const { name } = trace.lane(trace.instance(holderRow))
  return { ...payload, owner: { name, sinceUs: trace.time(holderRow) } }
}

/** Returns the `block` events of the statement that the `query` event at a row has sent. */
export function listBlockRows(trace: TraceReader, queryRow: number): number[] {
  const rows: number[] = []
  if (queryRow === 0 || trace.kind(queryRow) !== EventKind.query) return rows
  for (let row = queryRow + 1; row <= trace.count; row++) {
    if (trace.parent(row) !== queryRow) continue
    const kind = trace.kind(row)
    if (kind === EventKind.block) rows.push(row)
    else if (kind === EventKind.execute) break
  }
  return rows
}

/**
 * A lock can change hands while a statement waits. Returns the one of its `block` events that
 * lasts the longest, given the row at which the statement ends, or 0 if it never does.
 */
export function findLongestBlock(
  trace: TraceReader,
  blockRows: readonly number[],
  endRow: number,
): number | undefined {
  const durations = blockRows.map(
    (row, index) => trace.time(blockRows[index + 1] ?? (endRow || trace.count)) - trace.time(row),
  )
  return blockRows[durations.indexOf(Math.max(...durations))]
}

function describeHolder({ holder, owner }: NamedLockWait): string {
  if (owner === undefined) return 'another transaction'
  if (holder === 'session') return `a session of ${owner.name}`
  const verb = holder === 'statement' ? 'sent' : 'began'
  return `the ${holder} that ${owner.name} ${verb} at ${formatTime(owner.sinceUs)}`
}

/**
 * Returns a phrase such as "a row lock in accounts, held by the transaction that bank began at
 * 100.5 ms".
 */
export function describeAwaitedLock(wait: NamedLockWait): string {
  const relation = wait.isQueued ? 'queued behind' : 'held by'
  const others = wait.others ? ` and ${wait.others} more` : ''
  return `${describeLock(wait)}, ${relation} ${describeHolder(wait)}${others}`
}
