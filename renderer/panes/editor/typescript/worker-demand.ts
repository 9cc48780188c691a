/**
 * Decides when the TypeScript worker starts. It takes half a second of CPU time and 70 MB, and
 * shipped code has no errors to show, so a reader who does not touch the editor never needs it.
 */
import * as monaco from 'monaco-editor/editor'
import { labStore } from '../../../base/store/lab.ts'
import { labLayoutStore } from '../../../base/store/lab-layout.ts'
import { userVariant } from '../../../base/store/variant-files.ts'
import { parseEditorModelUri } from './model-uri.ts'

/** A lab's first run is normally visible after this delay. */
const delayMs = 2_000

export let startTypeWorker: () => void
export const typeWorkerNeeded = new Promise<void>((resolve) => {
  startTypeWorker = resolve
})

/** Call this once, before an editor is created. */
export function watchTypeWorkerDemand(): void {
  monaco.editor.onDidCreateEditor((editor) => {
    editor.onDidFocusEditorText(startTypeWorker)
    editor.onMouseMove(startTypeWorker)
  })
  monaco.editor.onDidCreateModel(({ uri }) => {
    const variant = parseEditorModelUri(uri)?.variant
    if (variant === undefined) return
    const isShipped = variant !== userVariant && !labStore.get().contents?.summary.own
    if (!isShipped || labLayoutStore.get().layout !== 'read') setTimeout(startTypeWorker, delayMs)
  })
}
