/** Copies a section of a course as Markdown. It loads on demand, as the copy of a failure does. */
import {
  formatSectionMarkdown,
  type SectionReport,
} from '../../../app/content/course/format-section-markdown.ts'
import { findCodeExcerpt } from '../../../app/content/lesson/code-excerpts.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import { labStore } from '../../base/store/lab.ts'
import { getMatchingRun, isExactLessonRun } from '../../panes/lesson/match-lesson-run.ts'
import { isQuestionUnanswered } from '../../panes/lesson/quiz-answers.ts'
import { findRunForQuestion } from '../../panes/lesson/split-at-questions.ts'
import { copyMarkdown } from '../../panes/story/copy-failure.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { getRunStatus } from '../../workspace/current-run/run-verdict.ts'
import { describeSectionRun } from './describe-section-run.ts'
import type { DisplayedNote } from './parse-note-text.ts'
import { readSectionText } from './read-section-text.ts'

interface CopiedSection extends Pick<SectionReport, 'course' | 'chapter'> {
  readonly note: DisplayedNote
  readonly element: Element
  /** All notes of the chapter. */
  readonly notes: readonly DisplayedNote[]
  /** False while the stage still has the run of another note. */
  readonly isRunShown: boolean
}

/** Another variant can be the solution of the experiment, so only the note's own is quoted. */
function findCode({ pairing, links }: DisplayedNote, contents: LabContents): SectionReport['code'] {
  const variant = links[0]?.run?.variant
  if (!pairing || !variant) return null
  const excerpt = findCodeExcerpt(pairing.excerpt, contents.variants[variant] ?? {})
  return typeof excerpt === 'string' ? null : { ...excerpt, variant }
}

/** A note can show the start of a run whose outcome another note asks about. */
function answersPrediction({ note, notes }: CopiedSection, { summary }: LabContents): boolean {
  return notes.some((other) => {
    const { question, lesson } = other
    if (!question || lesson?.lab !== summary.id) return false
    const target = findRunForQuestion(question, summary.description)
    if (target === null || !isQuestionUnanswered(summary.id, question)) return false
    const run = getMatchingRun(runStore.state, target, summary.id)
    return other === note || (run !== null && isExactLessonRun(run, target))
  })
}

function describeRun(section: CopiedSection, contents: LabContents | null): SectionReport['run'] {
  const { note, isRunShown } = section
  if (note.links.length === 0 && !isRunShown) return null
  if (contents === null) return 'unfinished'
  const status = getRunStatus(runStore.state)
  if (status === 'covered' || answersPrediction(section, contents)) return 'predicted'
  if (!isRunShown || status === 'running' || runStore.state.runRequest === null) return 'unfinished'
  return describeSectionRun(note, contents, runStore.state)
}

export function copySection(section: CopiedSection): void {
  const { note, element, course, chapter } = section
  const open = labStore.get().contents
  const contents = open?.summary.id === note.lesson?.lab ? open : null
  const markdown = formatSectionMarkdown({
    title: note.title,
    course,
    chapter,
    text: readSectionText(element),
    diagram: note.diagram,
    code: contents && findCode(note, contents),
    run: describeRun(section, contents),
  })
  const shipped = Object.values(contents?.variants ?? {}).flatMap(Object.values)
  copyMarkdown(markdown, [note.markdown, ...shipped])
}
