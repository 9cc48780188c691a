/** Reads the `block` events of a trace, which record that a statement waits for a lock. */

export interface LockWaitPayload {
  /** A phrase such as "a row lock in accounts". */
  readonly lock: string
  /** What holds the lock. Outside a transaction, only an advisory lock outlasts its statement. */
  readonly holder: 'transaction' | 'statement' | 'session'
  /** The number of further holders, if the lock is shared. */
  readonly others?: number
  /** Set if the holder does not have the lock yet, and is only ahead in its queue. */
  readonly isQueued?: true
}
