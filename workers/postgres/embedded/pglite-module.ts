/** PGlite's module with its surroundings replaced: bare, or with a Postgres started in it. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import type { PGlite } from '@electric-sql/pglite'
import { compileSparingly } from '../../v8-flags.ts'
import { unpack } from './data-directory.ts'
import { replaceDevices, replaceImports, type Surroundings } from './deterministic-env.ts'
import { filePutter, growByDoubling, missQuickly } from './file-tracking.ts'
import {
  type PostgresModule,
  type SystemCalls,
  type WasmImports,
  type WasmInstance,
  type WasmModule,
  wasm,
} from './pglite-types.ts'

/** What every database of a process is made from; compiled and read once. */
interface Parts {
  readonly module: WasmModule
  /** Postgres' own files: libraries, time zones, dictionaries. Nobody writes to them. */
  readonly files: ArrayBuffer
}

let parts: Promise<Parts> | null = null

/** Compiles PGlite's WebAssembly and reads its files; the same promise for every caller. */
function loadParts(): Promise<Parts> {
  parts ??= readParts()
  return parts
}

async function readParts(): Promise<Parts> {
  const folder = path.dirname(createRequire(import.meta.url).resolve('@electric-sql/pglite'))
  const read = (name: string) => readFileSync(path.join(folder, name))
  compileSparingly()
  // Other threads compile it meanwhile.
  const compiling = wasm.compile(read('pglite.wasm'))
  // So large a file has a buffer to itself.
  const files = read('pglite.data').buffer
  const [module] = await Promise.all([compiling, import('@electric-sql/pglite')])
  return { module, files }
}

/**
 * Libraries that triggers and text search need. They lie in memory before Postgres begins, at the
 * same place in every instance. The others convert between encodings, 4 MB in each database: a run
 * that asks for one is followed by a fresh start.
 */
const loadedAhead = /\/(plpgsql|dict_snowball)\.so$/
const libraries = new Map<string, WasmModule>()

/** Puts Postgres' own files into place: by itself the module opens each one by its path. */
function takeFiles(module: PostgresModule): void {
  const put = filePutter(module)
  module.FS_createDataFile = (file, _name, bytes) => {
    put(file, bytes)
    if (!loadedAhead.test(file)) return
    const library = libraries.get(file) ?? new wasm.Module(bytes)
    libraries.set(file, library)
    const fail = (error: unknown) => {
      throw error
    }
    module.FS.createPreloadedFile(file, null, library, true, true, () => {}, fail, true)
  }
}

/** What PGlite hands its extensions and takes back: the emscripten module's options. */
interface GlueOptions {
  instantiateWasm: (imports: WasmImports, ready: (...started: unknown[]) => void) => object
  preRun: ((module: PostgresModule) => void)[]
}

/** Settings of a run's Postgres, over those of PGlite's single-user mode. */
const settings = [
  'shared_buffers=4MB',
  'max_connections=5',
  // At the default V8's own stack overflows first, which kills the backend.
  'max_stack_depth=100kB',
  // Nothing is ever recovered: the write-ahead log is kept short, since it lives in memory.
  'wal_level=minimal',
  'max_wal_senders=0',
  'full_page_writes=off',
  'synchronous_commit=off',
  'min_wal_size=2MB',
  'lc_messages=C',
  // Else a reading cut short has the next one begin elsewhere in a large table.
  'synchronize_seqscans=off',
]

/** An instance of PGlite's module and what a snapshot needs to know of it. */
export interface Instance {
  readonly module: PostgresModule
  /** Address of the word in memory that says where the used memory ends. */
  readonly breakAt: number
  readonly calls: SystemCalls
}

/** The same with a Postgres that PGlite has started. */
export interface Started extends Instance {
  readonly pg: PGlite
  /** The first file that is not Postgres' own. */
  readonly firstFile: number
}

/** Where PGlite expects the data folder. */
const dataFolder = '/pglite/data'

/** An instance with Postgres' own files, in which nothing has run yet. */
export const bareInstance = (outside: Surroundings): Promise<Instance> =>
  create(outside, { noInitDb: true }, () => {})

/** Starts Postgres over a data folder (a tar) within the given surroundings. */
export async function startPostgres(folder: Uint8Array, outside: Surroundings): Promise<Started> {
  const { PGlite } = await import('@electric-sql/pglite')
  const startParams = [...PGlite.defaultStartParams, ...settings.flatMap((one) => ['-c', one])]
  let firstFile = 0
  const instance = await create(outside, { startParams }, (module) => {
    firstFile = module.FS.nextInode
    unpack(folder, module, dataFolder)
  })
  return { ...instance, firstFile }
}

/** `begin` is called when Postgres' own files are there and it has not looked at them. */
async function create(
  outside: Surroundings,
  options: { readonly noInitDb?: boolean; readonly startParams?: string[] },
  begin: (module: PostgresModule) => void,
): Promise<Instance & { readonly pg: PGlite }> {
  const { module: compiled, files } = await loadParts()
  const { MemoryFS, PGlite } = await import('@electric-sql/pglite')
  let exports: WasmInstance['exports'] | null = null
  let calls: SystemCalls | null = null
  let own: PostgresModule
  const fs = new MemoryFS()
  let fail: (error: unknown) => void = () => {}
  const failed = new Promise<never>((_resolve, reject) => {
    fail = reject
  })
  const replaced = {
    name: 'surroundings',
    setup: async (_pg: unknown, given: GlueOptions) => {
      const emscriptenOpts: GlueOptions = {
        ...given,
        instantiateWasm: (imports, ready) => {
          replaceImports(imports, outside)
          calls = imports.env as unknown as SystemCalls
          missQuickly(calls, () => own)
          wasm.instantiate(compiled, imports).then((instance) => {
            exports = instance.exports
            ready(instance, compiled)
          }, fail)
          return {}
        },
        preRun: [
          ...given.preRun,
          (module) => {
            own = module
            replaceDevices(module, outside)
            growByDoubling(module)
            takeFiles(module)
            fs.initialSyncFs = async () => begin(module)
          },
        ],
      }
      return { emscriptenOpts }
    },
  }
  const creating = PGlite.create({
    ...options,
    fs,
    pgliteWasmModule: compiled as never,
    // No folder is ever made here; without one given, the program for it would be read.
    initdbWasmModule: compiled as never,
    // All that is asked of this Blob; a real one copies its bytes three times.
    fsBundle: { arrayBuffer: async () => files } as Blob,
    extensions: { surroundings: replaced },
  })
  // PGlite itself would wait for ever for an instance that cannot be made.
  const pg = await Promise.race([creating, failed])
  if (exports === null || calls === null) {
    throw new Error('PGlite started without asking for its imports')
  }
  const { emscripten_get_sbrk_ptr } = exports as WasmInstance['exports']
  const module = pg.Module as unknown as PostgresModule
  return { pg: pg as unknown as PGlite, module, breakAt: emscripten_get_sbrk_ptr(), calls }
}
