/** Sets up the editor's TypeScript support. */
import * as monaco from 'monaco-editor/editor'
import * as ts from 'monaco-editor/languages/features/typescript/register'
import globals from '../../../app/sdk/globals.d.ts?raw'
import node from '../../../app/sdk/node.d.ts?raw'
import sdk from '../../../app/sdk/orrery.d.ts?raw'
import { compilerOptions } from './compiler-options.ts'
import { startTypeChecking } from './diagnostics.ts'
import { importCompletionProvider } from './import-completions.ts'

export function configureTypeScript(): void {
  const defaults = ts.typescriptDefaults
  defaults.setCompilerOptions(compilerOptions)
  defaults.setEagerModelSync(true)
  defaults.setModeConfiguration({ ...defaults.modeConfiguration, diagnostics: false })
  defaults.addExtraLib(sdk, 'file:///node_modules/orrery/index.d.ts')
  defaults.addExtraLib(globals, 'file:///node_modules/orrery/globals.d.ts')
  defaults.addExtraLib(node, 'file:///node_modules/orrery/node.d.ts')
  monaco.languages.registerCompletionItemProvider('typescript', importCompletionProvider)
  startTypeChecking()
}
