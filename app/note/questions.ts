/** Evaluates the prediction questions in a lesson. */
import type { LabDescription } from '../protocol/lab-description.ts'
import type { Question } from './parse-blocks.ts'
import { plainText } from './parse-inline.ts'
import { placeOf, type Traced } from './resolve-instant.ts'

/** Returns the last bold text, or all text before the answers if none is bold. */
export function wordsOf({ asked }: Question): string {
  const paragraphs = asked.flatMap((block) => (block.kind === 'paragraph' ? [block.inside] : []))
  const bold = paragraphs.flat().findLast(({ kind }) => kind === 'strong')
  return (bold ? plainText([bold]) : plainText(paragraphs.flat())).trim()
}

/**
 * Returns the zero-based indexes of the answers whose events occur. An unmodified run has exactly
 * one.
 */
export function trueAnswers(
  { answers }: Question,
  lab: Pick<LabDescription, 'checks'>,
  run: Traced,
): readonly number[] {
  return answers.flatMap(({ at }, index) =>
    at !== null && typeof placeOf(at, lab, run) === 'number' ? [index] : [],
  )
}
