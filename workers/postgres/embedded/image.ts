/**
 * The image every database comes from: a Postgres that has been started, made once by the build. It
 * is the same to the byte wherever it is built, or runs on two machines could differ.
 */

import { createRequire } from 'node:module'
import { installedSql } from '../../../app/postgres/sql/bootstrap-sql.ts'
import { Wire } from '../../../app/postgres/wire/message-writer.ts'
import { runEpochMs } from '../../../app/protocol/run-epoch.ts'
import { replaceImports, Surroundings } from './deterministic-env.ts'
import { freeze } from './image-format.ts'
import { type Started, startPostgres } from './pglite-module.ts'
import { type WasmImports, wasm } from './pglite-types.ts'
import { PglitePort } from './port.ts'

/** Segments of the write-ahead log of 1 MB instead of 16: they lie in memory. */
const initdbParameters = ['--wal-segsize=1', '-c', 'min_wal_size=2MB', '-c', 'max_wal_size=2MB']

/** Nothing connects to the templates, and each is a quarter of the image. */
const slimming = [
  'alter database template1 is_template false',
  'alter database template0 is_template false',
  'drop database template1',
  'drop database template0',
]

/**
 * The C library of WebAssembly knows no language, and would sort by codes whatever is asked for;
 * the ICU that comes with this Postgres has the order of English.
 */
const english = `
  update pg_collation set collprovider = 'i', colllocale = 'en-US', collcollate = null, collctype = null
  where collname like 'en_US%'`

/** Builds the image; takes a few seconds. While its first half runs, this process has no clock. */
export async function buildImage(): Promise<Uint8Array> {
  const outside = new Surroundings()
  return freeze(await startReady(outside), outside)
}

/** Starts the Postgres that the image holds. */
export async function startReady(outside: Surroundings): Promise<Started> {
  const started = await startPostgres(await buildFolder(), outside)
  const port = new PglitePort(started.module, outside)
  // A library loaded after a snapshot would be half forgotten by restoring it.
  for (const name of ['dict_snowball', 'plpgsql']) {
    const wire = new Wire(port)
    wire.query(`load '${name}'`)
    wire.send()
  }
  return started
}

/** The data folder, as a tar. */
async function buildFolder(): Promise<Uint8Array> {
  const first = await withoutOutside(initialise)
  const { pg } = await startPostgres(first, new Surroundings())
  await pg.exec(english)
  for (const statement of slimming) await pg.exec(statement)
  await pg.exec(installedSql)
  // Twice: the first makes the log before it superfluous, the second removes it.
  await pg.exec('checkpoint')
  await pg.exec('checkpoint')
  return dump(pg)
}

async function initialise(): Promise<Uint8Array> {
  const { PGlite } = await import('@electric-sql/pglite')
  return dump(await PGlite.create({ initDbStartParams: initdbParameters }))
}

async function dump(pg: { dumpDataDir(how: 'none'): Promise<Blob> }): Promise<Uint8Array> {
  return new Uint8Array(await (await pg.dumpDataDir('none')).arrayBuffer())
}

/**
 * Runs `work` with this process's clock and randomness replaced. PGlite's initialisation starts an
 * instance of its own, which an extension cannot reach as `startPostgres` does.
 */
async function withoutOutside<T>(work: () => Promise<T>): Promise<T> {
  const outside = new Surroundings()
  const crypto = createRequire(import.meta.url)('node:crypto') as {
    randomFillSync(bytes: Uint8Array): Uint8Array
  }
  const { instantiate } = wasm
  const { now } = Date
  const { randomFillSync } = crypto
  wasm.instantiate = (module, imports: WasmImports) => {
    if (imports?.env?._dlopen_js !== undefined) replaceImports(imports, outside)
    return instantiate.call(wasm, module, imports)
  }
  Date.now = () => runEpochMs
  crypto.randomFillSync = (bytes) => {
    outside.fill(bytes)
    return bytes
  }
  try {
    return await work()
  } finally {
    wasm.instantiate = instantiate
    Date.now = now
    crypto.randomFillSync = randomFillSync
  }
}
