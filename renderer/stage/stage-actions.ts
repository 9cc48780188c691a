import { useActions } from '../commands/command-registry.ts'
import { followAgain, goOn, readOn } from '../note/reading-position.ts'
import { useReplayActions } from '../replay/replay-actions.ts'
import { useRunsActions } from '../run-history/BranchList.tsx'
import { redoFaults, undoFaults } from '../run-settings/fault-plan.ts'
import { toggleHost } from '../run-settings/Host.tsx'
import { panesStore, showRunView, toggleTool } from '../store/panes.ts'
import { draftCard } from '../study/own-cards.ts'
import { openExperiment } from './Experiment.tsx'

/** Registers the commands of the simulation view, for all of its layouts. */
export function useStageActions(): void {
  useReplayActions()
  useRunsActions()
  useActions({
    knobs: () => openExperiment('knobs'),
    faults: () => openExperiment('faults'),
    host: toggleHost,
    'undo-faults': undoFaults,
    'redo-faults': redoFaults,
    runs: () => toggleTool('history'),
    'compare-runs': () => showRunView('compare'),
    uncover: goOn,
    'make-card': () => draftCard(),
    'read-on': () => readOn(1),
    'read-back': () => readOn(-1),
    'follow-text': () => {
      if (panesStore.get().tool === null) followAgain()
      else panesStore.set({ tool: null })
    },
  })
}
