/** Offers the exercises that can be solved in the programming language that a query names. */
import { type StarterLanguage, starterLanguages } from '../starters/starter-types.ts'
import type { SearchHitLocation } from './lab-documents.ts'
import type { SearchHit } from './search-index.ts'

const otherWordsPattern = /\b(solve|in|exercises?|starters?)\b/g

/** Accepts queries such as "Python", "golang", and "exercises in Java". */
export function findNamedLanguage(query: string): StarterLanguage | undefined {
  const name = query.toLowerCase().replace(otherWordsPattern, '').trim()
  return name === 'golang' ? 'go' : starterLanguages.find((language) => language === name)
}

export function createStarterHit(
  lab: string,
  { id, title }: { readonly id: string; readonly title: string },
  language: StarterLanguage,
): SearchHit<SearchHitLocation> {
  const name = language[0]!.toUpperCase() + language.slice(1)
  const sentence = `Solve this exercise in ${name}.`
  const start = sentence.indexOf(name)
  return {
    kind: 'exercise',
    lab,
    title,
    sentence,
    marks: [[start, start + name.length]],
    place: { kind: 'exercise', lab, exercise: id, language },
    isExact: true,
    isTermMatch: true,
  }
}
