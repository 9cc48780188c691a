/** Resolves the imports of a compiled service into the modules and libraries that it needs. */
import { listImportTargets } from '../../app/model/lab/relative-imports.ts'
import { findBuiltinModule } from '../../app/model/protocol/builtin-modules.ts'
import type {
  CompiledLibrary,
  CompiledModule,
  CompileResult,
  ModuleLink,
} from '../../app/model/protocol/compiled-module.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import { combineProblems, createCompileProblem } from './source-file.ts'

export interface ProgramSources {
  /** The paths of all service files and modules, such as `shop.ts` and `lib/retry.ts`. */
  readonly files: readonly string[]
  /** Those of the files that can be imported. */
  readonly modules: readonly string[]
  readonly compileModule: (file: string) => CompileResult
  /** Returns the bundled library that provides a specifier, or null. */
  readonly findLibrary: (specifier: string) => CompiledLibrary | null
}

/** Returns the service with its `program`, or one problem with the errors of all its files. */
export function buildLinkedProgram(
  serviceFile: string,
  service: CompileResult,
  sources: ProgramSources,
): CompileResult {
  const problems: RunProblem[] = []
  const modules: CompiledModule[] = []
  const seenFiles = new Set<string>()
  const libraries = new Set<CompiledLibrary>()
  const seenSpecifiers = new Set<string>()

  const addPackage = (specifier: string): void => {
    if (seenSpecifiers.has(specifier)) return
    seenSpecifiers.add(specifier)
    const builtin = findBuiltinModule(specifier)
    const library = builtin === undefined ? sources.findLibrary(specifier) : null
    if (library !== null) libraries.add(library)
    // A dependency that is not found is optional, and requiring it throws.
    for (const dependency of (builtin ?? library)?.requires ?? []) addPackage(dependency)
  }

  /**
   * `importers` is the chain of `import` statements that ends with the compiled file. A `require`
   * starts a new chain, because it can be circular.
   */
  const resolveLinks = (compiled: CompileResult, importers: readonly string[]): ModuleLink[] => {
    const importer = importers.at(-1)!
    if (!compiled.ok) problems.push(compiled.problem)
    const { links = [] } = compiled.ok ? compiled.module : compiled
    return links.map((link) => {
      if (!link.from.startsWith('.')) {
        addPackage(link.from)
        return link
      }
      const chain = link.required === undefined ? importers : []
      const file = listImportTargets(importer, link.from).find((name) =>
        sources.files.includes(name),
      )
      const reason =
        file === undefined
          ? explainMissingFile(link.from, sources)
          : findImportProblem(link.from, file, chain, sources)
      if (reason !== null)
        problems.push(createCompileProblem(importer, 'import', link.line, reason))
      else addModule(file!, chain)
      return { ...link, from: file ?? link.from }
    })
  }

  const addModule = (file: string, importers: readonly string[]): void => {
    if (seenFiles.has(file)) return
    seenFiles.add(file)
    const compiled = sources.compileModule(file)
    const links = resolveLinks(compiled, [...importers, file])
    if (compiled.ok) modules.push({ ...compiled.module, links })
  }

  const links = resolveLinks(service, [serviceFile])
  if (!service.ok || problems.length > 0) return { ok: false, problem: combineProblems(problems)! }
  const program = { modules, libraries: [...libraries] }
  return { ok: true, module: { ...service.module, links, program } }
}

function explainMissingFile(from: string, { modules }: ProgramSources): string {
  if (from.endsWith('.json'))
    return `'${from}' cannot be imported, because it is a JSON file. Rename it to end in .js, and write \`module.exports =\` before its contents`
  if (/^[./]+services\//.test(from))
    return `cannot find '${from}'. A subfolder of the services cannot be named services, so rename it, for example to domain`
  const advice =
    modules.length > 0
      ? `The modules of this lab are: ${modules.join(', ')}`
      : 'This lab has no modules yet'
  return `cannot find '${from}'. A module is a file in a subfolder of the services, such as lib/retry.ts. ${advice}`
}

function findImportProblem(
  from: string,
  file: string,
  importers: readonly string[],
  { modules }: ProgramSources,
): string | null {
  if (!modules.includes(file))
    return `'${from}' cannot be imported, because it is a service file and not a module. Move shared code into a subfolder such as lib/, or use \`import type\` for types`
  if (!importers.includes(file)) return null
  const cycle = [...importers.slice(importers.indexOf(file)), file].join(' → ')
  return `circular imports are not supported (${cycle}). Move the code that both files need into a third file`
}
