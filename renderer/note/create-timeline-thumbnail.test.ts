import { expect, test } from 'vitest'
import { IndexedTrace } from '../../app/trace/indexes/indexed-trace.ts'
import { parseTestTraceToWriter } from '../../tests/fixtures/trace.ts'
import { isTimelineThumbnail } from '../store/timeline-thumbnail.ts'
import { createTimelineThumbnail } from './create-timeline-thumbnail.ts'

const whole = new IndexedTrace()
const run = parseTestTraceToWriter(`
  load shop · service order · service stock
  100   shop   arrive  →order place
  300   order  crash   'at 300'
  600   order  restart <2
  900   order  send    →stock take
  1000  stock  receive →order take <4
`)
for (const part of run.parts()) whole.trace.append(part)
whole.indexRows(() => false)

/** Each column represents 10 µs. */
const span = { fromUs: 0, toUs: 1_200 }
const summarizeMarks = (marks: string) =>
  [...marks.matchAll(/\|+|x+/g)].map(({ 0: run, index }) => `${run[0]} ${index}+${run.length}`)

test('records activity, outages, and the cursor position', () => {
  const sketch = createTimelineThumbnail(whole, span, 300)
  expect(
    sketch.lanes.map(({ name, service, marks }) => [name, service, summarizeMarks(marks)]),
  ).toEqual([
    ['shop', -1, ['| 10+1']],
    ['order', 0, ['| 10+1', 'x 30+31', '| 90+1', '| 100+1']],
    ['stock', 1, ['| 90+1', '| 100+1']],
  ])
  expect(sketch.now).toBe(0.25)
  expect(isTimelineThumbnail(JSON.parse(JSON.stringify(sketch)))).toBe(true)
})

test('omits events that a question hides', () => {
  const covered = new IndexedTrace(whole.trace, 2)
  covered.indexRows(() => false)
  const { lanes } = createTimelineThumbnail(covered, span, 300)
  expect(lanes.flatMap(({ marks }) => summarizeMarks(marks))).toEqual([
    '| 10+1',
    '| 10+1',
    'x 30+1',
  ])
})
