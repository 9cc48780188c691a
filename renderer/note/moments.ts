/**
 * Extracts the moments of a lesson, which determine what the simulation view shows as the user
 * reads.
 */

import { linksIn } from '../../app/note/links.ts'
import type { Block, Question } from '../../app/note/parse-blocks.ts'
import type { EventLink } from '../../app/note/resolve-instant.ts'

/** A block that links to events of one run or asks a question about it. */
export interface Moment {
  readonly block: Block
  /** The links to that run, in text order. The view seeks to the first one whose event occurs. */
  readonly instants: readonly EventLink[]
  /** All event links in the block, including those to other runs. */
  readonly links: readonly EventLink[]
  readonly question: Question | null
}

/** Returns the moments in reading order. */
export function momentsIn(blocks: readonly Block[]): readonly Moment[] {
  return blocks.flatMap((block): readonly Moment[] => {
    switch (block.kind) {
      case 'paragraph':
        return createMoment(block, instantsIn(block.inside), null)
      case 'question': {
        // The answers identify the deciding run. Links to other runs are only background.
        const decided = block.answers.find(({ at }) => at !== null)?.at
        const links = instantsIn(block.asked).filter((link) => isOfSameRun(link, decided))
        const start = decided && { ...decided, what: '', pane: null, after: null }
        return createMoment(block, links.length === 0 && start ? [start] : links, block)
      }
      case 'list':
        return momentsIn(block.items.flat())
      case 'quote':
        return momentsIn(block.blocks)
      case 'live':
        return createMoment(block, [block.at], null)
      default:
        return []
    }
  })
}

/** Removes directives that would show the same run and pane as the preceding moment. */
export function withoutRepeats(blocks: readonly Block[]): readonly Block[] {
  let last: EventLink | undefined
  return blocks.filter((block) => {
    const isRepeat =
      block.kind === 'live' && isOfSameRun(last, block.at) && last?.pane === block.at.pane
    last = momentsIn([block]).at(-1)?.instants[0] ?? last
    return !isRepeat
  })
}

/**
 * Returns the next unanswered question about the run of moment `at`, unless another run comes
 * first.
 */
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

function createMoment(
  block: Block,
  instants: readonly EventLink[],
  question: Question | null,
): readonly Moment[] {
  const [first] = instants
  if (first === undefined) return []
  const sameRunLinks = instants.filter((link) => isOfSameRun(link, first))
  return [{ block, question, instants: sameRunLinks, links: instants }]
}

/** Returns all event links in order. */
export function instantsIn(parts: Parameters<typeof linksIn>[0]): readonly EventLink[] {
  return [...linksIn(parts)].flatMap((link) => (link.kind === 'instant' ? [link.at] : []))
}

export function isOfSameRun(a: EventLink | undefined, b: EventLink | null | undefined): boolean {
  return a !== undefined && JSON.stringify(a.run) === JSON.stringify(b?.run)
}
