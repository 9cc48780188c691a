/**
 * A synchronous byte channel to PostgreSQL. The lab process implements it on PGlite's WebAssembly,
 * and its users can be in the services' realm.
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
  /** The virtual time that statements have spent polling the clock since {@link clock}. */
  readonly waitedUs: number
}

/**
 * The time that migrations see. It is not a whole millisecond, because `now()` has microseconds in
 * production and therefore does not survive a round trip through a `Date`.
 */
export const migrationTimeUs = 1
