/** Converts the notes of a course's chapter for the indexes of texts and of sections. */
import { type CourseChapter, predictionPattern } from '../course/parse-chapter.ts'
import { parseMarkdownBlocks } from '../lesson/parse-markdown-blocks.ts'
import { inlinesToPlainText } from '../lesson/parse-markdown-inline.ts'
import { blocksToPlainText, listTextLines } from '../lesson/plain-text.ts'
import type { SearchHitLocation } from './lab-documents.ts'
import type { SearchDocument } from './search-index.ts'

export interface CourseSection {
  readonly title: string
  /** The headings of the source course, which its students know. Each has its own line. */
  readonly headings: string
  /** The phrases that the text emphasizes, as it does where it defines a term. */
  readonly terms: string
  /** The title of the chapter. */
  readonly chapter: string
  readonly text: string
  readonly place: SearchHitLocation
}

export function listCourseSections(course: string, chapter: CourseChapter): CourseSection[] {
  return chapter.notes.map(({ id, title, markdown, covers }) => {
    const blocks = parseMarkdownBlocks(markdown.replace(predictionPattern, ''))
    const inlines = blocks.flatMap(listTextLines).flat()
    const emphasized = inlines.filter(({ kind }) => kind === 'strong' || kind === 'emphasis')
    return {
      title,
      headings: covers.join('\n'),
      terms: emphasized.map((inline) => inlinesToPlainText([inline])).join('\n'),
      chapter: chapter.title,
      text: blocksToPlainText(blocks),
      place: { kind: 'course', course, chapter: chapter.id, section: id },
    }
  })
}

export function createCourseSearchDocuments(
  course: string,
  chapter: CourseChapter,
): SearchDocument<SearchHitLocation>[] {
  return listCourseSections(course, chapter).map(({ title, text, headings, place }) => ({
    kind: 'course',
    lab: null,
    title,
    text: `${text}\n${headings}`,
    place,
  }))
}
