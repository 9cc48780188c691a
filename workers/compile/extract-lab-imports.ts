/** Finds what a lab file imports from the files that are evaluated before it, and from patches. */
import type { ImportDeclaration } from 'acorn'
import { labSettingsFile } from '../../app/model/lab/lab-files.ts'
import { isPatchFile, patchNameRule } from '../../app/model/lab/patch-files.ts'
import { resolveSupportImport } from '../../app/model/lab/support-files.ts'
import type { ImportedBinding, ModuleLink } from '../../app/model/protocol/compiled-module.ts'
import {
  getModuleExportName,
  isEmptyImport,
  listImportableNames,
} from './rewrite-imports-and-exports.ts'
import type { ScopeAnalysis } from './scopes.ts'
import type { SourceFile } from './source-file.ts'

/** As in Vite, this imports the text of the file, in which numbers keep all their digits. */
const settingsTextSpecifier = `./${labSettingsFile}?raw`

/**
 * Removes the imports of a lab file other than those from the SDK, and returns them as links to
 * paths within the lab. Reports every import that is not allowed.
 */
export function extractLabLinks(sourceFile: SourceFile, names: ScopeAnalysis): ModuleLink[] {
  const links: ModuleLink[] = []
  for (const statement of sourceFile.tree.body) {
    if (statement.type !== 'ImportDeclaration' || statement.source.value === 'orrery') continue
    sourceFile.blank(statement.start, statement.end)
    if (isEmptyImport(sourceFile, statement)) continue
    const specifier = String(statement.source.value)
    const from = resolveSpecifier(sourceFile.file, specifier)
    if (from === null) {
      sourceFile.reportError(statement.start, 'import', describeRejection(sourceFile, specifier))
      continue
    }
    const line = sourceFile.lines.at(statement.start)
    const bindings = listUsedBindings(statement, names).map((binding) =>
      specifier === settingsTextSpecifier && binding.name === 'default'
        ? { ...binding, name: 'text' }
        : binding,
    )
    links.push({ from, bindings, line, encodedLine: line })
  }
  return links
}

function resolveSpecifier(importer: string, specifier: string): string | null {
  const supportFile = resolveSupportImport(importer, specifier)
  if (supportFile !== null) return supportFile
  if ([`./${labSettingsFile}`, settingsTextSpecifier].includes(specifier)) return labSettingsFile
  if (importer !== 'lab.ts' && /^\.\/lab(\.[jt]s)?$/.test(specifier)) return 'lab.ts'
  if (importer !== 'exercises.ts' && importer !== 'views.ts') return null
  if (/^\.\/checks(\.[jt]s)?$/.test(specifier)) return 'checks.ts'
  if (importer === 'views.ts') return null
  const path = specifier.slice('./'.length)
  return specifier.startsWith('./') && isPatchFile(path) ? path : null
}

/** As in TypeScript, a name is not imported if it is used only as a type. */
function listUsedBindings(statement: ImportDeclaration, names: ScopeAnalysis): ImportedBinding[] {
  return statement.specifiers.flatMap((specifier) => {
    const { local } = specifier
    if (names.declarationOf.get(local)!.uses.length === 0) return []
    if (specifier.type === 'ImportSpecifier')
      return { name: getModuleExportName(specifier.imported), as: local.name }
    return { name: specifier.type === 'ImportDefaultSpecifier' ? 'default' : '*', as: local.name }
  })
}

function describeRejection(sourceFile: SourceFile, specifier: string): string {
  const isExercises = sourceFile.file === 'exercises.ts'
  if (isExercises && specifier.endsWith('.patch'))
    return `'${specifier}' is not a relative path to a patch. ${patchNameRule.slice(0, -1)}`
  if (isExercises && specifier.startsWith('.'))
    return `'${specifier}' cannot be imported. exercises.ts can import only 'orrery', './lab.ts', './checks.ts', and patches`
  if (sourceFile.file === 'views.ts' && specifier.startsWith('.'))
    return `'${specifier}' cannot be imported. views.ts can import only 'orrery', './lab.ts', and './checks.ts'`
  if (sourceFile.file === 'checks.ts' && specifier.startsWith('.'))
    return `'${specifier}' cannot be imported. checks.ts can import only 'orrery', './lab.ts', and './${labSettingsFile}'`
  const advice = specifier.startsWith('.')
    ? `${sourceFile.file} cannot import another file. Copy the code into this file`
    : `the module '${specifier}' is not available in a lab file`
  return `${advice}. Only 'orrery' can be imported (${listImportableNames(sourceFile)})`
}
