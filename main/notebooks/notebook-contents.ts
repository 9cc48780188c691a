/** One version of a notebook, in which sections and passages can be looked up. */
import { findRenamedFiles } from '../../app/content/notebook/find-renamed-files.ts'
import { locatePassage, type QuotedPassage } from '../../app/content/notebook/locate-passage.ts'
import {
  AnchorIndex,
  type SectionAnchor,
  type SectionKeys,
} from '../../app/content/notebook/section-anchors.ts'
import { convertHtmlToText } from '../../app/content/notebook/tokenized-notes.ts'
import { listKeys, type StoredFile } from './file-sections.ts'
import { type FilePage, listPages, type PageSection } from './list-pages.ts'
import { createSectionRenderer, type RenderSection } from './render-section.ts'

interface KeyedSection {
  readonly section: PageSection
  readonly keys: SectionKeys
}

const addKeys = (section: PageSection): KeyedSection => ({
  section,
  keys: listKeys(section.file)[section.index]!,
})

export class NotebookContents {
  readonly files: readonly StoredFile[]
  readonly pages: readonly FilePage[]
  /** The copies of deleted files come last, so that a search prefers the files that exist. */
  readonly #sections: readonly PageSection[]
  readonly #byId: ReadonlyMap<string, PageSection>
  readonly #render: RenderSection
  readonly #html = new Map<PageSection, string>()
  readonly #passages = new Map<string, PageSection | undefined>()
  readonly #indexes = new Map<boolean, AnchorIndex<KeyedSection>>()

  constructor(files: readonly StoredFile[]) {
    this.files = files
    this.pages = files.flatMap(listPages)
    this.#sections = this.pages
      .flatMap(({ sections }) => sections)
      .sort((a, b) => Number(a.file.isMissing ?? false) - Number(b.file.isMissing ?? false))
    this.#byId = new Map(this.#sections.map((section) => [section.id, section]))
    this.#render = createSectionRenderer(files)
  }

  getSection(id: string): PageSection | undefined {
    return this.#byId.get(id)
  }

  getHtml(section: PageSection): string {
    if (!this.#html.has(section)) this.#html.set(section, this.#render(section.file, section.range))
    return this.#html.get(section)!
  }

  extendAnchor(anchor: SectionAnchor, section: PageSection): SectionAnchor {
    return this.#getIndex(section.file.isMissing).extend(anchor, addKeys(section))
  }

  /** Returns the section that should have an ID, which is not always the one that has it. */
  findAnchored(id: string, anchor: SectionAnchor): PageSection | undefined {
    const holder = this.getSection(id)
    if (holder?.file.isMissing)
      return this.findUnchanged(anchor) ?? this.#findSuccessor(holder) ?? holder
    return this.#getIndex().find(anchor, holder && addKeys(holder))?.section
  }

  findUnchanged(anchor: SectionAnchor): PageSection | undefined {
    return this.#getIndex().findUnchanged(anchor)?.section
  }

  findPassage(passage: QuotedPassage, hint?: PageSection): PageSection | undefined {
    const key = JSON.stringify([passage.quote, passage.before, passage.title, hint?.id])
    const readText = (section: PageSection): string =>
      `${section.heading}\n${convertHtmlToText(this.getHtml(section))}`
    if (!this.#passages.has(key))
      this.#passages.set(key, locatePassage(passage, hint, this.#sections, readText))
    return this.#passages.get(key)
  }

  /** Finds a section of a deleted file that was copied to another file and then edited. */
  #findSuccessor({ path, heading, markdown }: PageSection): PageSection | undefined {
    const namesakes = this.#sections.filter(
      (other) => other.heading === heading && !other.file.isMissing,
    )
    if (namesakes.length !== 1) return undefined
    const renamed = findRenamedFiles(
      [{ path, text: markdown }],
      [{ path, text: namesakes[0]!.markdown }],
    )
    return renamed.size > 0 ? namesakes[0] : undefined
  }

  /** A deleted file has a separate index, because its text may have moved to another file. */
  #getIndex(isMissing = false): AnchorIndex<KeyedSection> {
    if (!this.#indexes.has(isMissing)) {
      const sections = this.#sections.filter(
        ({ file, isContinuation }) => !isContinuation && (file.isMissing ?? false) === isMissing,
      )
      this.#indexes.set(isMissing, new AnchorIndex(sections.map(addKeys)))
    }
    return this.#indexes.get(isMissing)!
  }
}
