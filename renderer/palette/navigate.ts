import type { Place } from '../../app/search/lab-documents.ts'
import { runCommand } from '../commands/command-registry.ts'
import { takeStage } from '../current-run/follow-mode.ts'
import { showNotePart } from '../note/note-navigation.ts'
import { chooseScenario } from '../run-settings/scenario.ts'
import { showPlace } from '../store/editor-position.ts'
import { labStore, openLab, showVariant } from '../store/lab.ts'
import { updatePreferences } from '../store/preferences.ts'
import { textOf } from '../store/variant-files.ts'
import { showView } from '../store/view.ts'
import { showCard } from '../study/study.ts'
import type { Goal } from './entries.ts'

/**
 * Runs a command or opens a location in a lab. `sentence` is the excerpt that the result displayed.
 */
export async function go(target: Goal, sentence: string): Promise<void> {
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
      takeStage()
      showVariant(target.variant)
      showView('code')
      return
    case 'scenario':
      chooseScenario(target.scenario)
      return
    default:
      await openLocation(target, sentence)
  }
}

async function openLocation(location: Place, sentence: string): Promise<void> {
  if (location.kind === 'card') return showCard(location)
  if (labStore.get().id !== location.lab) await openLab({ lab: location.lab })
  switch (location.kind) {
    case 'lab':
      showNotePart('lesson')
      return
    case 'text':
      showNotePart(location.part, { text: location.text })
      return
    case 'exercise':
      showNotePart('exercises', { selector: `[data-exercise="${CSS.escape(location.exercise)}"]` })
      return
    case 'own note':
      showNotePart('own', { selector: '.own-note textarea, .own-note button', focus: true })
      return
    case 'code':
      takeStage()
      showPlace({ ...location, line: findLine(location, sentence) }, true)
  }
}

/** Returns the 1-based line that contains an excerpt. */
function findLine({ variant, file }: Place & { kind: 'code' }, sentence: string): number {
  const { contents, edits } = labStore.get()
  const text = (contents && textOf(contents, edits, variant, file)) ?? ''
  const excerpt = sentence.replace(/^… | …$/g, '')
  return text.split('\n').findIndex((line) => line.includes(excerpt)) + 1 || 1
}
