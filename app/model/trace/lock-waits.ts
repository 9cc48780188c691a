/** Reads the `block` events of a trace, which record that a statement waits for a lock. */

export interface LockIdentity {
  readonly lock: 'row' | 'table' | 'advisory' | 'other'
  /** The table if it is known, the key of an advisory lock, or else the `locktype` of `pg_locks`. */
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
