/** The moments of a lesson as stops on its rail: where each stands, and what it waits for. */

import type { Block, Question } from '../../app/note/parse-blocks.ts'
import { plainText } from '../../app/note/parse-inline.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { momentsIn } from './moments.ts'
import { textParts } from './spoilers.ts'

/** A moment on the rail. It tells nothing of its own text, which may answer a question. */
export interface Stop {
  /** The heading above it; empty before the first. */
  readonly section: string
  /** No other moment stands between that heading and it. */
  readonly isFirst: boolean
  /** Its text is withheld until something was said to these. */
  readonly after: readonly Question[]
}

/** One for each moment, from top to bottom. */
export function stopsIn(blocks: readonly Block[], lab: LabDescription | null): readonly Stop[] {
  const stops: Stop[] = []
  let section = ''
  let isFirst = false
  for (const { blocks: own, after } of textParts(blocks, lab)) {
    for (const block of own) {
      if (block.kind === 'heading') [section, isFirst] = [plainText(block.inside), true]
      for (const _moment of momentsIn([block])) {
        stops.push({ section, isFirst, after })
        isFirst = false
      }
    }
  }
  return stops
}

/** Where a key leads from a stop, past those that are withheld; undefined for any other key. */
export function stopFor(
  key: string,
  at: number,
  stops: readonly Stop[],
  isWithheld: (stop: Stop) => boolean,
): number | undefined {
  const open = stops.flatMap((stop, index) => (isWithheld(stop) ? [] : [index]))
  const firsts = open.filter((index) => stops[index]!.isFirst)
  switch (key) {
    case 'ArrowDown':
    case 'ArrowRight':
      return open.find((index) => index > at) ?? at
    case 'ArrowUp':
    case 'ArrowLeft':
      return open.findLast((index) => index < at) ?? at
    case 'PageDown':
      return firsts.find((index) => index > at) ?? open.at(-1)
    case 'PageUp':
      return firsts.findLast((index) => index < at) ?? open[0]
    case 'Home':
      return open[0]
    case 'End':
      return open.at(-1)
    default:
      return undefined
  }
}
