import { useMemo } from 'react'
import type { Block } from '../../app/note/parse-blocks.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { useStore } from '../create-store.ts'
import { type LessonContext, Prose } from './Prose.tsx'
import { useIsDeciding } from './QuestionBox.tsx'
import { questionKey, saidStore } from './quiz-answers.ts'
import { type TextPart, textParts } from './spoilers.ts'

/**
 * Renders a lesson. Text that would reveal the answer to a question is hidden until the user
 * answers or skips it.
 */
export function LessonText(props: {
  blocks: readonly Block[]
  lab: LabDescription | null
  world: LessonContext
}) {
  const { blocks, lab, world } = props
  const parts = useMemo(() => textParts(blocks, lab), [blocks, lab])
  return parts.map((part, index) =>
    part.after.length === 0 ? (
      <Prose key={index} blocks={part.blocks} world={world} />
    ) : (
      <SpoilerSection key={index} part={part} lab={lab!.id} world={world} />
    ),
  )
}

function SpoilerSection({
  part,
  lab,
  world,
}: {
  part: TextPart
  lab: string
  world: LessonContext
}) {
  const keys = part.after.map((question) => questionKey(lab, question))
  const isUnanswered = useStore(saidStore, ({ said }) => keys.some((key) => !said.has(key)))
  const isDeciding = useIsDeciding(keys)
  return (
    // The element is focusable because skipping a question and navigating to a search result move
    // the focus here.
    <div
      className="withheld"
      tabIndex={-1}
      hidden={isUnanswered || isDeciding}
      data-after={part.after.map((question) => world.moments.get(question)).join(' ')}
    >
      <Prose blocks={part.blocks} world={world} />
    </div>
  )
}
