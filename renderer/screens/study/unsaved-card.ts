/** Keeps the text of a card that the user has typed but not saved, also across a restart. */
import type { StudyCard } from '../../../app/contract/study.ts'
import { t } from '../../base/i18n/translate.ts'
import { dismissNoticesByTopic, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { flashcardStore } from './flashcard-store.ts'

export type CardFields = Pick<StudyCard, 'lab' | 'question' | 'answer'>

interface UnsavedCard {
  /** The card with which the form opened. */
  readonly draft: StudyCard
  readonly typed: CardFields
}

const storagePrefix = 'unsaved-card'
/** Windows share their storage. Each has its own key, and holds a lock with that name. */
const storageKey = `${storagePrefix} ${crypto.randomUUID()}`
/** The cards whose forms were closed, by the keys of their drafts. */
const closedCards = new Map<string, UnsavedCard>()

/** The key omits the ID, because each attempt to edit a card for the first time has a new one. */
const getKey = ({ lab, question, answer, source }: StudyCard): string =>
  JSON.stringify([lab, question, answer, source])

export const findTypedFields = (draft: StudyCard): CardFields | undefined =>
  closedCards.get(getKey(draft))?.typed

/** Null means that nothing is left to save. */
export function keepTypedFields(draft: StudyCard, typed: CardFields | null): void {
  const key = getKey(draft)
  closedCards.delete(key)
  dismissNoticesByTopic(key)
  if (typed === null) localStorage.removeItem(storageKey)
  else localStorage.setItem(storageKey, JSON.stringify({ draft, typed } satisfies UnsavedCard))
}

/** Offers the card of each other window when that window is gone. Call this once. */
export function offerAbandonedCards(): void {
  void navigator.locks.request(storageKey, () => new Promise(() => {}))
  for (const key of Object.keys(localStorage).filter((name) => name.startsWith(storagePrefix)))
    void navigator.locks.request(key, () => offerUnsavedCard(key))
}

/** Call this when the form has closed. */
export function offerUnsavedCard(key = storageKey): void {
  const card: UnsavedCard | null = JSON.parse(localStorage.getItem(key) ?? 'null')
  if (card === null) return
  localStorage.removeItem(key)
  const topic = getKey(card.draft)
  closedCards.set(topic, card)
  const run = (): void => {
    flashcardStore.set({ draft: card.draft })
    windowViewStore.set({ dialog: 'new-card' })
  }
  const action = { label: t('study.continueCard'), run }
  showNotice(t('study.cardNotSaved'), { topic, action, isPersistent: true })
}
