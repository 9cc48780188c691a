/**
 * Test helpers for the embedded database: a cached image, raw queries, and a hash of the complete
 * state.
 */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { imageBootstrapSql } from '../../../app/simulation/postgres/sql/bootstrap-sql.ts'
import { PgMessageWriter } from '../../../app/simulation/postgres/wire/message-writer.ts'
import { buildPostgresImage } from './build-startup-image.ts'
import type { EmbeddedDatabase } from './database.ts'
import { stackRange } from './pglite-internals.ts'
import type { EmscriptenFileNode } from './pglite-types.ts'

/**
 * Returns the image for the current sources, cached in the temporary directory under their hash.
 */
export async function loadTestPostgresImage(): Promise<Uint8Array> {
  const hash = createHash('sha256').update(imageBootstrapSql)
  const folder = new URL('.', import.meta.url)
  for (const name of readdirSync(folder).sort())
    if (!name.includes('test')) hash.update(readFileSync(new URL(name, folder)))
  const file = path.join(os.tmpdir(), `orrery-image-${hash.digest('hex').slice(0, 16)}`)
  if (!existsSync(file)) {
    const image = await buildPostgresImage()
    writeFileSync(`${file}-${process.pid}`, image)
    renameSync(`${file}-${process.pid}`, file)
  }
  return readFileSync(file)
}

/** Sends one simple query and returns the raw response. */
export function queryRawBytes({ port }: EmbeddedDatabase, sql: string): Uint8Array {
  const wire = new PgMessageWriter(port)
  wire.query(sql)
  return port.responseBuffer.subarray(0, wire.send())
}

/** Sends a query and returns the printable parts of the response. */
export const queryPrintableText = (database: EmbeddedDatabase, sql: string): string =>
  Buffer.from(queryRawBytes(database, sql))
    .toString('latin1')
    .replace(/[^\x20-\x7e]+/g, '|')

/** Hashes the used memory and every file, directory, and descriptor. */
export function hashDatabaseState({ instance }: Pick<EmbeddedDatabase, 'instance'>): string {
  const { module, system } = instance!
  const { FS } = module
  const hash = createHash('sha256').update(JSON.stringify(system.state))
  const ranges = [...system.processes.listPrivateRanges(), ...system.processes.listOwnedRanges()]
  // How deep the stack has ever been is not part of the state.
  for (const { from, to } of [...ranges, system.shared.usedRange])
    hash.update(system.memory.bytes.subarray(to === stackRange.to ? stackRange.from : from, to))
  const walk = (folder: EmscriptenFileNode, at: string) => {
    for (const [name, node] of Object.entries(
      folder.contents as Record<string, EmscriptenFileNode>,
    )) {
      hash.update(`${at}/${name} ${node.id} ${node.mode} ${node.usedBytes}\n`)
      if (FS.isDir(node.mode)) walk(node, `${at}/${name}`)
      else if (FS.isFile(node.mode)) {
        hash.update((node.contents as Uint8Array).subarray(0, node.usedBytes))
      }
    }
  }
  for (const folder of ['/pglite/data', '/tmp', '/dev/shm', '/home']) {
    walk(FS.lookupPath(folder).node, folder)
  }
  for (const stream of FS.streams) {
    if (!stream) continue
    const { fd, node, path: file, position, flags } = stream
    hash.update(`${fd} ${node.id} ${file} ${position} ${flags}\n`)
  }
  return hash.digest('hex')
}
