/** Leads from a course note to its paragraph of the lesson. */

import { findLessonBlock } from '../../../app/content/course/find-lesson-block.ts'
import type { CourseNote } from '../../../app/content/course/parse-chapter.ts'
import { listHidingQuestions } from '../../../app/content/lesson/lesson-outline.ts'
import {
  type MarkdownBlock,
  parseMarkdownBlocks,
} from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { inlinesToPlainText } from '../../../app/content/lesson/parse-markdown-inline.ts'
import { listTextLines } from '../../../app/content/lesson/plain-text.ts'
import { t } from '../../base/i18n/translate.ts'
import { labNoticeTopic, labStore } from '../../base/store/lab.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { showLessonTab } from '../../panes/lesson/note-navigation.ts'
import { isQuestionUnanswered } from '../../panes/lesson/quiz-answers.ts'

/** Opens the note's paragraph, or the unanswered prediction that still hides it. */
export async function openNoteInLesson(note: CourseNote, lab: string): Promise<void> {
  await openLab({ lab, layout: 'read', revision: 'current' })
  const { contents } = labStore.get()
  if (contents?.summary.id !== lab) return
  const blocks = parseMarkdownBlocks(contents.note.markdown)
  const block = findLessonBlock(note, blocks)
  if (typeof block === 'string') return
  const hiding = listHidingQuestions(blocks, (question) => isQuestionUnanswered(lab, question))
  const question = hiding[blocks.indexOf(block)]?.[0]
  const showParagraph = () => {
    if (labStore.get().id === lab) showBlock(block, note.lesson?.phrase)
  }
  if (question === undefined) return showParagraph()
  showBlock(question.prompt[0] ?? question)
  showNotice(t('course.answerFirst'), {
    topic: labNoticeTopic,
    action: { label: t('course.showParagraph'), run: showParagraph },
  })
}

function showBlock(block: MarkdownBlock, phrase = ''): void {
  // In a list or a table, the longest line is the least likely to occur elsewhere.
  const [text] = listTextLines(block)
    .map(inlinesToPlainText)
    .filter((line) => line.replace(/\s+/g, ' ').includes(phrase))
    .sort((a, b) => b.length - a.length)
  showLessonTab('lesson', text ? { text, showsRun: true } : null)
}
