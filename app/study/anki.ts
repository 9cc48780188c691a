/**
 * Cards as a text file that Anki imports without a question: its head says how it is to be read.
 * Imported again, a card takes the place of the one it was.
 */
import { fnv1a } from '../formats/fnv1a.ts'
import { blocksHtml, inlineHtml } from '../note/html.ts'
import { slugOf } from '../note/link-syntax.ts'
import { parseCard } from '../note/parse-blocks.ts'
import { asAsked } from './schedule.ts'

/** A card, and the lab it is from. */
export interface LabCard {
  readonly lab: string
  readonly question: string
  readonly answer: string
}

/** What the columns are. The fields go to the first two of the note type, as they stand. */
const head = [
  '#separator:tab',
  '#html:true',
  '#notetype:Basic',
  '#guid column:1',
  '#deck column:2',
  '#tags column:5',
]

/** The file's text; each lab is a deck below `Orrery`. */
export function ankiText(cards: readonly LabCard[], titleOf: (lab: string) => string): string {
  const questionsByGuid = new Map<string, string>()
  const records = cards.map((card) => {
    const { question, answer } = parseCard(card)
    // Two colons would make a deck within the deck.
    const deck = `Orrery::${titleOf(card.lab).replaceAll('::', ':')}`
    const guid = assignGuid(card, questionsByGuid)
    return [guid, deck, inlineHtml(question), blocksHtml(answer), `orrery ${card.lab}`]
  })
  // In quotes no record begins like a comment, and a tab or a new line is a part of its field.
  const lines = records.map((fields) => fields.map(quoted).join('\t'))
  return `${[...head, ...lines].join('\n')}\n`
}

/** Matches what a slug omits although it can change the meaning, such as `<` or `-1`. */
const significantSymbol = /[^\p{L}\p{N}\s?!.,:;'"’“”…`*%/()-]|-\d/u

/**
 * Anki replaces the note that has the same GUID, so a card's GUID must be unique and stable
 * across exports. The slug alone is used where it identifies the question, because users have
 * already imported notes with those GUIDs. Otherwise, a hash of the question is appended.
 */
function assignGuid(card: LabCard, questionsByGuid: Map<string, string>): string {
  const question = asAsked(card.question)
  const slug = slugOf(question)
  const plain = `orrery-${card.lab}-${slug}`
  const isTaken = (questionsByGuid.get(plain) ?? question) !== question
  const needsHash = slug === '' || significantSymbol.test(question) || isTaken
  const guid = needsHash ? `${plain}-${fnv1a(question)}` : plain
  questionsByGuid.set(guid, question)
  return guid
}

const quoted = (field: string) => `"${field.replaceAll('"', '""')}"`
