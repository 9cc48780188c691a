/** Reads the guides from disk. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { type Guide, parseGuide } from '../../app/content/guide/parse-guide.ts'
import { type AuthoredFlashcard, parseFlashcards } from '../../app/model/lab/parse-flashcards.ts'
import { getResourcePath } from '../../workers/content-paths.ts'

export interface LoadedGuide extends Guide {
  /** The lab ID under which the guide's cards are scheduled. */
  readonly lab: string
  readonly markdown: string
  readonly cards: readonly AuthoredFlashcard[]
  /** The SQL that creates the guide's example database, if it has one. */
  readonly schema: string | null
}

/** Returns the guides in reading order. `labsFolder` contains the shipped labs. */
export function readGuides(labsFolder: string): LoadedGuide[] {
  const root = getResourcePath(labsFolder, 'guides')
  const guides = (existsSync(root) ? readdirSync(root) : []).flatMap((id) => {
    const read = (name: string): string | null => {
      const file = path.join(root, id, name)
      return existsSync(file) ? readFileSync(file, 'utf8') : null
    }
    const markdown = read('guide.md')
    if (markdown === null) return []
    const cards = parseFlashcards(read('cards.md') ?? '')
    if (!cards.ok) throw new Error(`In the cards of the guide ${id}, ${cards.problems.join(' ')}`)
    const schema = read('schema.sql')
    return { ...parseGuide(id, markdown), lab: `guide-${id}`, markdown, cards: cards.value, schema }
  })
  return guides.sort((a, b) => a.order - b.order)
}
