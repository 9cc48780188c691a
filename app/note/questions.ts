/** Predictions: a note asks, the reader says, the run decides. */
import type { LabDescription } from '../protocol/lab-description.ts'
import type { Question } from './parse-blocks.ts'
import { plainText } from './parse-inline.ts'
import { placeOf, type Traced } from './resolve-instant.ts'

/** What is asked: the last words in bold, else all that stands before the answers. */
export function wordsOf({ asked }: Question): string {
  const paragraphs = asked.flatMap((block) => (block.kind === 'paragraph' ? [block.inside] : []))
  const bold = paragraphs.flat().findLast(({ kind }) => kind === 'strong')
  return (bold ? plainText([bold]) : plainText(paragraphs.flat())).trim()
}

/** Places of the answers that come true in a run, from 0: one, or the run went another way. */
export function trueAnswers(
  { answers }: Question,
  lab: Pick<LabDescription, 'checks'>,
  run: Traced,
): readonly number[] {
  return answers.flatMap(({ at }, index) =>
    at !== null && typeof placeOf(at, lab, run) === 'number' ? [index] : [],
  )
}
