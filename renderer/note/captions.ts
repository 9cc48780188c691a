/** A lesson as subtitles: a sentence at a time, each with the instant that it names. */
import type { Inline } from '../../app/note/inline-types.ts'
import { linksIn } from '../../app/note/links.ts'
import type { Instant } from '../../app/note/resolve-instant.ts'
import type { Moment } from './moments.ts'

/** What is read at once, with all panes open. */
export interface Caption {
  /** Number of its moment. */
  readonly at: number
  /** Where it leads to. */
  readonly instant: Instant
  /** The sentence; a question, or a line that brings a run, is shown as it is. */
  readonly inside: readonly Inline[] | null
}

/** All of them, from top to bottom: sentences that name no instant are left out. */
export function captionsIn(moments: readonly Moment[]): readonly Caption[] {
  return moments.flatMap(({ block, instants }, at): readonly Caption[] => {
    if (block.kind !== 'paragraph') return [{ at, instant: instants[0]!, inside: null }]
    return sentencesIn(block.inside).flatMap((inside) => {
      const first = [...linksIn(inside)].find(({ kind }) => kind === 'instant')
      return first?.kind === 'instant' ? [{ at, instant: first.at, inside }] : []
    })
  })
}

const sentenceEnd = /(?<=[.!?:]["”)]?)\s+(?=["“(]?\p{Lu})/u

function sentencesIn(inside: readonly Inline[]): readonly (readonly Inline[])[] {
  const sentences: Inline[][] = [[]]
  for (const part of inside) {
    if (part.kind !== 'text') {
      sentences.at(-1)!.push(part)
      continue
    }
    for (const [nth, text] of part.text.split(sentenceEnd).entries()) {
      if (nth > 0) sentences.push([])
      if (text !== '') sentences.at(-1)!.push({ kind: 'text', text })
    }
  }
  return sentences
}
