import { expect, test } from 'vitest'
import { parseGlossary } from './glossary.ts'
import {
  expandSharedServiceFiles,
  listServiceVersions,
  listVariantNames,
  listVariantOverrides,
  resolveVariantFiles,
  validateLabFolder,
} from './lab-files.ts'
import { findClosestName, formatList, suggestAlternatives } from './name-suggestions.ts'
import { parseFlashcards } from './parse-flashcards.ts'
import { groupLabsByChapter, sortLabsInReadingOrder } from './reading-order.ts'

const files = {
  'note.md': '',
  'lab.ts': '',
  'checks.ts': '',
  'exercises.ts': '',
  'cards.md': '',
  'services/shipping.ts': 'S',
  'services/order.ts': 'O',
  'naive/order.ts': 'naive O',
  'publish-first/order.ts': 'first O',
}

test('lists the pattern variant first and gives each variant a complete set of files', () => {
  expect(listVariantNames(files)).toEqual(['pattern', 'naive', 'publish-first'])
  expect(resolveVariantFiles(files, 'pattern')).toEqual({ 'order.ts': 'O', 'shipping.ts': 'S' })
  expect(resolveVariantFiles(files, 'naive')).toEqual({ 'order.ts': 'naive O', 'shipping.ts': 'S' })
  expect(resolveVariantFiles(files, 'naive', { 'order.ts': 'mine' })!['order.ts']).toBe('mine')
  expect(resolveVariantFiles(files, 'services')).toBeNull()
  expect(resolveVariantFiles(files, 'none')).toBeNull()
  expect(listVariantOverrides(files, 'naive')).toEqual(['order.ts'])
  expect(listVariantOverrides(files, 'pattern')).toEqual([])
})

test('uses a file that is named after several services for each of them', () => {
  expect(
    expandSharedServiceFiles({ 'services/cart,coupon.ts': 'C', 'services/order.ts': 'O' }),
  ).toEqual({
    'services/cart.ts': 'C',
    'services/coupon.ts': 'C',
    'services/order.ts': 'O',
  })
  // An invalid file keeps its name so that it can be reported.
  const invalidFiles = { 'a,b.txt': '', 'Cart,coupon.ts': '' }
  expect(expandSharedServiceFiles(invalidFiles)).toEqual(invalidFiles)
})

test('accepts versioned files for one or several services', () => {
  const versioned = expandSharedServiceFiles({ ...files, 'services/order,shipping@v2.ts': '2' })
  expect(Object.keys(resolveVariantFiles(versioned, 'naive')!)).toEqual([
    'order.ts',
    'order@v2.ts',
    'shipping.ts',
    'shipping@v2.ts',
  ])
  expect(listServiceVersions(['order', 'order@v3', 'order@v2', 'orders@v9'], 'order')).toEqual([
    'v1',
    'v2',
    'v3',
  ])
  expect(validateLabFolder(versioned)).toEqual([])
  expect(validateLabFolder({ ...files, 'services/mail@v2.ts': '' })).toEqual([
    'services/mail@v2.ts is a version of mail.ts, which is missing.',
  ])
})

test('reports missing and unexpected files', () => {
  expect(validateLabFolder(files)).toEqual([])
  const { 'cards.md': _cards, ...rest } = files
  expect(validateLabFolder({ ...rest, 'naive/mail.ts': '', 'notes.txt': '' })).toEqual([
    'cards.md is missing.',
    'naive/mail.ts does not match any service. The services/ folder contains order.ts and shipping.ts.',
    'notes.txt is not a valid lab file. In addition to services/, variant folders, and patches, a lab contains only shared.json, views.ts, note.md, lab.ts, ' +
      'checks.ts, exercises.ts and cards.md. The name of a service file uses letters, digits, hyphens, and underscores, and ends in .ts.',
  ])
  expect(validateLabFolder({})).toContain(
    'the services/ folder must contain at least one service file.',
  )
})

test('parses cards and reports their errors', () => {
  expect(parseFlashcards('# Cards\n\n## Why?\n\nBecause.\n\nAnd so.\n## What?\nThat.')).toEqual({
    ok: true,
    value: [
      { question: 'Why?', answer: 'Because.\n\nAnd so.' },
      { question: 'What?', answer: 'That.' },
    ],
  })
  expect(parseFlashcards('Hello\n## Why?\n## Why?\nSo.')).toEqual({
    ok: false,
    problems: [
      'there is text before the first "## question" heading. Remove it or move it below a heading.',
      'the question "Why?" has no answer.',
      'the question "Why?" appears more than once.',
    ],
  })
  expect(parseFlashcards('').ok).toBe(false)
})

test('parses glossary terms and definitions', () => {
  expect(parseGlossary('# Glossary\n## Broker\nTakes messages.\n')).toEqual({
    ok: true,
    value: [{ term: 'Broker', meaning: 'Takes messages.' }],
  })
  expect(parseGlossary('## Broker\n')).toEqual({
    ok: false,
    problems: ['the term "Broker" has no answer.'],
  })
})

const lab = (id: string, chapter: string, ...after: string[]) => ({ id, chapter, after })

test('orders labs by prerequisites, then by chapter and ID', () => {
  const ordered = sortLabsInReadingOrder([
    lab('retry', 'Reliability'),
    lab('outbox', 'Workflows and transactions', 'queue'),
    lab('queue', 'Messaging and streams', 'retry'),
    lab('balancer', 'Traffic'),
  ])
  if (!ordered.ok) throw new Error(ordered.problems.join('\n'))
  expect(ordered.value.map((item) => item.id)).toEqual(['balancer', 'retry', 'queue', 'outbox'])
  expect(groupLabsByChapter(ordered.value).map((item) => [item.title, item.labs])).toEqual([
    ['Traffic', ['balancer']],
    ['Messaging and streams', ['queue']],
    ['Workflows and transactions', ['outbox']],
    ['Reliability', ['retry']],
  ])
})

test('reports cycles and unknown names in the reading order', () => {
  expect(
    sortLabsInReadingOrder([lab('a', 'Data', 'c'), lab('b', 'Data', 'a'), lab('c', 'Data', 'b')]),
  ).toEqual({
    ok: false,
    problems: ['The prerequisites of these labs form a cycle: a → c → b → a.'],
  })
  expect(sortLabsInReadingOrder([lab('outbox', 'Dato', 'outbix')])).toMatchObject({
    ok: false,
    problems: [
      expect.stringMatching(/^outbox: unknown chapter "Dato": .* Did you mean Data\?$/),
      'outbox: unknown prerequisite "outbix": the only valid value is outbox. Did you mean outbox?',
    ],
  })
})

test('suggests a similar name but not an unrelated one', () => {
  expect(findClosestName('naiev', ['pattern', 'naive'])).toBe('naive')
  expect(findClosestName('outbox', ['load-balancer', 'transactional-outbox'])).toBe(
    'transactional-outbox',
  )
  expect(findClosestName('zzzz', ['pattern', 'naive'])).toBeUndefined()
  expect(formatList(['a', 'b', 'c'])).toBe('a, b and c')
  expect(suggestAlternatives('x', [])).toBe('there are no valid values.')
})

test('starts a chapter with the lab that the most labs depend on', () => {
  const labs = [lab('acid', 'Data'), lab('indexing', 'Data'), lab('olap', 'Big data', 'indexing')]
  const value = [{ id: 'indexing' }, { id: 'acid' }, { id: 'olap' }]
  expect(sortLabsInReadingOrder(labs)).toMatchObject({ value })
})
