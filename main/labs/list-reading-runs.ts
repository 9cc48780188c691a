/** Lists the runs that a learner sees while reading about a lab. */
import { isDeepStrictEqual } from 'node:util'
import { type CourseChapter, predictionPattern } from '../../app/content/course/parse-chapter.ts'
import { findLiveNumbers } from '../../app/content/lesson/find-lesson-links.ts'
import { listLinkedRuns } from '../../app/content/lesson/opening-runs.ts'
import {
  type MarkdownBlock,
  parseMarkdownBlocks,
} from '../../app/content/lesson/parse-markdown-blocks.ts'
import {
  type ResolvedRunReference,
  resolveRunReference,
} from '../../app/content/lesson/resolve-run-reference.ts'
import type { ParsedNote } from '../../app/model/lab/parse-note.ts'
import type { LabDescription } from '../../app/model/protocol/lab-description.ts'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'

export interface ReadingRun {
  readonly spec: RunSpec
  /** The SQL of the numbers that the lesson takes from this run. */
  readonly queries: readonly string[]
}

export function listReadingRuns(
  lab: LabFiles,
  { markdown, figures }: ParsedNote,
  description: LabDescription,
  chapters: readonly CourseChapter[],
): { inLesson: ReadingRun[]; inNotes: ReadingRun[] } {
  const lesson = parseMarkdownBlocks(markdown)
  const numbers = findLiveNumbers(lesson)
  const listQueries = (run: ResolvedRunReference): string[] =>
    numbers
      .filter((it) => it.run && isDeepStrictEqual(resolveRunReference(it.run, description), run))
      .flatMap(({ source }) => figures[source] ?? [])
  const listRuns = (blocks: readonly MarkdownBlock[]): ReadingRun[] =>
    listLinkedRuns(blocks, description).map((run) => ({
      spec: { lab, ...run, history: true },
      queries: listQueries(run),
    }))
  const notes = chapters
    .flatMap((chapter) => chapter.notes)
    .filter((note) => note.lesson?.lab === lab.id)
    .flatMap((note) => {
      // A note can ask one of the lesson's questions.
      const asked = predictionPattern.exec(note.markdown)?.[1]
      const question = lesson.filter((it) => it.kind === 'question' && asked && it.id === asked)
      return [...parseMarkdownBlocks(note.markdown), ...question]
    })
  return { inLesson: listRuns(lesson), inNotes: listRuns(notes) }
}
