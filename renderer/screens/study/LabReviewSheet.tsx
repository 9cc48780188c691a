import { memo, useState } from 'react'
import type { MarkdownBlock } from '../../../app/note/parse-markdown-blocks.ts'
import type { ReviewQuestion } from '../../../app/study/review-sheet.ts'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import {
  emptyLessonContext,
  InlineMarkdown,
  MarkdownBlocks,
} from '../../panes/lesson/MarkdownBlocks.tsx'
import type { TitledReviewSheet } from './use-review-sheets.ts'

/** One lab's part of the review page. */
export const LabReviewSheet = memo(function LabReviewSheet(props: {
  sheet: TitledReviewSheet
  showsAnswers: boolean
}) {
  const { sheet, showsAnswers } = props
  const { id, title, summary, terms, tradeOffs, practice, questions } = sheet
  const isEmpty = [terms, tradeOffs, practice, questions].every(({ length }) => length === 0)
  return (
    <section className="review-sheet" aria-label={title}>
      <header lang="en">
        <h2>
          <a href={formatLabUrlHash({ lab: id })}>{title}</a>
        </h2>
        <p>{summary}</p>
      </header>
      {isEmpty && <p className="review-empty">{t('review.noMaterial')}</p>}
      <SheetPart title={t('review.keyTerms')} blocks={terms} />
      <SheetPart title={t('review.tradeOffs')} blocks={tradeOffs} />
      <SheetPart title={t('review.inPractice')} blocks={practice} />
      {questions.length > 0 && <h3>{t('review.questions')}</h3>}
      {questions.map((question, index) => (
        // The key resets each answer when the learner shows or hides all of them.
        <Question key={`${index}-${showsAnswers}`} {...question} startsOpen={showsAnswers} />
      ))}
    </section>
  )
})

function SheetPart({ title, blocks }: { title: string; blocks: readonly MarkdownBlock[] }) {
  if (blocks.length === 0) return null
  return (
    <>
      <h3>{title}</h3>
      <div className="review-text" lang="en">
        <MarkdownBlocks blocks={blocks} context={emptyLessonContext} />
      </div>
    </>
  )
}

/** A collapsed answer is hidden only on screen, so printing always includes it. */
function Question({ question, answer, startsOpen }: ReviewQuestion & { startsOpen: boolean }) {
  const [isOpen, setOpen] = useState(startsOpen)
  return (
    <div className="review-question" lang="en">
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <Icon name={isOpen ? 'down' : 'right'} size={12} />
        <span>
          <InlineMarkdown inlines={question} context={emptyLessonContext} />
        </span>
      </button>
      <div className="review-text">
        <MarkdownBlocks blocks={answer} context={emptyLessonContext} />
      </div>
    </div>
  )
}
