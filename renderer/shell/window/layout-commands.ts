/**
 * The commands that switch layouts, directly or because another command needs an instrument.
 *
 * A pane registers the handlers of its commands while it is mounted. If the current layout lacks
 * that pane, a fallback handler opens it and repeats the command.
 */
import {
  type CommandHandlers,
  runCommandAfter,
  useCommandHandlers,
  useFallbackCommandHandlers,
} from '../../base/commands/command-registry.ts'
import type { CommandId } from '../../base/commands/command-table.ts'
import { labStore } from '../../base/store/lab.ts'
import { type LabLayoutId, labLayoutStore, showLabLayout } from '../../base/store/lab-layout.ts'
import { updatePreferences } from '../../base/store/preferences.ts'
import { panesStore, showFigure } from '../../base/store/visible-panes.ts'
import { showWindowView } from '../../base/store/window-view.ts'
import { useStore } from '../../create-store.ts'
import { showLessonTab } from '../../panes/lesson/note-navigation.ts'
import { listLabLayouts } from './LayoutTabs.tsx'

/** The commands that open Explore for their handlers. Undo must never change the layout. */
const exploreCommands: readonly CommandId[] = [
  'knobs',
  'faults',
  'inject-fault',
  'what-if',
  'host',
  'runs',
  'compare-runs',
  'replay-twice',
  'whole-time',
  'sql',
  'save-time-bar',
  'lab-view',
]

/** The commands whose handlers belong to the editor. */
const codeCommands: readonly CommandId[] = [
  'file-at-playhead',
  'compare',
  'next-file',
  'previous-file',
  'new-file',
  'reset-file',
  'reset-lab',
  'undo-reset',
  'restore-code',
]

function showLayout(layout: LabLayoutId): void {
  showLabLayout(layout)
  showFigure()
  if (layout === 'read') showLessonTab('lesson')
  if (layout === 'explore') showWindowView('run')
}

/** Shows or hides the lesson in Explore. From another layout, it opens Explore. */
function toggleAllPanes(): void {
  if (labLayoutStore.get().layout !== 'explore') {
    showLayout('explore')
    return
  }
  const { showsAllPanes, isCodeMaximized } = panesStore.get()
  const showsLesson = showsAllPanes && !isCodeMaximized
  panesStore.set({ showsAllPanes: !showsLesson, isCodeMaximized: false })
  if (!labStore.get().contents?.challenge) updatePreferences({ lessonInExplore: showsLesson })
}

export function useLayoutCommands(): void {
  const contents = useStore(labStore, (state) => state.contents)
  const layout = useStore(labLayoutStore, (state) => state.layout)
  const handlers: CommandHandlers = {}
  for (const id of listLabLayouts(contents, layout)) handlers[`layout-${id}`] = () => showLayout(id)
  useCommandHandlers(handlers)

  const fallbacks: CommandHandlers = contents === null ? {} : { 'toggle-lesson': toggleAllPanes }
  if (contents !== null && layout !== 'explore') {
    for (const id of exploreCommands)
      fallbacks[id] = () => runCommandAfter(id, () => showLayout('explore'))
    for (const id of codeCommands)
      fallbacks[id] = () => runCommandAfter(id, () => showWindowView('code'))
  }
  useFallbackCommandHandlers(fallbacks)
}
