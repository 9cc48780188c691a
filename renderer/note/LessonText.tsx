import { useMemo } from 'react'
import type { MarkdownBlock } from '../../app/note/parse-markdown-blocks.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { useStore } from '../create-store.ts'
import { type LessonContext, MarkdownBlocks } from './MarkdownBlocks.tsx'
import { useIsEvaluatingAnswer } from './PredictionQuestion.tsx'
import { getQuestionKey, predictionAnswerStore } from './quiz-answers.ts'
import { type GatedLessonPart, splitLessonAtQuestions } from './split-at-questions.ts'

/**
 * Renders a lesson. Text that would reveal the answer to a question is hidden until the user
 * answers or skips it.
 */
export function LessonText(props: {
  blocks: readonly MarkdownBlock[]
  lab: LabDescription | null
  context: LessonContext
}) {
  const { blocks, lab, context } = props
  const parts = useMemo(() => splitLessonAtQuestions(blocks, lab), [blocks, lab])
  return parts.map((part, index) =>
    part.after.length === 0 ? (
      <MarkdownBlocks key={index} blocks={part.blocks} context={context} />
    ) : (
      <SpoilerSection key={index} part={part} lab={lab!.id} context={context} />
    ),
  )
}

function SpoilerSection({
  part,
  lab,
  context,
}: {
  part: GatedLessonPart
  lab: string
  context: LessonContext
}) {
  const keys = part.after.map((question) => getQuestionKey(lab, question))
  const isUnanswered = useStore(predictionAnswerStore, ({ answers }) =>
    keys.some((key) => !answers.has(key)),
  )
  const isDeciding = useIsEvaluatingAnswer(keys)
  return (
    // The element is focusable because skipping a question and navigating to a search result move
    // the focus here.
    <div
      className="withheld"
      tabIndex={-1}
      hidden={isUnanswered || isDeciding}
      data-after={part.after.map((question) => context.moments.get(question)).join(' ')}
    >
      <MarkdownBlocks blocks={part.blocks} context={context} />
    </div>
  )
}
