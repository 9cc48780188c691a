/** Finds what a service or a module imports from other files and from libraries. */
import type {
  ExportAllDeclaration,
  ExportNamedDeclaration,
  ImportDeclaration,
  Program,
} from 'acorn'
import { findClosestName } from '../../app/model/lab/name-suggestions.ts'
import {
  findBuiltinModule,
  serviceLinkedGlobals,
} from '../../app/model/protocol/builtin-modules.ts'
import {
  commonJsSpecifier,
  type ImportedBinding,
  type ModuleLink,
} from '../../app/model/protocol/compiled-module.ts'
import {
  bundledPackages,
  listPackageSpecifiers,
  simulatedPackages,
} from '../../app/model/sdk/libraries.ts'
import { findTypeofOperands } from './check-identifiers.ts'
import { commonJsNames, listRequires } from './extract-requires.ts'
import { getModuleExportName, isEmptyImport } from './rewrite-imports-and-exports.ts'
import type { ScopeAnalysis } from './scopes.ts'
import type { SourceFile } from './source-file.ts'
import { findModuleAdvice } from './unavailable-globals.ts'

export interface FileLinks {
  readonly links: readonly ModuleLink[]
  /** The properties that re-exports add to the object of the module's exports. */
  readonly reexports: readonly string[]
  /** The globals that are supplied by a link, such as `Buffer`. */
  readonly globals: ReadonlySet<string>
  /** Whether the file's exports are the value of `module.exports`. */
  readonly isCommonJs: boolean
}

const importableSpecifiers: ReadonlySet<string> = new Set([
  ...bundledPackages.flatMap(listPackageSpecifiers),
  'buffer',
  'events',
  'stream',
])
const packageNames = [...bundledPackages.map(({ name }) => name), ...simulatedPackages].sort()

function isImportable(specifier: string): boolean {
  const builtin = findBuiltinModule(specifier)
  return builtin === undefined ? importableSpecifiers.has(specifier) : !builtin.isInternal
}

const ownProcessAdvice =
  'To keep the import, run this service as your own process with `orrery run --service NAME=COMMAND`'

/** Finds the package that a name such as `pg-cursor` extends, or that it misspells. */
function suggestPackage(specifier: string): string {
  const words = specifier.split(/[@/-]/)
  const closest =
    packageNames.find((name) => words.includes(name)) ?? findClosestName(specifier, packageNames)
  return closest === undefined
    ? 'The manual page "Modules and libraries" lists the bundled libraries'
    : `The closest bundled library is '${closest}'`
}

function describeUnavailableModule(specifier: string): string {
  const start = `the module '${specifier}' is not available`
  const parent = bundledPackages.find(({ name }) => specifier.startsWith(`${name}/`))
  if (parent !== undefined) {
    return `${start}. This package provides: ${listPackageSpecifiers(parent).join(', ')}`
  }
  const advice = findModuleAdvice(specifier) ?? suggestPackage(specifier)
  return [start, advice, ownProcessAdvice].join('. ')
}

/**
 * Removes all imports and re-exports except for imports from the SDK, and returns them as links.
 * Relative specifiers are resolved later, when the program is built.
 */
