/**
 * Evaluates a service together with its modules and libraries. Each incarnation of an instance
 * evaluates them again, so their state is private to it and is lost in a crash.
 */

import type { BuiltinModuleName } from '../../model/protocol/builtin-modules.ts'
import {
  type CompiledModule,
  commonJsSpecifier,
  type ImportedBinding,
  type ModuleFunctionFactory,
  type ModuleLink,
} from '../../model/protocol/compiled-module.ts'
import { asyncContext } from '../engine/async-context.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import type { Simulation } from '../engine/simulation.ts'
import { type LoadedServiceModule, loadServiceModule } from './load-module.ts'
import { builtinModuleFactories } from './modules/builtin-factories.ts'
import { createLinkedBindings } from './modules/linked-guards.ts'
import { refuseMissingExports } from './modules/missing-exports.ts'
import type { BuiltinModuleContext, ModuleExports } from './modules/module-context.ts'

interface LoadedUnit {
  readonly file: string
  readonly loaded: LoadedServiceModule
  readonly links: readonly ModuleLink[]
  readonly isSynchronous: boolean
  readonly isCommonJs: boolean
}
interface LoadedProgram {
  /** The learner's files by path. */
  readonly files: ReadonlyMap<string, LoadedUnit>
  /** The files that `import` statements reach, in the order of evaluation. The service is last. */
  readonly imported: readonly LoadedUnit[]
  readonly libraries: ReadonlyMap<string, LoadedUnit>
}
/** An evaluated library has one function for each entry point, which returns its exports. */
type LibraryEntryPoints = Record<string, () => ModuleExports>

const isLearnerFile = (specifier: string): boolean => /\.(?:ts|proto)$/.test(specifier)

const loadedPrograms = new WeakMap<CompiledModule, LoadedProgram>()

/**
 * Compiles all functions and copies the links into the realm. A library can be required while lab
 * code is on the stack, where an error from a host object or function would be visible to it.
 */
function loadProgram(service: CompiledModule, makeFunction: ModuleFunctionFactory): LoadedProgram {
  let program = loadedPrograms.get(service)
  if (program !== undefined) return program
  const load = (module: CompiledModule): LoadedUnit => ({
    file: module.file,
    loaded: loadServiceModule(module, makeFunction),
    links: JSON.parse(JSON.stringify(module.links)),
    isSynchronous: module.isSynchronous === true,
    isCommonJs: module.isCommonJs === true,
  })
  const libraries = new Map<string, LoadedUnit>()
  for (const { specifiers, module } of service.program!.libraries) {
    const unit = load(module)
    for (const specifier of specifiers) libraries.set(specifier, unit)
  }
  const files = new Map([...service.program!.modules, service].map((it) => [it.file, load(it)]))
  program = { files, imported: listImportedFiles(files, service.file), libraries }
  loadedPrograms.set(service, program)
  return program
}

function listImportedFiles(
  files: LoadedProgram['files'],
  file: string,
  seen = new Set<string>(),
): LoadedUnit[] {
  const unit = files.get(file)
  if (unit === undefined || seen.has(file)) return []
  seen.add(file)
  const imports = unit.links.filter(({ required }) => required === undefined)
  return [...imports.flatMap(({ from }) => listImportedFiles(files, from, seen)), unit]
}

function createNotFoundError(specifier: string): Error {
  const message = `Cannot find module '${specifier}'. It is not available in the simulation`
  return Object.assign(new Error(message), { code: 'MODULE_NOT_FOUND' })
}

/**
 * Runs a service that has a `program`, and resolves when its top-level code has finished. A
 * real-time host sets `loadsLibrariesFirst`, because its clock can start at the first `await`.
 */
