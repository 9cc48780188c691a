/** Holds what the reader's Code tab is about: an excerpt, and a suggested change. */

import type { NoteSuggestion } from '../../../app/content/course/note-panes.ts'
import type { CodeGap, StartingCode } from '../../../app/content/course/starting-code.ts'
import type { CodeChange } from '../../../app/content/lesson/code-change.ts'
import type { LineRange } from '../../../app/content/lesson/map-lines.ts'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { createStore } from '../../create-store.ts'
import { editorPositionStore } from './editor-position.ts'
import { labLayoutStore } from './lab-layout.ts'
import type { RunRequest } from './run-request.ts'
import type { FileTextsByName } from './variant-files.ts'
import { panesStore } from './visible-panes.ts'
import { showWindowView } from './window-view.ts'

/** A place in the lab's code. */
export interface CodeExcerptTarget {
  /** The path relative to the lab, such as `naive/lib/rate-limiter.ts`. */
  readonly file: string
  readonly line: number
  /** The lines that a course note is about. */
  readonly highlight?: LineRange
  /** Says what to notice in those lines. */
  readonly caption?: string | undefined
}

/** An experiment of a lesson or a note. Only a note states its result. */
export interface Suggestion extends Partial<NoteSuggestion> {
  readonly prompt: string
  readonly change: CodeChange
  /** The run, the moment, and the view that show the effect. */
  readonly at: EventLink
  readonly gap?: CodeGap | undefined
  /** The address of the note, which consists of stable IDs. */
  readonly noteId?: string
}

/** A suggestion with the code and the run that it refers to. */
export interface Experiment {
  readonly suggestion: Suggestion
  readonly variant: string
  /** Runs the original code with the settings of the text. */
  readonly request: RunRequest
  readonly original: FileTextsByName
  /** The files that change. */
  readonly code: FileTextsByName
  /** Null if the change is too long to write. */
  readonly start: StartingCode | null
}

export const codeTabStore = createStore<{
  excerpt: CodeExcerptTarget | null
  suggestion: Suggestion | null
  /** `opening` asks the tab to open the learner's draft, and then becomes `editor`. */
  mode: 'diff' | 'opening' | 'editor'
}>({ excerpt: null, suggestion: null, mode: 'editor' })

/** Shows the suggestion if there is one, and otherwise the excerpt in the editor. */
export function openCodeTab(
  excerpt: CodeExcerptTarget | null,
  suggestion?: Suggestion,
  mode: 'diff' | 'opening' = 'diff',
): void {
  editorPositionStore.set({ revealRequest: null })
  codeTabStore.set({
    excerpt,
    suggestion: suggestion ?? null,
    mode: suggestion ? mode : 'editor',
  })
  showWindowView('code')
}

export const isCodeTabShown = (): boolean =>
  labLayoutStore.get().layout === 'read' && panesStore.get().instrument?.view === 'code'
