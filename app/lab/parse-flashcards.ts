/**
 * Parses `cards.md`, in which each `## ` heading is a question and the text below it is the answer.
 */

import { normalizeText } from './normalize-text.ts'
import { createParseResult, type ParseResult } from './parse-result.ts'

/** The question and answer are Markdown. */
export interface AuthoredFlashcard {
  readonly question: string
  readonly answer: string
}

/** Returns the cards, or every error in the file. */
export function parseFlashcards(text: string): ParseResult<readonly AuthoredFlashcard[]> {
  const problems: string[] = []
  const [before, ...sections] = normalizeText(text).split(/^##[ \t\u00A0]+/m)
  if (before!.replace(/^# .*$/m, '').trim() !== '') {
    problems.push(
      'there is text before the first "## question" heading. Remove it or move it below a heading.',
    )
  }
  const cards = sections.map((section) => {
    const end = section.indexOf('\n')
    const question = (end < 0 ? section : section.slice(0, end)).trim()
    return { question, answer: end < 0 ? '' : section.slice(end + 1).trim() }
  })
  const seen = new Set<string>()
  for (const { question, answer } of cards) {
    if (answer === '') problems.push(`the question "${question}" has no answer.`)
    if (seen.has(question)) problems.push(`the question "${question}" appears more than once.`)
    seen.add(question)
  }
  if (cards.length === 0) problems.push('the file has no "## question" heading. Add at least one.')
  return createParseResult(cards, problems)
}