export async function runLinkedProgram(
  sim: Simulation,
  instance: ServiceInstance,
  service: CompiledModule,
  makeFunction: ModuleFunctionFactory,
  getSdkBinding: (name: string) => unknown,
  { loadsLibrariesFirst = false } = {},
): Promise<void> {
  const { files, imported, libraries } = loadProgram(service, makeFunction)
  const overrides = createLinkedBindings(sim, getSdkBinding, instance.meter?.references)
  const getBinding = (name: string): unknown => overrides[name] ?? getSdkBinding(name)
  const exportsBySpecifier = new Map<string, ModuleExports>()
  const entryPoints = new Map<LoadedUnit, LibraryEntryPoints>()
  /** The `module` of each file that has started. A circular `require` gets its partial exports. */
  const fileModules = new Map<string, { exports: ModuleExports }>()
  const main = { exports: {} }

  const requireLink = ({ from, line, encodedLine }: ModuleLink): ModuleExports => {
    if (line > 0) asyncContext.line = encodedLine
    return require(from)
  }
  const createCommonJsScope = ({ file, links }: LoadedUnit): ModuleExports => {
    const module = fileModules.get(file)!
    instance.meter?.references.roots.set(file, module)
    const requireByName = (name: string): unknown => {
      const link = links.find(({ required }) => required === name)
      if (link === undefined) throw createNotFoundError(name)
      const exports = requireLink(link)
      // As in Node.js, an ES module can choose the result of `require` with an export of this name.
      const hasChoice = files.get(link.from)?.isCommonJs !== true && 'module.exports' in exports
      return hasChoice ? exports['module.exports'] : exports
    }
    return { module, exports: module.exports, require: Object.assign(requireByName, { main }) }
  }
  const evaluate = (unit: LoadedUnit): unknown => {
    const { file, loaded, links } = unit
    const values = loaded.sdkNames.map(getBinding)
    for (const link of links) {
      if (link.required !== undefined) continue
      const exports =
        link.from === commonJsSpecifier ? createCommonJsScope(unit) : requireLink(link)
      const isCommonJs = (files.get(link.from)?.isCommonJs ?? true) && !exports?.__esModule
      for (const binding of link.bindings)
        values.push(readExport(exports, isCommonJs, binding, link, file))
    }
    return loaded.run(...values)
  }
  const startFile = (unit: LoadedUnit): unknown => {
    const module = unit === imported.at(-1) ? main : { exports: {} }
    fileModules.set(unit.file, module)
    try {
      return evaluate(unit)
    } catch (error) {
      fileModules.delete(unit.file)
      throw error
    }
  }
  /** The exports are wrapped in an array, because a module can export a function named `then`. */
  const finishFile = ({ file, isCommonJs }: LoadedUnit, result: unknown): void => {
    if (!isCommonJs && Array.isArray(result))
      fileModules.get(file)!.exports = Object.freeze(result[0])
  }
  const requireFile = (unit: LoadedUnit): ModuleExports => {
    if (!fileModules.has(unit.file)) {
      if (!unit.isSynchronous) {
        const message = `require() cannot load ${unit.file}, because it has a top-level await. Use an import statement`
        throw Object.assign(new Error(message), { code: 'ERR_REQUIRE_ASYNC_MODULE' })
      }
      finishFile(unit, startFile(unit))
    }
    return fileModules.get(unit.file)!.exports
  }
  const instantiate = (specifier: string): ModuleExports => {
    if (Object.hasOwn(builtinModuleFactories, specifier)) {
      return builtinModuleFactories[specifier as BuiltinModuleName](context) as ModuleExports
    }
    const library = libraries.get(specifier)
    if (library === undefined) throw createNotFoundError(specifier)
    if (!entryPoints.has(library)) {
      const define = evaluate(library) as (load: typeof require) => LibraryEntryPoints
      entryPoints.set(library, define(require))
    }
    return entryPoints.get(library)![specifier]!()
  }
  const require = (specifier: string): ModuleExports => {
    if (files.has(specifier)) return requireFile(files.get(specifier)!)
    if (!exportsBySpecifier.has(specifier)) {
      const exports = instantiate(specifier)
      refuseMissingExports(specifier, exports)
      exportsBySpecifier.set(specifier, exports)
    }
    return exportsBySpecifier.get(specifier)!
  }
  const context: BuiltinModuleContext = { sim, instance, getBinding, loadModule: require }

  if (loadsLibrariesFirst) {
    for (const link of [...files.values()].flatMap(({ links }) => links))
      if (!isLearnerFile(link.from) && link.from !== commonJsSpecifier) requireLink(link)
  }
  for (const unit of imported) {
    if (fileModules.has(unit.file)) continue
    const result = await startFile(unit)
    if (!instance.alive) return
    finishFile(unit, result)
  }
}

function createNamespace(specifier: string, exports: ModuleExports): object {
  const namespace: ModuleExports = {}
  // The module `stream` inherits some of its exports.
  for (const name in exports) namespace[name] = exports[name]
  namespace.default = exports
  refuseMissingExports(specifier, namespace)
  return namespace
}

function readExport(
  exports: ModuleExports,
  isCommonJs: boolean,
  { name }: ImportedBinding,
  { from, line }: ModuleLink,
  file: string,
): unknown {
  // The default export of a CommonJS module is the whole module.
  if (name === '*') return isCommonJs ? createNamespace(from, exports) : exports
  if (name === 'default' && isCommonJs) return exports
  if (isLearnerFile(from) ? Object.hasOwn(exports, name) : name in exports) {
    try {
      return exports[name]
    } catch (refusal) {
      throw Object.assign(refusal as Error, { file, line })
    }
  }
  // An imitated package may lack an export that the real one has.
  const where = Object.hasOwn(builtinModuleFactories, from) ? ' in the simulation' : ''
  const message =
    name === 'default'
      ? `'${from}' has no default export. Import its names in braces`
      : `'${from}' has no export named \`${name}\`${where}. If it is a type, mark it with \`type\``
  throw Object.assign(new SyntaxError(message), { file, line })
}
