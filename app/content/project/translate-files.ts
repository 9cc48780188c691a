/** Translates service files to TypeScript that Node.js runs without a compiler. */

import type { Node, StringLiteral } from '@babel/types'
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import { listImportTargets } from '../../model/lab/relative-imports.ts'
import { getGeneratedFileName, isProtoFile } from '../../model/protobuf/generate-module.ts'
import { addGeneratedModules } from '../../model/protobuf/generated-modules.ts'
import type { ExportObstacle } from '../../model/protocol/exported-project.ts'
import { bundledPackages, simulatedPackages } from '../../model/sdk/libraries.ts'
import { parseCode } from '../rebase/normalize-code.ts'
import { SourceEditor } from './source-editor.ts'
import { translateConnections, translateUrls } from './translate-addresses.ts'
import { translateHostOptions } from './translate-host-options.ts'
import { translateRpcServer } from './translate-rpc.ts'
import { translateSdkImports } from './translate-sdk.ts'

export interface TranslatedFile {
  /** The path in the project. */
  readonly path: string
  readonly text: string
  /** The lab's files that this one imports. */
  readonly imports: readonly string[]
  readonly packages: readonly string[]
  readonly supportFiles: readonly string[]
  /** The lines that start a server. */
  readonly servers: readonly { readonly file: string; readonly line: number }[]
  readonly obstacles: readonly ExportObstacle[]
  /** The lines with an address that could not be translated. */
  readonly warnings: readonly ExportObstacle[]
}

type Editors = ReadonlyMap<string, SourceEditor>

const packageNames = [...bundledPackages.map(({ name }) => name), ...simulatedPackages]

export function translateFiles(
  code: LabFileMap,
  services: readonly string[],
): Map<string, TranslatedFile> {
  const editors = new Map<string, SourceEditor>()
  for (const [file, source] of Object.entries(addGeneratedModules(code))) {
    if (isProtoFile(file)) continue
    const tree = parseCode(source)
    const editor = new SourceEditor(file, source, tree ?? parseCode('')!)
    if (!tree) editor.obstacles.push({ file, line: 1, message: 'This file has a syntax error.' })
    editors.set(file, editor)
  }
  const files = new Map(
    [...editors].map(([file, it]) => [file, translateFile(it, editors, services)]),
  )
  for (const file of Object.keys(code).filter(isProtoFile)) {
    const name = getGeneratedFileName(file)
    const generated = files.get(name)
    if (generated === undefined) continue
    files.set(name, { ...generated, imports: [...generated.imports, file] })
    files.set(file, { ...generated, path: `services/${file}`, text: code[file]! })
  }
  return files
}

function translateFile(
  editor: SourceEditor,
  editors: Editors,
  services: readonly string[],
): TranslatedFile {
  const imports: string[] = []
  const packages = new Set<string>()
  for (const specifier of listSpecifiers(editor)) {
    const { value } = specifier
    const isImport = editor.parents.get(specifier)!.type === 'ImportDeclaration'
    if (value.startsWith('.')) imports.push(...resolveImport(editor, specifier, editors))
    else if (/^orrery[/:]/.test(value)) editor.refuse(specifier, `\`${value}\` needs the SDK.`)
    else if (value === 'orrery' && !isImport)
      editor.refuse(specifier, "Load the SDK with `import { … } from 'orrery'`.")
    else for (const name of packageNames) if (`${value}/`.startsWith(`${name}/`)) packages.add(name)
  }
  refuseUnsupportedSyntax(editor)
  markTypeImports(editor)
  const servers = translateConnections(editor, packages)
  const warnings = translateHostOptions(editor, packages, services)
  translateUrls(editor, services)
  translateRpcServer(editor)
  translateSdkImports(editor)
  return {
    path: `services/${getFileName(editor)}`,
    text: editor.toString(),
    imports,
    packages: [...packages],
    supportFiles: [...editor.supportFiles],
    servers: servers.map(({ loc }) => ({ file: editor.file, line: loc!.start.line })),
    obstacles: editor.obstacles,
    warnings,
  }
}

const getFileName = ({ file, isCommonJs }: SourceEditor): string =>
  isCommonJs ? file.replace(/\.ts$/, '.cts') : file

function listSpecifiers(editor: SourceEditor): StringLiteral[] {
  return editor.findAll('StringLiteral').filter((node) => {
    const parent = editor.parents.get(node)!
    if (parent.type === 'CallExpression') return editor.read(parent.callee) === 'require'
    return 'source' in parent && parent.source === node
  })
}

/** Node.js needs the exact name of the file, whereas a lab can omit its extension. */
function resolveImport(editor: SourceEditor, specifier: StringLiteral, editors: Editors): string[] {
  const candidates = listImportTargets(editor.file, specifier.value)
  const target = candidates.find((file) => editors.has(file))
  if (target === undefined) {
    editor.refuse(specifier, `\`${specifier.value}\` is not a service or a module.`)
    return []
  }
  const stem = specifier.value.replace(/\.[cm]?[jt]s$|\/$/, '')
  const extension = editors.get(target)!.isCommonJs ? 'cts' : 'ts'
  editor.replace(specifier, `'${stem}${target === candidates[0] ? '' : '/index'}.${extension}'`)
  return [target]
}

/** Node.js fails on the import of a type unless it has the keyword. */
function markTypeImports(editor: SourceEditor): void {
  for (const { importKind, source, specifiers } of editor.findAll('ImportDeclaration')) {
    if (importKind === 'type' || source.value === 'orrery') continue
    for (const item of specifiers) {
      if (item.type !== 'ImportSpecifier' || item.importKind === 'type') continue
      if (editor.findUses(item.local.name).length === 0) editor.insert(item.start!, 'type ')
    }
  }
}

function refuseUnsupportedSyntax(editor: SourceEditor): void {
  const refuseAll = (type: Node['type'], message: string): void => {
    for (const node of editor.findAll(type)) editor.refuse(node, message)
  }
  refuseAll('TSEnumDeclaration', 'Node.js cannot run an enum. Use an object instead.')
  refuseAll('TSModuleDeclaration', 'Node.js cannot run a namespace. Use a module instead.')
  refuseAll('TSParameterProperty', 'Node.js cannot run a parameter property. Declare a field.')
  if (!editor.isCommonJs) return
  const message = 'Node.js cannot mix this with `require` or `module.exports`. Use only one style.'
  refuseAll('ImportDeclaration', message)
  refuseAll('ExportNamedDeclaration', message)
  refuseAll('ExportDefaultDeclaration', message)
}
