/** Tracks the open tab of the lesson pane and the element to scroll to. */

import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore, showLabLayout } from '../../base/store/lab-layout.ts'
import { sdkReferenceStore } from '../../base/store/sdk-reference.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { showWindowView, windowViewStore } from '../../base/store/window-view.ts'
import { createStore } from '../../create-store.ts'

/** The parts of a lab that contain text. */
type LessonTabId = 'lesson' | 'cards' | 'own' | 'sources'

/**
 * Identifies the element to reveal, by selector or as the innermost element that contains some
 * text.
 */
export type LessonScrollTarget =
  { readonly selector: string; readonly focus?: boolean } | { readonly text: string }

/** The open tab and its scroll target. Setting a new target object repeats the scroll. */
export const lessonNavigationStore = createStore<{
  part: LessonTabId
  scrollTarget: LessonScrollTarget | null
}>({
  part: 'lesson',
  scrollTarget: null,
})

const isLessonBesidePanes = (): boolean =>
  labLayoutStore.get().layout === 'explore' && !panesStore.get().showsAllPanes

/** Opens a part in the layout that shows it, and optionally scrolls to a target in it. */
export function showLessonTab(part: LessonTabId, target: LessonScrollTarget | null = null): void {
  labStore.set({ isEmbedded: false })
  if (labStore.get().contents?.challenge) panesStore.set({ showsAllPanes: false })
  else if (part === 'cards') showLabLayout('cards')
  else if (!isLessonBesidePanes()) showLabLayout('read')
  showWindowView('note')
  sdkReferenceStore.set({ request: null })
  lessonNavigationStore.set({ part, scrollTarget: target })
}

/** Returns the target element, or null if it is not rendered. */
export function findScrollTarget(
  container: ParentNode,
  target: LessonScrollTarget,
): HTMLElement | null {
  if ('selector' in target) return container.querySelector<HTMLElement>(target.selector)
  const letters = extractLetters(target.text)
  const elements = [
    ...container.querySelectorAll<HTMLElement>('.prose :is(h2, h3, p, li, td, button)'),
  ]
  const matches = elements.filter((element) =>
    extractLetters(element.textContent ?? '').includes(letters),
  )
  return matches.at(-1) ?? null
}

/**
 * Only letters are compared, because numbers depend on the current run and footnotes are rendered
 * differently.
 */
const extractLetters = (text: string) => text.replace(/[^\p{L}]+/gu, '').slice(0, 400)

/** Scrolls to a footnote in the lesson and focuses it. */
export function showFootnoteInLesson(number: number): void {
  showLessonTab('lesson', { selector: `[data-footnote="${number}"]`, focus: true })
}

/** Scrolls to a heading of the lesson, and opens its section. */
export function showLessonHeading(id: string): void {
  const heading = `#note-${CSS.escape(id)}`
  showLessonTab('lesson', { selector: `summary:has(${heading}), ${heading}`, focus: true })
}

/** Opens the user's note and focuses it. */
export function showUserNote(): void {
  // Read would replace the run that the user wants to write about.
  if (labLayoutStore.get().layout !== 'read' && !isLessonBesidePanes())
    windowViewStore.set({ dialog: 'own-note' })
  else showLessonTab('own', { selector: '.own-note textarea, .own-note button', focus: true })
}
