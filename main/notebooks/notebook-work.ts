/** Keeps highlights, cards, and pairings attached to their sections while the notes change. */
import type { QuotedPassage } from '../../app/content/notebook/locate-passage.ts'
import {
  formatNotebookUrlHash,
  parseNotebookUrlHash,
} from '../../app/content/notebook/notebook-url.ts'
import type { SectionAnchor } from '../../app/content/notebook/section-anchors.ts'
import type { ApiResult } from '../../app/contract/api.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import type { PageSection } from './list-pages.ts'
import type { NotebookContents } from './notebook-contents.ts'
import type { NotebookCopies } from './notebook-copies.ts'

/** A highlight, a card, or a pairing. */
interface Reference {
  readonly notebook: string
  readonly section: string
  readonly passage?: QuotedPassage
  moveTo(notebook: string): Promise<unknown>
}

export class NotebookWork {
  readonly #study: StudyStore
  readonly #copies: NotebookCopies

  constructor(study: StudyStore, copies: NotebookCopies) {
    this.#study = study
    this.#copies = copies
  }

  /** Records how to recognize the sections that have work. Call it before the copy changes. */
  async remember(
    notebook: string,
    includes: (section: PageSection) => boolean = () => true,
  ): Promise<void> {
    const ids = new Set(this.#listReferences(notebook).map(({ section }) => section))
    if (ids.size === 0) return
    const contents = this.#copies.read(notebook)
    const writes = [...ids].map((id) => {
      const section = contents.getSection(id)
      if (section === undefined || section.isContinuation || !includes(section)) return undefined
      const known = this.#getAnchor(notebook, id) ?? {}
      const keys = contents.extendAnchor(known, section)
      return keys === known ? undefined : this.#saveAnchor(notebook, id, keys)
    })
    await Promise.all(writes)
  }

  /** Restores the ID of each section that has work. Call it after the copy has changed. */
  async reattach(notebook: string): Promise<void> {
    const ids = new Map<PageSection, string>()
    for (const [id, section] of this.locateSections(notebook))
      if (!section.isContinuation && (section.id === id || !ids.has(section))) ids.set(section, id)
    await this.#copies.assignIds(notebook, ids)
  }

  /** Finds the section of each ID that has work. Several IDs can lead to the same section. */
  locateSections(notebook: string): Map<string, PageSection> {
    const contents = this.#copies.read(notebook)
    const located = new Map<string, PageSection>()
    for (const { section: id, passage } of this.#listReferences(notebook)) {
      if (located.has(id)) continue
      const anchor = this.#getAnchor(notebook, id)
      // Version 0.7.0 kept no anchors, so only a quotation leads to a section whose ID it lost.
      const section = anchor
        ? contents.findAnchored(id, anchor)
        : (contents.getSection(id) ?? (passage && contents.findPassage(passage)))
      if (section) located.set(id, section)
    }
    return located
  }

  /** Returns the chosen labs by the current IDs of their sections. The latest choice applies. */
  listChoices(notebook: string): Map<string, string | null | undefined> {
    const located = this.locateSections(notebook)
    const pairings = this.#study.notebooks
      .all()
      .filter((record) => record.kind === 'pairing')
      .filter((record) => record.notebook === notebook && located.has(record.section))
      .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
    return new Map(pairings.map(({ section, choice }) => [located.get(section)!.id, choice]))
  }

  /** The stored addresses stay as they are, so a passage that moves back is found where it was. */
  locateMarks(): ApiResult<'listMarks'> {
    const notebooks = new Map<
      string,
      { contents: NotebookContents; located: Map<string, PageSection> }
    >()
    const notFound: string[] = []
    const marks = this.#study.marks.all().map((mark) => {
      const { notebook, section = '' } = parseNotebookUrlHash(mark.source) ?? {}
      if (notebook === undefined || mark.isRemoved) return mark
      if (!notebooks.has(notebook))
        notebooks.set(notebook, {
          contents: this.#copies.read(notebook),
          located: this.locateSections(notebook),
        })
      const { contents, located } = notebooks.get(notebook)!
      const found = contents.findPassage(mark, located.get(section))
      if (found === undefined) notFound.push(mark.id)
      return found ? { ...mark, source: formatNotebookUrlHash(notebook, found.id) } : mark
    })
    return { marks, notFound }
  }

  /** Takes over all work of the `merged` notebooks, and any work of removed notes that fits. */
  async adopt(notebook: string, merged: readonly string[]): Promise<void> {
    const contents = this.#copies.read(notebook)
    const writes = this.#listReferences().flatMap(({ notebook: owner, section, moveTo }) => {
      const record = this.#study.notebooks.find(`notebook ${owner}`)
      const isListed = record?.kind === 'notebook' && !record.isRemoved
      const anchor = this.#getAnchor(owner, section)
      const fits = !isListed && anchor && contents.findUnchanged(anchor)
      if (owner === notebook || !(fits || merged.includes(owner))) return []
      return [anchor && this.#saveAnchor(notebook, section, anchor), moveTo(notebook)]
    })
    await Promise.all(writes)
  }

  #getAnchor(notebook: string, section: string): SectionAnchor | undefined {
    return this.#study.notebookAnchors.find(`${notebook} ${section}`)?.keys
  }

  #saveAnchor(notebook: string, section: string, keys: SectionAnchor): Promise<void> {
    return this.#study.notebookAnchors.add({
      notebook,
      at: new Date().toISOString(),
      section,
      keys,
    })
  }

  /** Lists the work on one notebook, or on all of them. */
  #listReferences(owner?: string): Reference[] {
    const { marks, cards, notebooks } = this.#study
    const references: Reference[] = []
    const addQuoted = (
      source: string,
      passage: QuotedPassage,
      save: (source: string) => Promise<void>,
    ): void => {
      const { notebook, section } = parseNotebookUrlHash(source) ?? {}
      if (notebook === undefined || section === undefined) return
      references.push({
        notebook,
        section,
        passage,
        moveTo: (to) => save(formatNotebookUrlHash(to, section)),
      })
    }
    for (const mark of marks.all().filter(({ isRemoved }) => !isRemoved))
      addQuoted(mark.source, mark, (source) =>
        marks.add({ ...mark, source, at: new Date().toISOString() }),
      )
    // The answer of a card starts as the selected passage.
    for (const card of cards.all())
      addQuoted(card.source ?? '', { quote: card.answer, before: '', title: '' }, (source) =>
        cards.put(
          { ...card, source },
          ({ lab, question }) => lab === card.lab && question === card.question,
        ),
      )
    for (const record of notebooks.all().filter((record) => record.kind === 'pairing')) {
      const moveTo = (notebook: string) =>
        Promise.all([
          notebooks.add({ ...record, notebook }),
          notebooks.remove((other) => other === record),
        ])
      references.push({ notebook: record.notebook, section: record.section, moveTo })
    }
    return references.filter(({ notebook }) => owner === undefined || notebook === owner)
  }
}
