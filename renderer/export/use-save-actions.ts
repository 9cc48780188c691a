import { useActions } from '../commands/command-registry.ts'
import { useRunStore } from '../current-run/use-run.ts'
import { frontOf, panesStore, views } from '../store/panes.ts'
import { saveMetrics, saveTables, saveTrace } from './export-data.ts'
import { savePicture } from './export-image.ts'
import { saveMenuStore, showErrorOnFailure } from './SaveMenu.tsx'

/** Registers the export commands for the active view and the run while the viewer is mounted. */
export function useSaveActions(): void {
  const store = useRunStore()
  const exportableViews = views.filter((view) => view !== 'code')
  const view = () => frontOf(panesStore.get().recent, exportableViews)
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
