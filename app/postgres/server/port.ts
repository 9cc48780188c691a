/**
 * What the actor of a real server needs of it: several connections, of which one at a time is sent
 * something, and the knowledge of who has answered and who waits.
 */
import type { PostgresPort } from '../wire/port.ts'

/** One connection. `exec` only sends; {@link ServerPort.settle} waits. */
export interface LinePort extends PostgresPort {
  /** Bytes of `answer` that came back last. */
  readonly answered: number
  /** Number of the server's process, as its errors name it. */
  readonly process: number
}

/** A server in whose one database all connections are. */
export interface ServerPort {
  /** False where nobody can be kept from going on: who is first is then the machine's choice. */
  readonly isRepeatable: boolean
  /** Connections of an instance; statements beyond them queue at the instance. */
  readonly connections: number
  /** Opens a fresh session under the service's own login and runs `sql` in it. */
  open(service: string, sql: string): LinePort
  /** Gives up one that waits for nothing; what it had is let go, so {@link settle} comes next. */
  leave(line: LinePort): void
  /**
   * Waits until every connection has answered or waits for a lock; the ones that have answered
   * since the last time, in order. Of several that one commit sets free, the seed says who is
   * first. Throws when the server is gone.
   */
  settle(): readonly LinePort[]
  /** Gives up the statement a connection waits with; then {@link settle}. */
  cancel(line: LinePort): void
  /** Whose locks a connection waits for. */
  blockersOf(line: LinePort): readonly LinePort[]
  /** Ends whatever is open on any connection, so that all tables can be read. */
  rest(): void
  /** What a statement did cannot be taken back by filling the tables again. */
  spoil(): void
}
