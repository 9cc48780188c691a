import type { SearchHitLocation, TermDefinitionLocation } from '../../app/search/lab-documents.ts'
import { runCommand } from '../commands/command-registry.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { showExercise } from '../exercise/selected-exercise.ts'
import { showLessonTab } from '../note/note-navigation.ts'
import { restoreLastRun } from '../run-history/last-run.ts'
import { chooseScenario } from '../run-settings/select-scenario.ts'
import { showVariant } from '../store/displayed-code.ts'
import { revealSourceLocation } from '../store/editor-position.ts'
import { labStore } from '../store/lab.ts'
import { showLabLayout } from '../store/lab-layout.ts'
import { openLab, openLabRevision } from '../store/open-lab.ts'
import { updatePreferences } from '../store/preferences.ts'
import { switchWorkspace } from '../store/switch-workspace.ts'
import { getVariantFileText, userVariant } from '../store/variant-files.ts'
import { showWindowView } from '../store/window-view.ts'
import { showFlashcard } from '../study/flashcard-store.ts'
import type { PaletteTarget } from './entries.ts'

/** The palette shows a definition itself, so a definition is not a destination. */
type Destination<Target> = Exclude<Target, TermDefinitionLocation>

/**
 * Runs a command or opens a location in a lab. `sentence` is the excerpt that the result displayed.
 */
export async function openPaletteTarget(
  target: Destination<PaletteTarget>,
  sentence: string,
): Promise<void> {
  switch (target.kind) {
    case 'action':
      runCommand(target.action)
      return
    case 'language':
      updatePreferences({ language: target.language })
      return
    case 'variant':
      // Leaves follow mode, so that a lesson run that is still executing does not switch the
      // variant back.
      exitLessonFollowMode()
      showVariant(target.variant)
      showWindowView('code')
      return
    case 'scenario':
      chooseScenario(target.scenario)
      return
    default:
      await openLocation(target, sentence)
  }
}

async function openLocation(
  location: Destination<SearchHitLocation>,
  sentence: string,
): Promise<void> {
  if (location.kind === 'card') return showFlashcard(location)
  const { lab, kind } = location
  // Search covers the current revision of each lab, and the edits that the lab opens with.
  const isShipped =
    kind === 'text' || kind === 'exercise' || (kind === 'code' && location.variant !== userVariant)
  if (isShipped) await openLabRevision(lab, 'current')
  else if (labStore.get().id !== lab) await openLab({ lab })
  if (kind === 'lab' && runStore.state.phase === 'idle') restoreLastRun({ lab })
  switch (location.kind) {
    case 'lab':
      showLessonTab('lesson')
      return
    case 'text':
      if (location.part === 'exercises') showLabLayout('solve')
      else showLessonTab('lesson', { text: location.text })
      return
    case 'exercise':
      showExercise(location.exercise)
      return
    case 'own note':
      showLessonTab('own', { selector: '.own-note textarea, .own-note button', focus: true })
      return
    case 'code':
      exitLessonFollowMode()
      // Search covers the lab's own edits, but not the answers to exercises.
      if (location.variant === userVariant) switchWorkspace(null)
      revealSourceLocation({ ...location, line: findLine(location, sentence) }, true)
  }
}

/** Returns the 1-based line that contains an excerpt. */
function findLine(
  { variant, file }: SearchHitLocation & { kind: 'code' },
  sentence: string,
): number {
  const { contents, edits } = labStore.get()
  const text = (contents && getVariantFileText(contents, edits, variant, file)) ?? ''
  const excerpt = sentence.replace(/^… | …$/g, '')
  return text.split('\n').findIndex((line) => line.includes(excerpt)) + 1 || 1
}
