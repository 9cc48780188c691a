import { expect, test } from 'vitest'
import { textsOf } from './lab-documents.ts'
import { type Findable, Finder, type Kind } from './search-index.ts'
import { sentenceOf, termsIn } from './snippet.ts'

const made = (kind: Kind, title: string, text: string, lab = 'retry'): Findable<string> => ({
  ...{ kind, lab, title, text, place: title },
})
const finder = new Finder<string>()
finder.give('retry', [
  made('lab', 'Circuit breaker', 'Stop asking what is down.'),
  made('lesson', 'The idea', 'It counts failures. After some of them the breaker opens. Later…'),
  made('code', 'shop.ts', "import { handle } from 'orrery'\nhandle('placeOrder', buy)"),
  made('card', 'Who closes it?', 'The first good answer.'),
])
const found = (query: string) => finder.find(query).map(({ title }) => title)

test('find: a slip of the finger, a half-typed word, a part of a name', () => {
  expect(found('circut braker')).toEqual(['Circuit breaker'])
  expect(found('breaker op')).toEqual(['The idea'])
  expect(found('order')).toEqual(['shop.ts'])
  expect(found('PLACEORDER')).toEqual(['shop.ts'])
  expect(found('breaker elephant')).toEqual([])
  expect(found('  ')).toEqual([])
})

test('find: a hit is shown in its sentence', () => {
  const [hit] = finder.find('opens')
  expect(hit?.sentence).toBe('After some of them the breaker opens.')
  expect(hit?.marks.map(([from, to]) => hit.sentence.slice(from, to))).toEqual(['opens'])
  const long = sentenceOf(`${'word '.repeat(60)}needle ${'word '.repeat(60)}`, new Set(['needle']))
  expect(long.sentence.length).toBeLessThan(170)
  expect(long.marks.map(([from, to]) => long.sentence.slice(from, to))).toEqual(['needle'])
})

test('find: what is exact comes first, and what an owner gives anew takes the old one’s place', () => {
  const changing = new Finder<string>()
  changing.give('a', [made('lab', 'Retry', ''), made('card', 'What is a retro?', '')])
  expect(changing.find('retro').map(({ title }) => title)).toEqual(['What is a retro?', 'Retry'])
  changing.give('a', [made('lab', 'Saga', '')])
  expect(changing.find('retro')).toEqual([])
  expect(changing.find('saga')).toHaveLength(1)
})

test('find: of one line in several variants the shown one comes first', () => {
  const variants = new Finder<string>()
  const code = ['naive', 'pattern', 'other'].map((name) => made('code', name, 'await commit()'))
  variants.give('retry', code)
  const first = (shown: string) =>
    variants.find('commit', 'retry', (at) => (at === shown ? 3 : 1))[0]?.title
  expect(['pattern', 'other', 'naive'].map(first)).toEqual(['pattern', 'other', 'naive'])
})

test('find: what is typed with its signs is code first, and words are lessons first', () => {
  const both = new Finder<string>()
  both.give('retry', [
    made('lesson', 'Lesson', 'From Orrery 2 on: import what you need.'),
    made('code', 'Code', "import { call } from 'orrery'"),
  ])
  expect(both.find("from 'orrery'")[0]?.title).toBe('Code')
  expect(both.find('from orrery')[0]?.title).toBe('Lesson')
})

test('find: the terms of a word', () => {
  expect(termsIn('placeOrder')).toEqual(['placeorder', 'place', 'order'])
  expect(termsIn('HTTPServer')).toEqual(['httpserver', 'http', 'server'])
  expect(termsIn('Café')).toEqual(['cafe'])
})

test('find: a lab gives each text with the place it stands at', () => {
  const texts = textsOf({
    id: 'saga',
    files: { 'services/order.ts': 'a', 'naive/a,order@v2.ts': 'b', 'lab.ts': 'c' },
    note: {
      ...{ title: 'Saga', summary: 'Long.', chapter: 'Work', after: [], sources: [], models: [] },
      ...{ doesNotModel: [], figures: {}, blocks: [], footnotes: [], words: 0 },
      markdown: 'One [dies](@a/b).\n\n## Why\n\n- So [3](=n)\n\n## Exercises\n\nTry it.',
    },
    cards: [{ question: 'Who [dies](@a/b)?', answer: 'It.' }],
    exercises: [{ id: 'x', title: 'Mend it', task: 'Now.' }],
  })
  expect(texts.map(({ kind, title, text }) => `${kind}: ${title}: ${text}`)).toEqual([
    'lab: Saga: Long.\nWork',
    'lesson: Saga: One dies.',
    'lesson: Why: Why',
    'lesson: Why: So 3',
    'lesson: Exercises: Exercises',
    'lesson: Exercises: Try it.',
    'exercise: Mend it: Now.',
    'card: Who dies?: It.',
    'code: order.ts: a',
    'code: a,order@v2.ts: b',
  ])
  expect(texts.at(5)?.place).toMatchObject({ kind: 'text', part: 'exercises', text: 'Try it.' })
  expect(texts.at(-1)?.place).toMatchObject({ variant: 'naive', file: 'a,order@v2.ts' })
})
