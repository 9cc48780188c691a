/** Runs Orrery's own statements on a database that is used for inspection. */

import {
  PgMessageWriter,
  pgMessageTypes,
} from '../../app/simulation/postgres/wire/message-writer.ts'
import { parsePgErrorAt } from '../../app/simulation/postgres/wire/response-parser.ts'
import type { PgliteTransport } from './embedded/pglite-transport.ts'

/** Executes a statement and ignores its rows. Throws if the statement fails. */
export function executeInternalSql(port: PgliteTransport, sql: string): void {
  const wire = new PgMessageWriter(port)
  wire.query(sql)
  const length = wire.send()
  const { responseBuffer } = port
  for (let at = 0; at < length; at += 1 + responseBuffer.readInt32BE(at + 1)) {
    if (responseBuffer[at] !== pgMessageTypes.error) continue
    const { message: text, code } = parsePgErrorAt(port, at + 5)
    throw new Error(`PostgreSQL rejected "${sql.slice(0, 200)}": ${text} (${code})`)
  }
}
