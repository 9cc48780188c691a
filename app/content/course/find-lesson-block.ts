/** Finds the run and the paragraph of a lesson that a course note refers to. */
import { iterateLessonLinks, type LessonRunLink } from '../lesson/find-lesson-links.ts'
import type { RunReference } from '../lesson/link-syntax.ts'
import { type MarkdownBlock, parseMarkdownBlocks } from '../lesson/parse-markdown-blocks.ts'
import { blocksToPlainText } from '../lesson/plain-text.ts'
import type { CourseNote } from './parse-chapter.ts'

/** The run of a note is the one that its first event link names. */
export function findNoteRun({ markdown }: CourseNote): RunReference | null {
  const links = [...iterateLessonLinks(parseMarkdownBlocks(markdown))]
  return links.find((link) => link.kind === 'instant')?.at.run ?? null
}

/** Two links with the same key select the same event and view, or state the same number. */
function getLinkKey(link: LessonRunLink): string {
  const identity = link.kind === 'instant' ? link.at : [link.run, link.source, link.text]
  return JSON.stringify(identity, (key, value) => (key === 'sliderParagraph' ? undefined : value))
}

/** Returns the block, or a message that says why the lesson lacks it. */
export function findLessonBlock(
  note: CourseNote,
  lesson: readonly MarkdownBlock[],
): MarkdownBlock | string {
  const { section, phrase } = note.lesson ?? {}
  const start = lesson.findIndex((block) => block.kind === 'heading' && block.id === section)
  if (section !== undefined && start < 0) return `The lesson has no heading "${section}".`
  const end = lesson.findIndex((block, index) => index > start && block.kind === 'heading')
  const blocks = lesson.slice(start + 1, end < 0 ? undefined : end)
  if (phrase !== undefined) {
    const found = blocks.find((block) =>
      blocksToPlainText([block]).replace(/\s+/g, ' ').includes(phrase),
    )
    return found ?? `That section of the lesson does not contain "${phrase}".`
  }
  const links = [...iterateLessonLinks(parseMarkdownBlocks(note.markdown))]
  const [key] = links.filter(({ kind }) => kind === 'instant').map(getLinkKey)
  const linked = blocks.find((block) =>
    [...iterateLessonLinks([block])].some((link) => getLinkKey(link) === key),
  )
  return linked ?? blocks[0] ?? 'That section of the lesson is empty.'
}
