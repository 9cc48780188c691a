/** Keeps V8's bytecode for the large bundles, so that each process does not compile them again. */
import { createHash, randomUUID } from 'node:crypto'
import {
  accessSync,
  constants,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { cachedDataVersionTag } from 'node:v8'
import vm from 'node:vm'

export interface CachedScript {
  readonly script: vm.Script
  /** Stores the functions that have run so far, unless a valid cache exists. It never throws. */
  readonly saveCodeCache: () => void
}

const digestBytes = 20

/** V8 compares only the length of the source, and it does not detect a damaged cache. */
const computeDigest = (source: string, bytecode: Uint8Array): Buffer =>
  createHash('sha1').update(source).update(bytecode).digest()

/** `file` is the built file that `source` comes from. `filename` appears in stack traces. */
export function compileWithCache(file: string, source: string, filename: string): CachedScript {
  // The tag identifies the version of V8 and its flags.
  const tag = cachedDataVersionTag()
  const cacheFile = path.join(file, '..', '..', '.code-cache', `${path.basename(file)}-${tag}`)
  const script = new vm.Script(source, { filename, cachedData: readCache(cacheFile, source) })
  // A new file would invalidate the signature of an installed desktop app.
  let shouldSave = script.cachedDataRejected !== false && !file.includes('app.asar')
  const saveCodeCache = (): void => {
    if (!shouldSave || cachedDataVersionTag() !== tag) return
    shouldSave = false
    try {
      writeCache(cacheFile, source, script)
    } catch {
      // A read-only installation compiles the source at every start.
    }
  }
  return { script, saveCodeCache }
}

function readCache(file: string, source: string): Buffer | undefined {
  try {
    const bytes = readFileSync(file)
    const bytecode = bytes.subarray(0, -digestBytes)
    return computeDigest(source, bytecode).equals(bytes.subarray(-digestBytes))
      ? bytecode
      : undefined
  } catch {
    return undefined
  }
}

function writeCache(file: string, source: string, script: vm.Script): void {
  mkdirSync(path.dirname(file), { recursive: true })
  accessSync(path.dirname(file), constants.W_OK)
  const bytecode = script.createCachedData()
  const temporary = `${file}.${randomUUID()}`
  try {
    writeFileSync(temporary, Buffer.concat([bytecode, computeDigest(source, bytecode)]))
    renameSync(temporary, file)
  } finally {
    rmSync(temporary, { force: true })
  }
}

/**
 * Evaluates a built `.bundle.ts` file. It is CommonJS, because `vm.Script` cannot cache a module.
 * A cached script cannot use `import()`, so the build replaces that with `importModule()`.
 */
export function loadBundle<Exports>(url: URL): Exports & Pick<CachedScript, 'saveCodeCache'> {
  const file = fileURLToPath(url)
  const body = readFileSync(file, 'utf8')
  const source = `(function (exports, require, __filename, importModule) {${body}\n})`
  const { script, saveCodeCache } = compileWithCache(file, source, url.href)
  const bundle = {} as Exports
  const importModule = (id: string): Promise<unknown> => import(/* @vite-ignore */ id)
  script.runInThisContext()(bundle, createRequire(url), file, importModule)
  return { ...bundle, saveCodeCache }
}
