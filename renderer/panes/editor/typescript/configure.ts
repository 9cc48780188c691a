/** Sets up the editor's TypeScript support. */

import * as monaco from 'monaco-editor/editor'
import * as ts from 'monaco-editor/languages/features/typescript/register'
import { compilerOptions } from '../../../../app/analysis/advice/compiler-options.ts'
import { editorDeclarations } from '../../../../app/model/sdk/declarations.ts'
import { startTypeChecking } from './diagnostics.ts'
import { importCompletionProvider } from './import-completions.ts'
import { startGeneratingProtoModules } from './proto-modules.ts'

export function configureTypeScript(): void {
  const defaults = ts.typescriptDefaults
  defaults.setCompilerOptions(compilerOptions)
  defaults.setEagerModelSync(true)
  // No kind of inlay hint is enabled, and a request for them would wait for the worker.
  defaults.setModeConfiguration({
    ...defaults.modeConfiguration,
    diagnostics: false,
    inlayHints: false,
  })
  for (const [name, text] of Object.entries(editorDeclarations))
    defaults.addExtraLib(text, `file:///node_modules/orrery/${name.replace('orrery', 'index')}`)
  monaco.languages.registerCompletionItemProvider('typescript', importCompletionProvider)
  startTypeChecking()
  startGeneratingProtoModules()
}
