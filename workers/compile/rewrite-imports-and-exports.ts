/**
 * Converts imports to function parameters, and exports to plain declarations or a returned object.
 */
import type {
  AnyNode,
  ExportAllDeclaration,
  ExportDefaultDeclaration,
  ExportNamedDeclaration,
  Identifier,
  ImportDeclaration,
  ImportSpecifier,
  Literal,
  Pattern,
} from 'acorn'
import type { CompiledModule } from '../../app/model/protocol/compiled-module.ts'
import type { ScopeAnalysis } from './scopes.ts'
import { labSdkExports, sdkTypeNames, serviceSdkExports } from './sdk-exports.ts'
import type { SourceFile } from './source-file.ts'

type Imports = { name: string; as: string }[]

/** Globals that the runtime supplies to each file, so an import cannot use them as an alias. */
const virtualGlobals: ReadonlySet<string> = new Set([
  'Date',
  'Math',
  'performance',
  'crypto',
  'console',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
])

/**
 * Removes the imports from the SDK and returns the imported names. `extractModuleLinks` and
 * `extractLabLinks` handle the other imports.
 */
export function extractSdkImports(sourceFile: SourceFile): CompiledModule['imports'] {
  const imports: Imports = []
  for (const statement of sourceFile.tree.body) {
    if (statement.type !== 'ImportDeclaration' || statement.source.value !== 'orrery') continue
    sourceFile.blank(statement.start, statement.end)
    collectSdkImports(sourceFile, statement, imports)
  }
  return imports
}

export function listImportableNames(sourceFile: SourceFile): string {
  return [...(sourceFile.kind === 'service' ? serviceSdkExports : labSdkExports)].join(', ')
}

/** Whether a statement has only empty braces left, as in `import { type A } from './a.ts'`. */
export function isEmptyImport(
  sourceFile: SourceFile,
  statement: ImportDeclaration | ExportNamedDeclaration | ExportAllDeclaration,
): boolean {
  if (statement.type === 'ExportAllDeclaration' || statement.specifiers.length > 0) return false
  return sourceFile.text.slice(statement.start, statement.source!.start).includes('{')
}

function collectSdkImports(
  sourceFile: SourceFile,
  statement: ImportDeclaration,
  imports: Imports,
): void {
  const allowed = sourceFile.kind === 'service' ? serviceSdkExports : labSdkExports
  const others = sourceFile.kind === 'service' ? labSdkExports : serviceSdkExports
  for (const specifier of statement.specifiers) {
    if (specifier.type !== 'ImportSpecifier') {
      const example = `import { ${listImportableNames(sourceFile).split(', ')[4]} } from 'orrery'`
      sourceFile.reportError(
        specifier.start,
        'import',
        `'orrery' supports only named imports. Use an import such as \`${example}\``,
      )
      continue
    }
    const name = getModuleExportName(specifier.imported)
    const as = specifier.local.name
    if (sdkTypeNames.has(name)) continue
    if (others.has(name)) {
      const home =
        sourceFile.kind === 'service' ? 'lab.ts, checks.ts, and exercises.ts' : 'services'
      const reason = `\`${name}\` can be imported only in ${home}. This file can import: ${listImportableNames(sourceFile)}`
      sourceFile.reportError(specifier.start, 'import', reason)
    } else if (!allowed.has(name)) {
      const reason = `'orrery' has no export named \`${name}\`. This file can import: ${listImportableNames(sourceFile)}`
      sourceFile.reportError(specifier.start, 'import', reason)
    } else if (virtualGlobals.has(as)) {
      rejectAlias(sourceFile, specifier, as)
    } else imports.push({ name, as })
  }
}

function rejectAlias(sourceFile: SourceFile, specifier: ImportSpecifier, as: string): void {
  const reason = `\`${as}\` is a global, so it cannot be used as an import alias. Use a different alias`
  sourceFile.reportError(specifier.start, 'import', reason)
}

export function getModuleExportName(node: Identifier | Literal): string {
  return node.type === 'Identifier' ? node.name : String(node.value)
}

/** Removes `export` from a service's declarations, because a service cannot be imported. */
export function stripServiceExports(sourceFile: SourceFile): void {
  for (const statement of sourceFile.tree.body) {
    if (statement.type === 'ExportDefaultDeclaration') bindDefaultExport(sourceFile, statement)
    else dropExport(sourceFile, statement)
  }
}

/**
 * Removes the exports of a lab file or a module and returns an object literal that contains them.
 * `reexports` are further properties of that literal.
 */
