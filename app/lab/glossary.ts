/**
 * Parses the glossary, in which each `## ` heading is a term and the text below it is the
 * definition.
 */
import { parseFlashcards } from './parse-flashcards.ts'
import type { ParseResult } from './parse-result.ts'

/** A term and its definition in Markdown. */
export interface GlossaryTerm {
  readonly term: string
  readonly meaning: string
}

/** Returns the terms, or every error in the file. */
export function parseGlossary(text: string): ParseResult<readonly GlossaryTerm[]> {
  const cards = parseFlashcards(text)
  if (!cards.ok) {
    return {
      ok: false,
      problems: cards.problems.map((problem) => problem.replace('question', 'term')),
    }
  }
  const terms = cards.value.map(({ question, answer }) => ({ term: question, meaning: answer }))
  return { ok: true, value: terms }
}
