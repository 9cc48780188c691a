/** Which part of a lab's text is open, and where in it the window wants to lead. */
import { createStore } from '../create-store.ts'
import { showView } from '../store/view.ts'

/** Parts of the text, in the order of their tabs. */
export const noteParts = ['lesson', 'exercises', 'cards', 'own', 'sources'] as const
/** One of them. */
export type NotePart = (typeof noteParts)[number]

/** What is to be brought into sight: an element, or the smallest that has all of a text. */
export type Wanted =
  | { readonly selector: string; readonly focus?: boolean }
  | { readonly text: string }

/** The open part, and what is wanted in it: another object asks again. */
export const notePlaceStore = createStore<{ part: NotePart; wanted: Wanted | null }>({
  part: 'lesson',
  wanted: null,
})

/** Opens a part of the text, and brings something of it into sight. */
export function showNotePart(part: NotePart, wanted: Wanted | null = null): void {
  showView('note')
  notePlaceStore.set({ part, wanted })
}

/** The element that is wanted, if it is drawn. */
export function findWanted(box: ParentNode, wanted: Wanted): HTMLElement | null {
  if ('selector' in wanted) return box.querySelector<HTMLElement>(wanted.selector)
  const letters = lettersOf(wanted.text)
  const pieces = [...box.querySelectorAll<HTMLElement>('.prose :is(h2, h3, p, li, td, button)')]
  const having = pieces.filter((piece) => lettersOf(piece.textContent ?? '').includes(letters))
  return having.at(-1) ?? null
}

/** Numbers are those of the run at hand, and footnotes are drawn: neither tells a text apart. */
const lettersOf = (text: string) => text.replace(/[^\p{L}]+/gu, '').slice(0, 400)

/** Brings the note's place of a footnote into sight. */
export function showFootnote(number: number): void {
  showNotePart('lesson', { selector: `[data-footnote="${number}"]`, focus: true })
}
