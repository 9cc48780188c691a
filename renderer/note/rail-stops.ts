/** Computes the stops on the lesson's navigation rail. */

import type { Block, Question } from '../../app/note/parse-blocks.ts'
import { plainText } from '../../app/note/parse-inline.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { momentsIn } from './moments.ts'
import { textParts } from './spoilers.ts'

/** A moment on the rail. It omits the moment's text, which could reveal an answer. */
export interface Stop {
  /** The preceding heading. Empty before the first heading. */
  readonly section: string
  /** True for the first moment after a heading. */
  readonly isFirst: boolean
  /** The questions that must be answered or skipped before the moment is visible. */
  readonly after: readonly Question[]
}

/** Returns one stop for each moment, in reading order. */
export function stopsIn(blocks: readonly Block[], lab: LabDescription | null): readonly Stop[] {
  const stops: Stop[] = []
  let section = ''
  let isFirst = false
  for (const { blocks: partBlocks, after } of textParts(blocks, lab)) {
    for (const block of partBlocks) {
      if (block.kind === 'heading') [section, isFirst] = [plainText(block.inside), true]
      for (const _moment of momentsIn([block])) {
        stops.push({ section, isFirst, after })
        isFirst = false
      }
    }
  }
  return stops
}

/**
 * Returns the stop that a key navigates to, skipping hidden stops, or undefined if the key is not
 * handled.
 */
export function stopFor(
  key: string,
  at: number,
  stops: readonly Stop[],
  isWithheld: (stop: Stop) => boolean,
): number | undefined {
  const visible = stops.flatMap((stop, index) => (isWithheld(stop) ? [] : [index]))
  const sectionStarts = visible.filter((index) => stops[index]!.isFirst)
  switch (key) {
    case 'ArrowDown':
    case 'ArrowRight':
      return visible.find((index) => index > at) ?? at
    case 'ArrowUp':
    case 'ArrowLeft':
      return visible.findLast((index) => index < at) ?? at
    case 'PageDown':
      return sectionStarts.find((index) => index > at) ?? visible.at(-1)
    case 'PageUp':
      return sectionStarts.findLast((index) => index < at) ?? visible[0]
    case 'Home':
      return visible[0]
    case 'End':
      return visible.at(-1)
    default:
      return undefined
  }
}