export function collectExports(sourceFile: SourceFile, reexports: readonly string[] = []): string {
  const entries = [...reexports]
  for (const statement of sourceFile.tree.body) {
    if (statement.type === 'ExportDefaultDeclaration') {
      entries.push(`default:${bindDefaultExport(sourceFile, statement)}`)
      continue
    }
    for (const [exported, local] of dropExport(sourceFile, statement)) {
      entries.push(`${exported}:${local}`)
    }
  }
  return `{${entries.join(',')}}`
}

/** Importers receive a copy of each exported value, so they would not see a later assignment. */
export function rejectReassignedExports(sourceFile: SourceFile, names: ScopeAnalysis): void {
  const exported: string[] = []
  const topLevel = new Set<AnyNode>()
  for (const statement of sourceFile.tree.body) {
    const isExport = statement.type === 'ExportNamedDeclaration' && !statement.source
    if (isExport) exported.push(...listExportSpecifiers(statement).map(([, local]) => local))
    const declaration = isExport ? statement.declaration : statement
    if (declaration?.type !== 'VariableDeclaration') continue
    for (const { id, init } of declaration.declarations) {
      // A namespace compiles to a `var` without an initializer.
      if (declaration.kind === 'var' && !init) continue
      if (isExport) collectDeclaredNames(id, exported)
      topLevel.add(id)
    }
  }
  const isTopLevel = ({ start }: Identifier): boolean =>
    [...topLevel].some((id) => id.start <= start && start < id.end)
  for (const [id, { name, reassigned }] of names.declarationOf) {
    if (reassigned === null || !exported.includes(name) || !isTopLevel(id)) continue
    const reason = `\`${name}\` is exported and reassigned, but importers would not see the new value. Export an object or a function instead`
    sourceFile.reportError(reassigned.start, 'import', reason)
  }
}

/** Removes `export` from one statement and returns its pairs of exported and local names. */
function dropExport(sourceFile: SourceFile, statement: AnyNode): [string, string][] {
  if (statement.type !== 'ExportAllDeclaration' && statement.type !== 'ExportNamedDeclaration') {
    return []
  }
  if (statement.type === 'ExportAllDeclaration' || statement.source) {
    // `extractModuleLinks` handles the other re-exports of services and modules.
    const isLink = sourceFile.kind === 'service' && statement.source!.value !== 'orrery'
    if (!isLink) rejectReexport(sourceFile, statement.start)
    return []
  }
  const { declaration } = statement
  if (!declaration) {
    sourceFile.blank(statement.start, statement.end)
    return listExportSpecifiers(statement)
  }
  const { start } = statement
  sourceFile.edits.update(start, start + 'export'.length, ' '.repeat('export'.length))
  if (declaration.type !== 'VariableDeclaration') {
    return [[declaration.id.name, declaration.id.name]]
  }
  const names: string[] = []
  for (const { id } of declaration.declarations) collectDeclaredNames(id, names)
  return names.map((name) => [name, name])
}

function listExportSpecifiers(statement: ExportNamedDeclaration): [string, string][] {
  return statement.specifiers.map(({ exported, local }) => {
    const name = exported.type === 'Identifier' ? exported.name : JSON.stringify(exported.value)
    return [name, getModuleExportName(local)]
  })
}

function rejectReexport(sourceFile: SourceFile, offset: number): void {
  sourceFile.reportError(
    offset,
    'import',
    sourceFile.kind === 'service'
      ? "re-exporting from 'orrery' is not supported. Import from it in each file"
      : 're-exporting from another module is not supported. Declare the value in this file',
  )
}

/** Binds the default export to a name and returns that name. */
function bindDefaultExport(sourceFile: SourceFile, statement: ExportDefaultDeclaration): string {
  const { declaration, start } = statement
  const end = sourceFile.findTokenEnd('default', start + 'export'.length)
  if ('id' in declaration && declaration.id && declaration.type.endsWith('Declaration')) {
    sourceFile.blank(start, end)
    return declaration.id.name
  }
  sourceFile.blank(start, end)
  sourceFile.edits.appendLeft(end, 'const $default=')
  // The declaration needed no semicolon, but the constant that replaces it does.
  if (declaration.type.endsWith('Declaration')) sourceFile.edits.appendLeft(statement.end, ';')
  return '$default'
}

function collectDeclaredNames(pattern: Pattern, names: string[]): void {
  switch (pattern.type) {
    case 'Identifier':
      names.push(pattern.name)
      return
    case 'ObjectPattern':
      for (const property of pattern.properties) {
        collectDeclaredNames(property.type === 'RestElement' ? property : property.value, names)
      }
      return
    case 'ArrayPattern':
      for (const element of pattern.elements) if (element) collectDeclaredNames(element, names)
      return
    case 'RestElement':
      collectDeclaredNames(pattern.argument, names)
      return
    case 'AssignmentPattern':
      collectDeclaredNames(pattern.left, names)
      return
    default:
      return
  }
}
