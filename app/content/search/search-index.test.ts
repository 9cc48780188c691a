import { expect, test } from 'vitest'
import { createLabSearchDocuments } from './lab-documents.ts'
import {
  groupHitsByKind,
  type SearchDocument,
  type SearchDocumentKind,
  SearchIndex,
} from './search-index.ts'
import { extractSearchSnippet, extractSearchTerms } from './snippet.ts'

const createDocument = (
  kind: SearchDocumentKind,
  title: string,
  text: string,
  lab = 'retry',
): SearchDocument<string> => ({
  kind,
  lab,
  title,
  text,
  place: title,
})
const index = new SearchIndex<string>()
index.setDocuments('retry', [
  createDocument('lab', 'Circuit breaker', 'Stop asking what is down.'),
  createDocument(
    'lesson',
    'The idea',
    'It counts failures. After some of them the breaker opens. Later…',
  ),
  createDocument('code', 'shop.ts', "import { handle } from 'orrery'\nhandle('placeOrder', buy)"),
  createDocument('card', 'Who closes it?', 'The first good answer.'),
])
const searchTitles = (query: string) => index.find(query).map(({ title }) => title)

test('matches prefixes, word forms, and parts of identifiers', () => {
  expect(searchTitles('circuits breakers')).toEqual(['Circuit breaker'])
  expect(searchTitles('circut braker')).toEqual([])
  expect(searchTitles('breaker op')).toEqual(['The idea'])
  expect(searchTitles('order')).toEqual(['shop.ts'])
  expect(searchTitles('PLACEORDER')).toEqual(['shop.ts'])
  expect(searchTitles('breaker elephant')).toEqual([])
  expect(searchTitles('  ')).toEqual([])
})

test('ranks the form that was typed above other forms', () => {
  const commands = new SearchIndex<string>()
  const titles = ['Reset all files of the lab', 'Reset this file']
  const documents = titles.map((title) => createDocument('action', title, ''))
  commands.setDocuments('window', documents)
  const search = (query: string) => commands.find(query).map(({ title }) => title)
  expect(search('reset files')).toEqual(titles)
  expect(search('reset file')).toEqual(titles.toReversed())
})

test('shows a hit in its sentence', () => {
  const [hit] = index.find('opens')
  expect(hit?.sentence).toBe('After some of them the breaker opens.')
  expect(hit?.marks.map(([from, to]) => hit.sentence.slice(from, to))).toEqual(['opens'])
  const long = extractSearchSnippet(
    `${'word '.repeat(60)}needle ${'word '.repeat(60)}`,
    new Set(['needle']),
  )
  expect(long.sentence.length).toBeLessThan(170)
  expect(long.marks.map(([from, to]) => long.sentence.slice(from, to))).toEqual(['needle'])
})

test("ignores similar words and replaces an owner's earlier documents", () => {
  const changing = new SearchIndex<string>()
  changing.setDocuments('a', [
    createDocument('lab', 'Retry', ''),
    createDocument('card', 'What is a retro?', ''),
  ])
  expect(changing.find('retro').map(({ title }) => title)).toEqual(['What is a retro?'])
  changing.setDocuments('a', [createDocument('lab', 'Saga', '')])
  expect(changing.find('retro')).toEqual([])
  expect(changing.find('saga')).toHaveLength(1)
})

test('returns only the visible variant when a line occurs in several variants', () => {
  const variants = new SearchIndex<string>()
  const code = ['naive', 'pattern', 'other'].map((name) =>
    createDocument('code', name, 'await commit()'),
  )
  variants.setDocuments('retry', code)
  const search = (shown: string) =>
    variants
      .find('commit', { openLab: 'retry', getBoost: (at) => (at === shown ? 3 : 1) })
      .map(({ title }) => title)
  expect(['pattern', 'other', 'naive'].map(search)).toEqual([['pattern'], ['other'], ['naive']])
})

test('ranks code first for a query with punctuation, and lessons first otherwise', () => {
  const both = new SearchIndex<string>()
  both.setDocuments('retry', [
    createDocument('lesson', 'Lesson', 'From Orrery 2 on: import what you need.'),
    createDocument('code', 'Code', "import { call } from 'orrery'"),
  ])
  expect(both.find("from 'orrery'")[0]?.title).toBe('Code')
  expect(both.find('from orrery')[0]?.title).toBe('Lesson')
})

test('splits a word into search terms', () => {
  expect(extractSearchTerms('placeOrder')).toEqual(['placeorder', 'place', 'order'])
  expect(extractSearchTerms('HTTPServer')).toEqual(['httpserver', 'http', 'server'])
  expect(extractSearchTerms('Café')).toEqual(['cafe'])
})

test('creates a document with a location for each text in a lab', () => {
  const texts = createLabSearchDocuments({
    id: 'saga',
    files: {
      'services/order.ts': 'a',
      'naive/a,order@v2.ts': 'b',
      'lab.ts': 'c',
      'exercises.ts': 'd',
      'exercises/x/solution.patch': 'e',
    },
    note: {
      title: 'Saga',
      summary: 'Long.',
      chapter: 'Work',
      after: [],
      sources: [],
      models: [],
      doesNotModel: [],
      figures: {},
      blocks: [],
      footnotes: [],
      words: 0,
      markdown: 'One [dies](@a/b).\n\n## Why\n\n- So [3](=n)\n\n## Exercises\n\nTry it.',
    },
    cards: [{ question: 'Who [dies](@a/b)?', answer: 'It.' }],
    exercises: [{ id: 'x', title: 'Fix it', task: 'Now.' }],
  })
  expect(texts.map(({ kind, title, text }) => `${kind}: ${title}: ${text}`)).toEqual([
    'lab: Saga: Long.\nWork',
    'lesson: Saga: One dies.',
    'lesson: Why: Why',
    'lesson: Why: So 3',
    'lesson: Exercises: Exercises',
    'lesson: Exercises: Try it.',
    'exercise: Fix it: Now.',
    'card: Who dies?: It.',
    'code: order.ts: a',
    'code: a,order@v2.ts: b',
  ])
  expect(texts.at(5)?.place).toMatchObject({ kind: 'text', part: 'exercises', text: 'Try it.' })
  expect(texts.at(-1)?.place).toMatchObject({ variant: 'naive', file: 'a,order@v2.ts' })
})

test('lists the lab that the query names before the term of the same name', () => {
  const hit = { lab: null, sentence: '', marks: [], place: null, isExact: true }
  const term = { ...hit, kind: 'term', title: 'Load balancer', isTermMatch: true } as const
  const named = { ...hit, kind: 'lab', title: 'Load balancer' } as const
  const other = { ...hit, kind: 'lab', title: 'Global load balancer' } as const
  expect(groupHitsByKind([term, other, named], 'load balancer')).toEqual([named, term, other])
})

test('lists a command first if the query is at least three of its first words', () => {
  const hit = { lab: null, sentence: '', marks: [], place: null, isExact: true }
  const lab = { ...hit, kind: 'lab', title: 'Chaos engineering' } as const
  const command = { ...hit, kind: 'action', title: 'Inject a fault at the playhead' } as const
  expect(groupHitsByKind([lab, command], 'inject a fault')).toEqual([command, lab])
  expect(groupHitsByKind([lab, command], 'inject')).toEqual([lab, command])
})
