/**
 * Converts imports to function parameters, and exports to plain declarations or a returned object.
 */
import type {
  AnyNode,
  ExportDefaultDeclaration,
  ExportNamedDeclaration,
  Identifier,
  ImportDeclaration,
  ImportSpecifier,
  Literal,
  Pattern,
} from 'acorn'
import type { CompiledModule } from '../../app/protocol/compiled-module.ts'
import { labSdkExports, sdkTypeNames, serviceSdkExports } from './sdk-exports.ts'
import type { SourceFile } from './source-file.ts'
import { unavailableModuleAdvice } from './unavailable-globals.ts'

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
 * Removes the import statements and returns the imported names. Reports any import that is not from
 * the SDK.
 */
export function extractSdkImports(sourceFile: SourceFile): CompiledModule['imports'] {
  const imports: Imports = []
  for (const statement of sourceFile.tree.body) {
    if (statement.type !== 'ImportDeclaration') continue
    sourceFile.blank(statement.start, statement.end)
    if (statement.source.value === 'orrery') collectSdkImports(sourceFile, statement, imports)
    else rejectModule(sourceFile, statement)
  }
  return imports
}

function listImportableNames(sourceFile: SourceFile): string {
  return [...(sourceFile.kind === 'service' ? serviceSdkExports : labSdkExports)].join(', ')
}

function rejectModule(sourceFile: SourceFile, statement: ImportDeclaration): void {
  // `import { type A } from './a.ts'` imports nothing at run time, so any module is allowed.
  const source = sourceFile.text.slice(statement.start, statement.source.start)
  if (statement.specifiers.length === 0 && source.includes('{')) return
  const name = String(statement.source.value)
  const bare = name.replace(/^node:/, '')
  const advice = name.startsWith('.')
    ? sourceFile.kind === 'service'
      ? 'a service cannot import another file. Copy the code into this file, or call the other service'
      : 'a lab file cannot import another file. Copy the code into this file'
    : `the module '${name}' is not available. ${unavailableModuleAdvice.get(bare) ?? 'Implement what you need in this file'}`
  const allowed = `Only 'orrery' can be imported (${listImportableNames(sourceFile)})`
  sourceFile.reportError(statement.start, 'import', `${advice}. ${allowed}`)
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
    const name = getName(specifier.imported)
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

function getName(node: Identifier | Literal): string {
  return node.type === 'Identifier' ? node.name : String(node.value)
}

/** Removes `export` from a service's declarations, because a service cannot be imported. */
export function stripServiceExports(sourceFile: SourceFile): void {
  for (const statement of sourceFile.tree.body) {
    if (statement.type === 'ExportDefaultDeclaration') {
      const reason =
        'a service cannot have a default export. Register handlers with `handle` or `subscribe` instead'
      sourceFile.reportError(statement.start, 'syntax', reason)
    } else dropExport(sourceFile, statement)
  }
}

/**
 * Removes a lab file's exports and returns a `return` statement that provides them as an object.
 */
export function collectLabExports(sourceFile: SourceFile): string {
  const entries: string[] = []
  for (const statement of sourceFile.tree.body) {
    if (statement.type === 'ExportDefaultDeclaration') {
      entries.push(`default:${bindDefaultExport(sourceFile, statement)}`)
      continue
    }
    for (const [exported, local] of dropExport(sourceFile, statement)) {
      entries.push(`${exported}:${local}`)
    }
  }
  return `;return{${entries.join(',')}}`
}

/** Removes `export` from one statement and returns its pairs of exported and local names. */
function dropExport(sourceFile: SourceFile, statement: AnyNode): [string, string][] {
  if (statement.type === 'ExportAllDeclaration') {
    rejectReexport(sourceFile, statement.start)
    return []
  }
  if (statement.type !== 'ExportNamedDeclaration') return []
  if (statement.source) {
    rejectReexport(sourceFile, statement.start)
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
    return [name, getName(local)]
  })
}

function rejectReexport(sourceFile: SourceFile, offset: number): void {
  sourceFile.reportError(
    offset,
    'import',
    're-exporting from another module is not supported. Declare the value in this file',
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
