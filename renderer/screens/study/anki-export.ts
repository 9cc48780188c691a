import { formatAnkiExport } from '../../../app/progress/study/anki.ts'
import { downloadFile } from '../../base/controls/download.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { getLabTitle } from '../../base/store/chapters.ts'
import { ensureCardsLoaded, flashcardStore } from './flashcard-store.ts'

/** Exports the cards of one lab, or of all labs, as a file that Anki can import. */
export async function exportCardsToAnki(lab: string | null = null): Promise<void> {
  await ensureCardsLoaded()
  const cards = (flashcardStore.get().cards ?? []).filter((card) => card.lab === (lab ?? card.lab))
  if (cards.length === 0) return
  const { catalogue } = catalogueStore.get()
  const text = formatAnkiExport(cards, (id) => getLabTitle(catalogue, id))
  downloadFile(`orrery-${lab ?? 'cards'}.txt`, [text])
}
