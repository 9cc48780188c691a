/**
 * A synchronous byte channel to PostgreSQL, which is all that a database actor needs. The lab
 * process implements it on PGlite's WebAssembly, and the actor runs in the services' realm.
 */
export interface PostgresTransport {
  /** The request buffer, which the actor fills before {@link exec}. Growing replaces it. */
  requestBuffer: Uint8Array
  /** The response to the last {@link exec}. Growing replaces this buffer. */
  responseBuffer: Uint8Array
  /**
   * Executes `out[0..length)` and returns the number of bytes in `responseBuffer`. Throws if the
   * backend has terminated.
   */
  exec(length: number): number
  /** Grows `requestBuffer` to at least `bytes`, preserving its contents. */
  grow(bytes: number): void
  /** Decodes `answer[from..to)` as UTF-8. */
  text(from: number, to: number): string
  /** Writes UTF-8 at `out[at]` and returns its length in bytes. */
  write(text: string, at: number): number
  /** Sets PostgreSQL's clock, in virtual microseconds since the start of the run. */
  clock(timeUs: number): void
  /**
   * Restores the database to its initial state to simulate the replacement of a lost disk, and
   * reseeds its randomness from `timeUs`. Returns false if the database cannot be restored.
   */
  rewind(timeUs: number): boolean
  /** The virtual time that statements have spent polling the clock since {@link clock}. */
  readonly waitedUs: number
  /**
   * A version marker that changes with each committed catalog change, if the port can detect that.
   */
  readonly catalogVersion?: number
  /** The next transaction ID, if the port can read it. PostgreSQL assigns one at a first write. */
  readonly nextTransactionId?: number
  /**
   * Starts or continues to count the executed statements that access a table, including those in
   * functions, and returns the total. Call it before and after each request that it should cover.
   */
  countTableStatements?(): number
  /** Returns a setting in its base unit, or null if it is unknown. This sends no statement. */
  readSetting?(name: string): string | null
  /** The reader sends no statement. It is valid until the schema changes or is restored. */
  createCounterReader?(relations: readonly RelationFile[]): RelationCounterReader
}

export interface RelationFile {
  readonly id: number
  /** The result of `pg_relation_filepath`. */
  readonly path: string | null
}

/** The statistics of a table, index, or sequence over the life of the database. */
export interface RelationCounters {
  /** Buffer accesses, whether or not the page was in memory. */
  readonly accesses: number
  /** The rows that sequential scans of a table have read, or the entries read from an index. */
  readonly examined: number
  readonly inserted: number
  /** Rows updated or deleted. */
  readonly changed: number
  /** The current size. */
  readonly pages: number
}

/** `isIdle` tells whether the connection is outside a transaction. */
export type RelationCounterReader = (isIdle: boolean) => readonly RelationCounters[]

/**
 * The time that migrations see. It is not a whole millisecond, because `now()` has microseconds in
 * production and therefore does not survive a round trip through a `Date`.
 */
export const migrationTimeUs = 1
