import { useMemo } from 'react'
import type { Block } from '../../app/note/parse-blocks.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { useStore } from '../create-store.ts'
import { Prose, type ProseWorld } from './Prose.tsx'
import { useIsDeciding } from './QuestionBox.tsx'
import { questionKey, saidStore } from './quiz-answers.ts'
import { type TextPart, textParts } from './spoilers.ts'

/** A lesson. What would answer a question is not there before something was said to that. */
export function LessonText(props: {
  blocks: readonly Block[]
  lab: LabDescription | null
  world: ProseWorld
}) {
  const { blocks, lab, world } = props
  const parts = useMemo(() => textParts(blocks, lab), [blocks, lab])
  return parts.map((part, index) =>
    part.after.length === 0 ? (
      <Prose key={index} blocks={part.blocks} world={world} />
    ) : (
      <Withheld key={index} part={part} lab={lab!.id} world={world} />
    ),
  )
}

function Withheld({ part, lab, world }: { part: TextPart; lab: string; world: ProseWorld }) {
  const keys = part.after.map((question) => questionKey(lab, question))
  const isOpen = useStore(saidStore, ({ said }) => keys.some((key) => !said.has(key)))
  const isDeciding = useIsDeciding(keys)
  return (
    // Who reads on without an answer is led here, and whoever looks for a place in it.
    <div
      className="withheld"
      tabIndex={-1}
      hidden={isOpen || isDeciding}
      data-after={part.after.map((question) => world.moments.get(question)).join(' ')}
    >
      <Prose blocks={part.blocks} world={world} />
    </div>
  )
}
