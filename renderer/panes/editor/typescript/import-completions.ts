/** Completes package names and module paths between the quotes of an import. */
import * as monaco from 'monaco-editor/editor'
import { findPartialSpecifier, listImportSpecifiers } from './import-specifiers.ts'
import { parseEditorModelUri } from './model-uri.ts'

export const importCompletionProvider: monaco.languages.CompletionItemProvider = {
  triggerCharacters: ["'", '"', '/'],
  provideCompletionItems(model, { lineNumber, column }) {
    const line = model.getLineContent(lineNumber)
    const typed = findPartialSpecifier(line.slice(0, column - 1))
    const importer = parseEditorModelUri(model.uri)
    if (typed === undefined || importer === null) return undefined
    const files = monaco.editor.getModels().flatMap(({ uri }) => {
      const source = parseEditorModelUri(uri)
      return source?.variant === importer.variant ? [source.file] : []
    })
    const remainder = /^[^'"\s]*/.exec(line.slice(column - 1))![0]
    const end = column + remainder.length
    const range = new monaco.Range(lineNumber, column - typed.length, lineNumber, end)
    const { File, Module } = monaco.languages.CompletionItemKind
    const suggestions = listImportSpecifiers(importer.file, files).map((specifier, index) => ({
      label: specifier,
      insertText: specifier,
      kind: specifier.startsWith('.') ? File : Module,
      sortText: String(index).padStart(4, '0'),
      range,
    }))
    return { suggestions }
  },
}
