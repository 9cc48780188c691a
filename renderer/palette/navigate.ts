/** Leads to what was found. */
import type { Place } from '../../app/search/lab-documents.ts'
import { act } from '../commands/command-registry.ts'
import { takeStage } from '../current-run/follow-mode.ts'
import { showNotePart } from '../note/note-navigation.ts'
import { chooseScenario } from '../run-settings/scenario.ts'
import { showPlace } from '../store/editor-position.ts'
import { labStore, openLab, showVariant } from '../store/lab.ts'
import { prefer } from '../store/preferences.ts'
import { textOf } from '../store/variant-files.ts'
import { showView } from '../store/view.ts'
import { showCard } from '../study/study.ts'
import type { Goal } from './entries.ts'

/** Does an action, or opens a lab at that place; `sentence` is what was seen of it. */
export async function go(goal: Goal, sentence: string): Promise<void> {
  switch (goal.kind) {
    case 'action':
      act(goal.action)
      return
    case 'language':
      prefer({ language: goal.language })
      return
    case 'variant':
      // Whoever asks for code keeps it, also if the text’s own run is just being made.
      takeStage()
      showVariant(goal.variant)
      showView('code')
      return
    case 'scenario':
      chooseScenario(goal.scenario)
      return
    default:
      await goTo(goal, sentence)
  }
}

async function goTo(place: Place, sentence: string): Promise<void> {
  if (place.kind === 'card') return showCard(place)
  if (labStore.get().id !== place.lab) await openLab({ lab: place.lab })
  switch (place.kind) {
    case 'lab':
      showNotePart('lesson')
      return
    case 'text':
      showNotePart(place.part, { text: place.text })
      return
    case 'exercise':
      showNotePart('exercises', { selector: `[data-exercise="${CSS.escape(place.exercise)}"]` })
      return
    case 'own note':
      showNotePart('own', { selector: '.own-note textarea, .own-note button', focus: true })
      return
    case 'code':
      takeStage()
      showPlace({ ...place, line: lineOf(place, sentence) }, true)
  }
}

/** Line of a file, from 1, in which a sentence stands as it was found. */
function lineOf({ variant, file }: Place & { kind: 'code' }, sentence: string): number {
  const { contents, edits } = labStore.get()
  const text = (contents && textOf(contents, edits, variant, file)) ?? ''
  const seen = sentence.replace(/^… | …$/g, '')
  return text.split('\n').findIndex((line) => line.includes(seen)) + 1 || 1
}
