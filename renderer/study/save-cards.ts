import { ankiText } from '../../app/study/anki.ts'
import { titleOf } from '../catalogue/chapters.ts'
import { download } from '../controls/download.ts'
import { catalogueStore } from '../store/lab.ts'
import { loadStudy, studyStore } from './study.ts'

/** Exports the cards of one lab, or of all labs, as a file that Anki can import. */
export async function saveForAnki(lab: string | null = null): Promise<void> {
  if (studyStore.get().cards === null) await loadStudy()
  const cards = (studyStore.get().cards ?? []).filter((card) => card.lab === (lab ?? card.lab))
  if (cards.length === 0) return
  const { catalogue } = catalogueStore.get()
  const text = ankiText(cards, (id) => titleOf(catalogue, id))
  download(`orrery-${lab ?? 'cards'}.txt`, [text])
}
