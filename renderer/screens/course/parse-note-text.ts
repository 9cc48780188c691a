import { type NotePanes, parseNotePanes } from '../../../app/content/course/note-panes.ts'
import type { CourseNote } from '../../../app/content/course/parse-chapter.ts'
import {
  type MarkdownBlock,
  parseMarkdownBlocks,
} from '../../../app/content/lesson/parse-markdown-blocks.ts'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { extractEventLinks } from '../../panes/lesson/lesson-run-anchors.ts'

export interface DisplayedNote extends CourseNote {
  readonly blocks: readonly MarkdownBlock[]
  readonly links: readonly EventLink[]
  readonly pairing: NotePanes | null
  /** The Mermaid source that appears beside the note in the place of a run. */
  readonly diagram: string | null
}

export function parseNoteText(note: CourseNote): DisplayedNote {
  const blocks = parseMarkdownBlocks(note.markdown)
  const links = extractEventLinks(blocks)
  const pairing = parseNotePanes(note.panes ?? '')
  const diagram = blocks
    .filter((block) => block.kind === 'code')
    .find(({ language }) => language === 'mermaid' && links.length === 0)
  return {
    ...note,
    blocks: blocks.filter((block) => block !== diagram),
    links,
    pairing: typeof pairing === 'string' ? null : pairing,
    diagram: diagram?.text ?? null,
  }
}
