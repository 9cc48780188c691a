/** Saving by key and by the palette: of the view in front, and of the run. */

import { useActions } from '../commands/command-registry.ts'
import { useRunStore } from '../current-run/use-run.ts'
import { frontOf, panesStore, views } from '../store/panes.ts'
import { saveMetrics, saveTables, saveTrace } from './export-data.ts'
import { savePicture } from './export-image.ts'
import { quietly, saveMenuStore } from './SaveMenu.tsx'

/** Registers them, as long as the instrument is there. */
export function useSaveActions(): void {
  const store = useRunStore()
  const pictured = views.filter((view) => view !== 'code')
  const view = () => frontOf(panesStore.get().recent, pictured)
  useActions({
    'save-view': () => saveMenuStore.set({ open: view() }),
    'save-svg': () => quietly(savePicture(view(), store, 'svg')),
    'save-png': () => quietly(savePicture(view(), store, 'png')),
    'copy-picture': () => quietly(savePicture(view(), store, 'copy')),
    'save-time-bar': () => quietly(savePicture('time-bar', store, 'svg')),
    'save-otlp': () => quietly(saveTrace(store.state, 'otlp')),
    'save-otlp-metrics': () => quietly(saveTrace(store.state, 'otlp-metrics')),
    'save-otlp-logs': () => quietly(saveTrace(store.state, 'otlp-logs')),
    'save-chrome': () => quietly(saveTrace(store.state, 'chrome')),
    'save-json': () => quietly(saveTrace(store.state, 'json')),
    'save-csv': () => quietly(saveTrace(store.state, 'csv')),
    'save-metrics': () => quietly(saveMetrics(store.state)),
    'save-tables': () => quietly(saveTables(store.state, null)),
  })
}
