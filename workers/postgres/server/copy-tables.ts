/** Tables of a real server taken out, by COPY. */
import { quotedName, schemaOf } from '../../../app/postgres/sql/roles.ts'
import { message, Wire } from '../../../app/postgres/wire/message-writer.ts'
import { type CopiedTable, type Owners, tablesSql } from '../copy-tables.ts'
import { messagesIn } from './connection.ts'
import type { LineBuffers } from './connection-buffers.ts'
import { rowsOf } from './reset-tables.ts'

const copyData = 100

/** The tables whose names are wanted, as they are for everybody. */
export function copyTables(
  port: LineBuffers,
  { services, isShared }: Owners,
  names: ReadonlySet<string>,
): CopiedTable[] {
  return rowsOf(port, tablesSql).flatMap((row) => {
    const [schema, table, columns] = row as [string, string, string | null]
    const service = services.find((one) => schemaOf(one, isShared) === schema)
    if (service === undefined || columns === null || !names.has(table)) return []
    const place = `${quotedName(schema)}.${quotedName(table)}`
    const wire = new Wire(port)
    wire.query(`copy (select * from ${place}) to stdout`)
    wire.send()
    const parts = [...messagesIn(port.answer)]
    if (parts.some(({ kind }) => kind === message.error)) return []
    const rows = parts.filter(({ kind }) => kind === copyData).map(({ body }) => body)
    return { service, table, columns, rows: new Uint8Array(Buffer.concat(rows)) }
  })
}
