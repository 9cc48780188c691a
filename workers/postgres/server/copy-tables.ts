import { quotedName, schemaOf } from '../../../app/postgres/sql/roles.ts'
import { message, Wire } from '../../../app/postgres/wire/message-writer.ts'
import { type CopiedTable, type Owners, tablesSql } from '../copy-tables.ts'
import { messagesIn } from './connection.ts'
import type { LineBuffers } from './connection-buffers.ts'
import { rowsOf } from './reset-tables.ts'

const copyData = 100

/** Copies the committed rows of the named tables from a server, using COPY. */
export function copyTables(
  port: LineBuffers,
  { services, isShared }: Owners,
  names: ReadonlySet<string>,
): CopiedTable[] {
  return rowsOf(port, tablesSql).flatMap((row) => {
    const [schema, table, columns] = row as [string, string, string | null]
    const service = services.find((candidate) => schemaOf(candidate, isShared) === schema)
    if (service === undefined || columns === null || !names.has(table)) return []
    const qualifiedName = `${quotedName(schema)}.${quotedName(table)}`
    const wire = new Wire(port)
    wire.query(`copy (select * from ${qualifiedName}) to stdout`)
    wire.send()
    const messages = [...messagesIn(port.answer)]
    if (messages.some(({ kind }) => kind === message.error)) return []
    const rows = messages.filter(({ kind }) => kind === copyData).map(({ body }) => body)
    return { service, table, columns, rows: new Uint8Array(Buffer.concat(rows)) }
  })
}
