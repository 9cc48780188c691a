/** Switches between the figure, the code, the charts, and the trace of a note. */
import { findCodeExcerpt } from '../../../app/content/lesson/code-excerpts.ts'
import { mapLineToEdit } from '../../../app/content/lesson/map-lines.ts'
import { isLabOpen, labStore, type OpenLabState } from '../../base/store/lab.ts'
import { type CodeExcerptTarget, editAndRun, showLabLayout } from '../../base/store/lab-layout.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { getEditedVariant } from '../../base/store/workspaces.ts'
import { createStore } from '../../create-store.ts'
import type { DisplayedNote } from './parse-note-text.ts'

const tabs = ['figure', 'code', 'charts', 'trace'] as const
export type NoteTab = (typeof tabs)[number]

/** The choice outlasts a chapter, and a note that lacks the tab. */
export const chosenTabStore = createStore<{ tab: NoteTab }>({ tab: 'figure' })

export const listNoteTabs = ({ pairing }: DisplayedNote): NoteTab[] =>
  tabs.filter((tab) => tab !== 'charts' || pairing?.charts.length)

/** A figure that stops early in the run may not show the effect of a parameter yet. */
export function chooseSuggestionTab({ pairing, links }: DisplayedNote): NoteTab {
  if (pairing?.edit) return 'code'
  return links[0]?.selector === 'end' ? 'figure' : 'charts'
}

/** Returns the note's lines in the displayed variant, which can differ from the note's own. */
export function findNoteExcerpt(note: DisplayedNote, state: OpenLabState): CodeExcerptTarget {
  const variant = state.variant === userVariant ? getEditedVariant(state) : state.variant
  const own = state.contents.variants[note.links[0]?.run?.variant ?? variant] ?? {}
  const excerpt = note.pairing ? findCodeExcerpt(note.pairing.excerpt, own) : ''
  const text = state.contents.variants[variant]?.[note.pairing?.file ?? '']
  if (typeof excerpt === 'string' || text === undefined)
    return { file: `${variant}/${state.file}`, line: 1 }
  const map = mapLineToEdit(own[excerpt.file]!, text)
  return {
    file: `${variant}/${excerpt.file}`,
    line: map(excerpt.markedLines[0]!).first,
    highlight: { first: map(excerpt.firstLine).first, last: map(excerpt.lineNumbers.at(-1)!).last },
    expected: note.pairing?.edit?.expected,
  }
}

export function showNoteTab(note: DisplayedNote): void {
  const [state, { tab }] = [labStore.get(), chosenTabStore.get()]
  if (!isLabOpen(state)) return
  if (tab === 'code') {
    editAndRun(findNoteExcerpt(note, state))
    return
  }
  showLabLayout('read')
  const isInstrument = tab !== 'figure' && listNoteTabs(note).includes(tab)
  panesStore.set({ instrument: isInstrument ? { view: tab, isLinked: false } : null, chart: null })
}
