/** Asks the editor's TypeScript worker about code that does not have to be open in an editor. */
import * as ts from 'monaco-editor/languages/features/typescript/register'
import type { AwaitFinder } from '../../../../app/analysis/advice/forgotten-awaits.ts'
import { monaco } from '../monaco.ts'
import type { LabLanguageService } from './language-service.ts'
import { startTypeWorker } from './worker-demand.ts'

const retryDelayMs = 100

async function getLanguageService(): Promise<LabLanguageService> {
  startTypeWorker()
  for (;;) {
    const getWorker = await ts.getTypeScriptWorker().catch(() => null)
    if (getWorker) return (await getWorker()) as unknown as LabLanguageService
    // Monaco registers the language asynchronously after the first model, and rejects until then.
    monaco.editor.createModel('', 'typescript').dispose()
    await new Promise((resolve) => setTimeout(resolve, retryDelayMs))
  }
}

export const findMissingAwaits: AwaitFinder = async (files, checked) =>
  (await getLanguageService()).findMissingAwaits(files, checked)
