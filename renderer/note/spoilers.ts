/** Which text of a lesson would give an answer away: what follows a question, up to a heading. */

import type { Block, Question } from '../../app/note/parse-blocks.ts'
import { type MeantRun, meantRun } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'

/** Blocks that are seen together, once something was said to each of the questions. */
export interface TextPart {
  readonly blocks: readonly Block[]
  readonly after: readonly Asking[]
}
type Asking = Block & { readonly kind: 'question' }

/** The run that decides a question; null where none can: then it is a quotation like any other. */
export function decidingRun({ answers }: Question, lab: LabDescription | null): MeantRun | null {
  const name = answers.find(({ at }) => at !== null)?.at?.run ?? null
  const run = name && lab && meantRun(name, lab)
  return typeof run === 'object' ? run : null
}

/** Takes a lesson apart behind each question that a run decides, and where a section begins. */
export function textParts(
  blocks: readonly Block[],
  lab: LabDescription | null,
): readonly TextPart[] {
  const parts: { blocks: Block[]; after: readonly Asking[] }[] = [{ blocks: [], after: [] }]
  for (const block of blocks) {
    const part = parts.at(-1)!
    if (block.kind === 'heading' && part.after.length > 0) parts.push({ blocks: [], after: [] })
    parts.at(-1)!.blocks.push(block)
    if (block.kind === 'question' && decidingRun(block, lab) !== null) {
      parts.push({ blocks: [], after: [...parts.at(-1)!.after, block] })
    }
  }
  return parts.filter((part) => part.blocks.length > 0)
}
