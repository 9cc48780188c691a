import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { TestTraceWriter } from '../../../../tests/fixtures/trace.ts'
import { createFrame, FigureRun } from '../frame.ts'
import { FaultTrack } from './FaultTrack.tsx'

const writer = new TestTraceWriter()
writer.lane('clients', 'load')
const request = writer.row('send', { lane: 'clients', peer: 'api#2' })
writer.row('crash', { lane: 'api#2', timeUs: 10_000 })
writer.row('reject', { request, value: request, payload: { code: 'lost' } })
writer.row('restart', { lane: 'api#2', timeUs: 20_000 })
writer.row('partition', { lane: 'cache', payload: 'cache – *', timeUs: 30_000 })
const run = new FigureRun(writer.reader(), 40, [])
const shared = { run, period: { fromMs: 0, toMs: 40 }, width: 800, height: 460, focusEvent: 0 }
const getFrame = (row: number) =>
  createFrame({ ...shared, row, nowMs: run.getMs(row), coverRow: null, part: null })

test('names each fault from its start, with only its own failed requests', () => {
  const texts = [1, 2, 4, 5].map((row) =>
    renderToStaticMarkup(<FaultTrack frame={getFrame(row)} />)
      .replace(/(<[^>]*>|\s)+/g, ' ')
      .trim(),
  )
  expect(texts).toEqual([
    '',
    'api 2 down',
    'api 2 down until 20 ms · 1 request failed meanwhile',
    'cache cut off · 1 other fault with 1 failed request',
  ])
})

test('a partition from all machines cuts only the links of its target', () => {
  const pairs = [
    ['api#2', 'cache'],
    ['cache', '*'],
    ['api#2', '*'],
  ] as const
  expect(pairs.map(([a, b]) => getFrame(5).isCut(a, b))).toEqual([true, true, false])
})