export function extractModuleLinks(
  sourceFile: SourceFile,
  names: ScopeAnalysis,
  lineOffset: number,
): FileLinks {
  const links: ModuleLink[] = []
  const reexports: string[] = []
  const exportedLocals = listExportedLocals(sourceFile.tree)
  let temporaries = 0
  const bindTemporary = (name: string): ImportedBinding => ({ name, as: `$m${temporaries++}$` })

  /** As in TypeScript, an import is removed if it is used only as a type. */
  const listUsedBindings = ({ specifiers }: ImportDeclaration): ImportedBinding[] =>
    specifiers.flatMap((specifier) => {
      const { local } = specifier
      const isUsed = names.declarationOf.get(local)!.uses.length > 0
      if (!isUsed && !exportedLocals.has(local.name)) return []
      if (specifier.type === 'ImportSpecifier') {
        return [{ name: getModuleExportName(specifier.imported), as: local.name }]
      }
      const name = specifier.type === 'ImportDefaultSpecifier' ? 'default' : '*'
      return [{ name, as: local.name }]
    })

  const bindReexports = (
    statement: ExportAllDeclaration | ExportNamedDeclaration,
  ): ImportedBinding[] => {
    if (statement.type === 'ExportNamedDeclaration') {
      return statement.specifiers.map(({ exported, local }) => {
        const binding = bindTemporary(getModuleExportName(local))
        reexports.push(`${JSON.stringify(getModuleExportName(exported))}:${binding.as}`)
        return binding
      })
    }
    const binding = bindTemporary('*')
    if (statement.exported) {
      reexports.push(`${JSON.stringify(getModuleExportName(statement.exported))}:${binding.as}`)
    } else reexports.unshift(`...(({default:_,...rest})=>rest)(${binding.as})`)
    return [binding]
  }

  const createLink = (specifier: string, start: number): ModuleLink | null => {
    const from = specifier.replace(/^node:/, '')
    const line = sourceFile.lines.at(start)
    if (specifier.startsWith('.') || isImportable(from))
      return { from, bindings: [], line, encodedLine: lineOffset + line }
    sourceFile.reportError(start, 'import', describeUnavailableModule(specifier))
    return null
  }

  for (const statement of sourceFile.tree.body) {
    if (!('source' in statement) || !statement.source) continue
    const specifier = String(statement.source.value)
    // `extractSdkImports` and the export pass handle the SDK.
    if (specifier === 'orrery') continue
    sourceFile.blank(statement.start, statement.end)
    if (isEmptyImport(sourceFile, statement)) continue
    const link = createLink(specifier, statement.start)
    if (link === null) continue
    const isImport = statement.type === 'ImportDeclaration'
    const bindings = isImport ? listUsedBindings(statement) : bindReexports(statement)
    if (isImport && statement.specifiers.length > 0 && bindings.length === 0) continue
    links.push({ ...link, bindings })
  }

  const globals = findCommonJsGlobals(sourceFile.tree, names)
  if (globals.size > 0) {
    const bindings = [...globals].map((name) => ({ name, as: name }))
    links.push({ from: commonJsSpecifier, bindings, line: 0, encodedLine: 0 })
  }
  for (const { specifier, start } of globals.has('require')
    ? listRequires(sourceFile, names)
    : []) {
    const link = createLink(specifier, start)
    if (link !== null) links.push({ ...link, required: specifier })
  }
  const isCommonJs =
    globals.size > 0 && !sourceFile.tree.body.some(({ type }) => type.startsWith('Export'))

  // A single file that tests `typeof process` finds it undefined, as it does in a browser.
  const isSingleFile = links.length === 0 && lineOffset === 0
  const tested = isSingleFile ? findTypeofOperands(sourceFile.tree) : new Set()
  for (const { name: as } of names.free) {
    const global = serviceLinkedGlobals.get(as)
    if (global === undefined || globals.has(as) || tested.has(as)) continue
    globals.add(as)
    links.push({
      from: global.from,
      bindings: [{ name: global.name, as }],
      line: 0,
      encodedLine: 0,
    })
  }
  return { links, reexports, globals, isCommonJs }
}

/** As in Node.js, an ES module that tests one of these names with `typeof` finds it undefined. */
function findCommonJsGlobals(tree: Program, { free }: ScopeAnalysis): Set<string> {
  const used = commonJsNames.filter((global) => free.some(({ name }) => name === global))
  const isEsModule = tree.body.some(({ type }) => /^(Import|Export)/.test(type))
  return new Set(used.filter((name) => !isEsModule || !findTypeofOperands(tree).has(name)))
}

function listExportedLocals(tree: Program): ReadonlySet<string> {
  const specifiers = tree.body.flatMap((statement) =>
    statement.type === 'ExportNamedDeclaration' && !statement.source ? statement.specifiers : [],
  )
  return new Set(specifiers.map(({ local }) => getModuleExportName(local)))
}
