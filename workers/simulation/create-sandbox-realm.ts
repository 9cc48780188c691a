/**
 * Creates the realm: a separate VM context that contains the engine, the SDK, and the user's code.
 */

import { readFileSync } from 'node:fs'
import path from 'node:path'
import vm from 'node:vm'
import type {
  CompiledModule,
  ModuleFunctionFactory,
} from '../../app/model/protocol/compiled-module.ts'
import { moduleWrapperFunctionName } from '../../app/simulation/platform/globals/stack-traces.ts'
import type * as servers from '../../app/simulation/servers/realm-api.ts'
import type * as api from '../../app/simulation/session/realm-api.ts'
import type * as threads from '../../app/simulation/threads/realm-api.ts'
import { compileWithCache } from '../code-cache.ts'
import { nodeHostFunctions } from './host-functions.ts'
import { createLuaScriptRunner } from './lua/script-runner.ts'
import { createLibraryFinder, type LibraryFinder } from './read-libraries.ts'

/** Functions are cached by their code, so that a sweep compiles each one once. */
const maxCachedFunctions = 200

/** The realm's API, and the function that compiles code in it. */
export interface SimulationRealm {
  readonly api: typeof api & typeof threads & typeof servers
  readonly makeFunction: ModuleFunctionFactory
  readonly findLibrary: LibraryFinder
  readonly saveCodeCache: () => void
}

/** Evaluates the realm's script in a new context. `file` is the built `realm.js`. */
export function createSimulationRealm(file: string): SimulationRealm {
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY as unknown as vm.Context, {
    codeGeneration: { strings: false, wasm: false },
  })
  // The wrapper keeps the script's global variable hidden from services.
  const source = `(() => {\n${readFileSync(file, 'utf8')}\nreturn orreryRealm })()`
  const { script, saveCodeCache } = compileWithCache(file, source, 'orrery.js')
  const realm = script.runInContext(context) as SimulationRealm['api']
  const libraries = path.join(path.dirname(file), '..', 'libraries')
  const runLua = createLuaScriptRunner(path.join(libraries, 'lua.wasm'))
  realm.installRealm({ ...nodeHostFunctions, runLua })
  const cache = new Map<string, ReturnType<ModuleFunctionFactory>>()
  const makeFunction: ModuleFunctionFactory = (module, names) => {
    const key = `${module.file}\0${names.join()}\0${module.code}`
    let compiled = cache.get(key)
    if (compiled === undefined) {
      if (cache.size >= maxCachedFunctions) cache.clear()
      compiled = vm.runInContext(wrapModule(module, names), context, {
        filename: module.file,
      }) as ReturnType<ModuleFunctionFactory>
      cache.set(key, compiled)
    }
    return compiled
  }
  const findLibrary = createLibraryFinder(libraries)
  return { api: realm, makeFunction, findLibrary, saveCodeCache }
}

/**
 * Wraps a module without changing its line numbers. Services and their modules may use top-level
 * await, whereas lab files and libraries are evaluated synchronously.
 */
function wrapModule(
  { file, code, isLabFile, isSynchronous }: CompiledModule,
  names: readonly string[],
): string {
  const asynchronous = isLabFile || isSynchronous || /\.(patch|js)$/.test(file) ? '' : 'async '
  // A strict function makes `this` undefined, as in a module, instead of the realm's global object.
  const head = `function ${moduleWrapperFunctionName}(${names.join(', ')}) { "use strict"`
  return `(${head}; return (${asynchronous}() => {${code}\n})() })`
}
