/** The moments of a lesson: what the stage shows while its text is read. */

import { linksIn } from '../../app/note/links.ts'
import type { Block, Question } from '../../app/note/parse-blocks.ts'
import type { Instant } from '../../app/note/resolve-instant.ts'

/** A piece of text that names instants of one run, or asks about it. */
export interface Moment {
  readonly block: Block
  /** In the order in which they are told; the first that happens is where the stage stands. */
  readonly instants: readonly Instant[]
  /** All instants that it names, those of other runs too. */
  readonly links: readonly Instant[]
  readonly question: Question | null
}

/** All moments of a text, from top to bottom. */
export function momentsIn(blocks: readonly Block[]): readonly Moment[] {
  return blocks.flatMap((block): readonly Moment[] => {
    switch (block.kind) {
      case 'paragraph':
        return momentOf(block, instantsIn(block.inside), null)
      case 'question': {
        // The answers speak of the run that decides; what is told of others leads up to it.
        const decided = block.answers.find(({ at }) => at !== null)?.at
        const told = instantsIn(block.asked).filter((one) => isOfSameRun(one, decided))
        const start = decided && { ...decided, what: '', pane: null, after: null }
        return momentOf(block, told.length === 0 && start ? [start] : told, block)
      }
      case 'list':
        return momentsIn(block.items.flat())
      case 'quote':
        return momentsIn(block.blocks)
      case 'live':
        return momentOf(block, [block.at], null)
      default:
        return []
    }
  })
}

/** A text without the lines that would bring to the stage what the paragraph above has there. */
export function withoutRepeats(blocks: readonly Block[]): readonly Block[] {
  let last: Instant | undefined
  return blocks.filter((block) => {
    const isRepeat =
      block.kind === 'live' && isOfSameRun(last, block.at) && last?.pane === block.at.pane
    last = momentsIn([block]).at(-1)?.instants[0] ?? last
    return !isRepeat
  })
}

/** A question that asks about the run of that moment, and is told before another run comes. */
export function questionAhead(
  moments: readonly Moment[],
  at: number,
  isOpen: (question: Question) => boolean,
): Moment | null {
  for (const moment of moments.slice(at)) {
    if (!isOfSameRun(moment.instants[0], moments[at]!.instants[0])) return null
    if (moment.question !== null && isOpen(moment.question)) return moment
  }
  return null
}

function momentOf(
  block: Block,
  instants: readonly Instant[],
  question: Question | null,
): readonly Moment[] {
  const [first] = instants
  if (first === undefined) return []
  const own = instants.filter((one) => isOfSameRun(one, first))
  return [{ block, question, instants: own, links: instants }]
}

/** All instants that a text names, in order. */
export function instantsIn(parts: Parameters<typeof linksIn>[0]): readonly Instant[] {
  return [...linksIn(parts)].flatMap((link) => (link.kind === 'instant' ? [link.at] : []))
}

/** Whether two instants are of the same run. */
export function isOfSameRun(a: Instant | undefined, b: Instant | null | undefined): boolean {
  return a !== undefined && JSON.stringify(a.run) === JSON.stringify(b?.run)
}
