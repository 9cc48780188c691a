import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { panesStore, showRunView, toggleToolPanel } from '../../base/store/visible-panes.ts'
import { endComparison } from '../../panes/compare/end-comparison.ts'
import { saveTimelineImage } from '../../panes/export/use-export-commands.ts'
import { verifyRunIsRepeatable } from '../../workspace/replay/verify-run.ts'
import { toggleExecutionHost } from '../../workspace/run-settings/ExecutionHostMenu.tsx'
import { useDisplayedRunCommands } from './displayed-run-commands.ts'
import { openExperimentPanel } from './ExperimentPanel.tsx'
import { redoFaultChange, undoFaultChange } from './inject-fault.ts'
import { openFaultTargetMenu } from './MapFaultMenu.tsx'

/** Shows the Compare tab and focuses its panel, so that Tab reaches its controls next. */
function openComparison(): void {
  showRunView('compare')
  requestAnimationFrame(() => {
    const view = document.querySelector('[data-pictured=compare]')
    view?.closest<HTMLElement>('[role=tabpanel]')?.focus({ preventScroll: true })
  })
}

/** Registers the commands of Explore, for all window sizes. */
export function useSimulationViewCommands(): void {
  useDisplayedRunCommands()
  useCommandHandlers({
    knobs: () => openExperimentPanel('knobs'),
    faults: () => openExperimentPanel('faults'),
    'inject-fault': () => openFaultTargetMenu(),
    host: toggleExecutionHost,
    'undo-faults': undoFaultChange,
    'redo-faults': redoFaultChange,
    runs: () => toggleToolPanel('history'),
    'compare-runs': openComparison,
    'end-comparison': endComparison,
    'replay-twice': () => void verifyRunIsRepeatable(),
    'save-time-bar': saveTimelineImage,
    'close-panel': () => panesStore.set({ tool: null }),
  })
}
