/**
 * Builds the image from which every embedded database boots: a running PostgreSQL instance. The
 * image must be byte-identical wherever it is built, or runs on two machines could differ.
 */

import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import { fixedEpochMs } from '../../../app/model/protocol/run-epoch.ts'
import { imageBootstrapSql } from '../../../app/simulation/postgres/sql/bootstrap-sql.ts'
import { DeterministicEnv, installDeterministicImports } from './deterministic-env.ts'
import { serializePostgresImage } from './image-format.ts'
import { addresses, offsets, pinnedWasmHash } from './pglite-internals.ts'
import { readPgliteFile, type StartedPgliteInstance, startPostgres } from './pglite-module.ts'
import { type WasmImports, webAssemblyApi } from './pglite-types.ts'

/** WAL segments are 1 MB instead of 16 MB, because they are stored in memory. */
const initdbParameters = ['--wal-segsize=1', '-c', 'min_wal_size=2MB', '-c', 'max_wal_size=2MB']

/** Nothing connects to the template databases, and each takes a quarter of the image. */
const dropTemplatesSql = [
  'alter database template1 is_template false',
  'alter database template0 is_template false',
  'drop database template1',
  'drop database template0',
]

/**
 * The WebAssembly C library has no locales and always sorts by code point. The bundled ICU supports
 * English, so the en_US collations use it.
 */
const englishCollationSql = `
  update pg_collation set collprovider = 'i', colllocale = 'en-US', collcollate = null, collctype = null
  where collname like 'en_US%'`

/**
 * Builds the image, which takes a few seconds. The process's clock is frozen while `initdb` runs.
 * Only tests pass further settings.
 */
export async function buildPostgresImage(settings: readonly string[] = []): Promise<Uint8Array> {
  assertPinnedWasm(readPgliteFile('pglite.wasm'))
  return serializePostgresImage(await startPostgresForImage(settings))
}

export function assertPinnedWasm(file: Uint8Array): void {
  if (createHash('sha256').update(file).digest('hex') === pinnedWasmHash) return
  throw new Error(
    'The installed pglite.wasm is not the file whose internals Orrery uses. Run `npm ci`, or follow workers/postgres/embedded/README.md to upgrade PGlite.',
  )
}

/** Starts the PostgreSQL instance that the image contains. */
export async function startPostgresForImage(
  settings: readonly string[] = [],
): Promise<StartedPgliteInstance> {
  const started = await startPostgres(await buildDataDirectory(), new DeterministicEnv(), settings)
  // The first process runs only Orrery's own statements, so pg_stat_activity does not list it.
  const { memory } = started.system
  memory.writeInt32(memory.readInt32(addresses.MyBEEntry) + offsets.PgBackendStatus.st_procpid, 0)
  return started
}

/** Builds the data directory as a tar archive. */
async function buildDataDirectory(): Promise<Uint8Array> {
  const first = await withDeterministicGlobals(initialize)
  const { pg } = await startPostgres(first, new DeterministicEnv())
  await pg.exec(englishCollationSql)
  for (const statement of dropTemplatesSql) await pg.exec(statement)
  await pg.exec(imageBootstrapSql)
  // The first checkpoint makes the earlier WAL obsolete, and the second removes it.
  await pg.exec('checkpoint')
  await pg.exec('checkpoint')
  return dump(pg)
}

async function initialize(): Promise<Uint8Array> {
  const { PGlite } = await import('@electric-sql/pglite')
  return dump(await PGlite.create({ initDbStartParams: initdbParameters }))
}

async function dump(pg: { dumpDataDir(compression: 'none'): Promise<Blob> }): Promise<Uint8Array> {
  return new Uint8Array(await (await pg.dumpDataDir('none')).arrayBuffer())
}

/**
 * Runs `work` with this process's clock and randomness replaced. PGlite's initialization starts its
 * own instance, which cannot be configured through an extension as in `startPostgres`.
 */
async function withDeterministicGlobals<T>(work: () => Promise<T>): Promise<T> {
  const env = new DeterministicEnv()
  const crypto = createRequire(import.meta.url)('node:crypto') as {
    randomFillSync(bytes: Uint8Array): Uint8Array
  }
  const { instantiate } = webAssemblyApi
  const { now } = Date
  const { randomFillSync } = crypto
  webAssemblyApi.instantiate = (module, imports: WasmImports) => {
    if (imports?.env?._dlopen_js !== undefined) installDeterministicImports(imports, env)
    return instantiate.call(webAssemblyApi, module, imports)
  }
  Date.now = () => fixedEpochMs
  crypto.randomFillSync = (bytes) => {
    env.fill(bytes)
    return bytes
  }
  try {
    return await work()
  } finally {
    webAssemblyApi.instantiate = instantiate
    Date.now = now
    crypto.randomFillSync = randomFillSync
  }
}
