/**
 * Finds the text that would reveal an answer, which is everything between a question and the next
 * heading.
 */

import type {
  MarkdownBlock,
  ParsedPredictionQuestion,
} from '../../app/note/parse-markdown-blocks.ts'
import {
  type ResolvedRunReference,
  resolveRunReference,
} from '../../app/note/resolve-run-reference.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'

/** Blocks that become visible once all questions in `after` are answered or skipped. */
export interface GatedLessonPart {
  readonly blocks: readonly MarkdownBlock[]
  readonly after: readonly QuestionBlock[]
}
type QuestionBlock = MarkdownBlock & { readonly kind: 'question' }

/** Returns the run that decides a question, or null if there is none. */
export function findRunForQuestion(
  { answers }: ParsedPredictionQuestion,
  lab: LabDescription | null,
): ResolvedRunReference | null {
  const name = answers.find(({ at }) => at !== null)?.at?.run ?? null
  const run = name && lab && resolveRunReference(name, lab)
  return typeof run === 'object' ? run : null
}

/** Splits a lesson after each question that a run decides, and again at the next heading. */
export function splitLessonAtQuestions(
  blocks: readonly MarkdownBlock[],
  lab: LabDescription | null,
): readonly GatedLessonPart[] {
  const parts: { blocks: MarkdownBlock[]; after: readonly QuestionBlock[] }[] = [
    { blocks: [], after: [] },
  ]
  for (const block of blocks) {
    const part = parts.at(-1)!
    if (block.kind === 'heading' && part.after.length > 0) parts.push({ blocks: [], after: [] })
    parts.at(-1)!.blocks.push(block)
    if (block.kind === 'question' && findRunForQuestion(block, lab) !== null) {
      parts.push({ blocks: [], after: [...parts.at(-1)!.after, block] })
    }
  }
  return parts.filter((part) => part.blocks.length > 0)
}
