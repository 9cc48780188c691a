import { expect, test } from 'vitest'
import type { TraceReader } from '../../../../app/model/trace/reader.ts'
import { parseTestTrace, TestTraceWriter } from '../../../../tests/fixtures/trace.ts'
import { countLinesByBin, type LogFilter, LogGroups } from './log-groups.ts'
import { IncrementalLogSearch, type LogQuery } from './log-search.ts'
import { getLogPreview, getLogText, splitAtTerms, toLogPattern } from './log-text.ts'

const trace = parseTestTrace(`
  load shop
  1  shop   arrive  →order placeOrder {"id":"o-1"}
  2  order  log     <1 #1 'Order o-1 taken'
  3  order  query   "insert into orders" <1 #1
  4  shop   arrive  →order placeOrder {"id":"o-2"}
  5  order  log     <4 #4 'Order o-2 taken'
  6  order  crash   'after the second commit'
  7  stock  log     'Order o-2 taken'
  8  order  log     =3 'Order o-3 taken'
  9  stock  slow    =4
  10 order  log     'Order o-4 taken'
  11 order  log     'Order o-4 taken'
`)

function search(query: Partial<LogQuery> = {}, source: TraceReader = trace): IncrementalLogSearch {
  const found = new IncrementalLogSearch(source, {
    ...{ scope: 'said', ownFiles: [], text: '', request: 0 },
    ...{ groupsSimilar: true, ...query },
  })
  while (!found.extend(source.count, () => true)) {}
  return found
}

const noFilter: LogFilter = { service: null, hiddenLevels: [], range: null }

function listGroups(found: IncrementalLogSearch, filter: Partial<LogFilter> = {}): number[][] {
  const groups = new LogGroups(found, { ...noFilter, ...filter })
  return Array.from({ length: groups.count }, (_, group) => groups.listRows(group))
}

const findRows = (query: Partial<LogQuery>): number[] =>
  listGroups(search({ ...query, groupsSimilar: false })).flat()

test('filters rows by scope, search terms, and request', () => {
  expect(findRows({ scope: 'own', ownFiles: ['stock.ts'] })).toEqual([7])
  expect(findRows({ scope: 'printed' })).toEqual([2, 5, 7, 8, 10, 11])
  expect(findRows({ scope: 'said' })).toEqual([2, 5, 6, 7, 8, 9, 10, 11])
  expect(findRows({ scope: 'all' })).toHaveLength(trace.count)
  expect(findRows({ scope: 'all', text: 'O-1' })).toEqual([1, 2])
  expect(findRows({ text: 'stock taken' })).toEqual([7])
  expect(findRows({ text: 'error order taken' })).toEqual([8])
  expect(findRows({ scope: 'all', request: 4 })).toEqual([4, 5])
  expect(findRows({ text: 'nothing like it' })).toEqual([])
})

test('groups by service, level, and text, ignoring IDs and numbers', () => {
  expect(listGroups(search())).toEqual([[2, 5, 10, 11], [6], [7], [8], [9]])
  expect(toLogPattern('stock#2 took 2.5 ms for order-c5d0, as 10.0.0.1:80 said.')).toBe(
    'stock## took # ms for #, as # said.',
  )
})

test('keeps the failed calls to different instances apart', () => {
  const writer = new TestTraceWriter()
  for (const peer of Array(4).fill(['server#1', 'server#2']).flat())
    writer.row('reject', { lane: 'balancer', peer, name: 'get', payload: { code: 'timeout' } })
  expect(listGroups(search({ scope: 'all' }, writer.reader()))).toEqual([
    [1, 3, 5, 7],
    [2, 4, 6, 8],
  ])
})

test('otherwise groups only identical lines that follow each other', () => {
  const found = search({ scope: 'printed', groupsSimilar: false })
  expect(listGroups(found)).toEqual([[2], [5], [7], [8], [10, 11]])
})

test('groups only what passes the search and the filters, and no fewer than four lines', () => {
  expect(listGroups(search({ text: 'o-4' }))).toEqual([[10], [11]])
  expect(listGroups(search(), { range: { fromUs: 5, toUs: 7 } })).toEqual([[5], [6]])
  expect(listGroups(search(), { service: 'stock' })).toEqual([[7], [9]])
  expect(listGroups(search(), { hiddenLevels: ['info', 'warning'] })).toEqual([[6], [8]])
})

test('counts a hidden level, and plots the lines of the shown ones', () => {
  const filter: LogFilter = { ...noFilter, service: 'order', hiddenLevels: ['info'] }
  expect(new LogGroups(search(), filter).countLevel('info')).toBe(4)
  const bins = countLinesByBin(search(), filter, { binUs: 7, count: 2 })
  expect(bins.map(({ error, info }) => ({ error, info }))).toEqual([
    { error: 1, info: 0 },
    { error: 1, info: 0 },
  ])
})

test('finds the group of the last line at or before the playhead', () => {
  const groups = new LogGroups(search(), noFilter)
  expect([1, 2, 4, 6, 10].map((row) => groups.findGroup(row))).toEqual([-1, 0, 0, 1, 0])
})

test('searches the whole text of a line, and previews the match', () => {
  const text = `${'word '.repeat(1_900)}needle(1)`
  const writer = new TestTraceWriter()
  writer.row('log', { lane: 'order', payload: text })
  expect(search({ text: 'NEEDLE(1' }, writer.reader()).rows.length).toBe(1)
  expect(splitAtTerms(getLogPreview(text, ['needle(1']), ['needle(1'])).toEqual([
    '…ord word word word word ',
    'needle(1',
    ')',
  ])
})

test('a group shows only the values that all of its lines have', () => {
  const lines = parseTestTrace(`
    1 shop log 'Catalog 2 answered HTTP 200 for 55'
    2 shop log 'Catalog 2 answered HTTP 503 for 56'
  `)
  expect(search({}, lines).getSharedText(1)).toBe('Catalog 2 answered HTTP … for …')
})

test('describes a slowdown by its factor', () => {
  expect(getLogText(trace, 9).text).toBe('takes 4 times as long as usual')
})
