/** Saving by key and by the palette: of the view in front, and of the run. */

import { useActions } from '../commands/command-registry.ts'
import { useRunStore } from '../current-run/use-run.ts'
import { frontOf, panesStore, views } from '../store/panes.ts'
import { saveMetrics, saveTables, saveTrace } from './export-data.ts'
import { savePicture } from './export-image.ts'
import { saveMenuStore, showErrorOnFailure } from './SaveMenu.tsx'

/** Registers them, as long as the instrument is there. */
export function useSaveActions(): void {
  const store = useRunStore()
  const pictured = views.filter((view) => view !== 'code')
  const view = () => frontOf(panesStore.get().recent, pictured)
  useActions({
    'save-view': () => saveMenuStore.set({ open: view() }),
    'save-svg': () => showErrorOnFailure(savePicture(view(), store, 'svg')),
    'save-png': () => showErrorOnFailure(savePicture(view(), store, 'png')),
    'copy-picture': () => showErrorOnFailure(savePicture(view(), store, 'copy')),
    'save-time-bar': () => showErrorOnFailure(savePicture('time-bar', store, 'svg')),
    'save-otlp': () => showErrorOnFailure(saveTrace(store.state, 'otlp')),
    'save-otlp-metrics': () => showErrorOnFailure(saveTrace(store.state, 'otlp-metrics')),
    'save-otlp-logs': () => showErrorOnFailure(saveTrace(store.state, 'otlp-logs')),
    'save-chrome': () => showErrorOnFailure(saveTrace(store.state, 'chrome')),
    'save-json': () => showErrorOnFailure(saveTrace(store.state, 'json')),
    'save-csv': () => showErrorOnFailure(saveTrace(store.state, 'csv')),
    'save-metrics': () => showErrorOnFailure(saveMetrics(store.state)),
    'save-tables': () => showErrorOnFailure(saveTables(store.state, null)),
  })
}
