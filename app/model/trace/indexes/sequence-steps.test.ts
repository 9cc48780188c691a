import { expect, test } from 'vitest'
import { parseTestTrace } from '../../../../tests/fixtures/trace.ts'
import type { TraceReader } from '../reader.ts'
import { HandlerByRowIndex } from './handler-by-row.ts'
import {
  defaultStepFilterFlags,
  type SequenceStepFilter,
  SequenceStepFilterFlag,
  SequenceStepIndex,
  SequenceStepShape,
} from './sequence-steps.ts'

const shapeNames = Object.keys(SequenceStepShape)

function indexSteps(trace: TraceReader, filter?: SequenceStepFilter): SequenceStepIndex {
  const handlers = new HandlerByRowIndex(trace)
  handlers.extend(trace.count)
  const steps = new SequenceStepIndex(trace, handlers, filter)
  steps.extend(trace.count)
  return steps
}

/** Formats each step as its shape and row range, such as `message 1–2`. */
function formatSteps(steps: SequenceStepIndex): string[] {
  return Array.from({ length: steps.count }, (_, index) => {
    const { shape, first, row, departure } = steps.at(index)
    const from = departure !== 0 && departure !== first ? ` of ${departure}` : ''
    return `${shapeNames[shape - 1]} ${first}–${row}${from}`
  })
}

test('shows a call, its statement, and its response as three steps', () => {
  //  1 ── 2     3 ─ 4 ─ 5     6 ── 7
  //  message    statement     message
  const trace = parseTestTrace(`
    load shop
    10  shop   send     →order placeOrder {"id":"o-1"}
    20  order  receive  →shop  placeOrder <1 #1
    20  order  query    "insert into orders values ($1)" <2 #1 ["o-1"]
    30  order  execute  "insert into orders values ($1)" <3 #1 =1
    40  order  rows     <4 #1 =1
    40  order  reply    →shop placeOrder <5 #1 =1 {"accepted":"o-1"}
    50  shop   resume   →order placeOrder <6 #1 =1
  `)
  expect(formatSteps(indexSteps(trace))).toEqual([
    'message 1–2',
    'statement 4–4 of 3',
    'message 6–7',
  ])
})

test('splits a message into two steps if an event occurs while it is in flight', () => {
  const trace = parseTestTrace(`
    10  a  send     →b  hello
    15  c  log      'meanwhile'
    20  b  receive  →a  hello <1
  `)
  expect(formatSteps(indexSteps(trace))).toEqual(['leaves 1–1', 'mark 2–2', 'arrives 3–3 of 1'])
})

test('does not split a message for a hidden event', () => {
  const trace = parseTestTrace(`
    10  a  send     →b  hello
    15  c  log      'meanwhile'
    20  b  receive  →a  hello <1
  `)
  const filter = { show: SequenceStepFilterFlag.messages, request: 0 }
  expect(formatSteps(indexSteps(trace, filter))).toEqual(['message 1–3'])
})

test('shows dropped, refused, and timed-out calls', () => {
  const trace = parseTestTrace(`
    load shop
    10  a     send    →b  hello
    10  a     drop    →b  hello <1 'fault: dropped message 1 on this link'
    20  shop  send    →b  placeOrder
    30  shop  reject  →b  placeOrder <3 #3 =3 {"code":"refused","message":"b is down"}
    40  shop  send    →b  placeOrder
    50  b     receive →shop placeOrder <5 #5
    90  shop  reject  →b  placeOrder <5 #5 =5 {"code":"timeout","message":"no answer"}
    95  b     reply   →shop placeOrder <6 #5 =5
  `)
  expect(formatSteps(indexSteps(trace))).toEqual([
    'lost 1–2',
    'lost 3–4',
    'message 5–6',
    'mark 7–7',
    'leaves 8–8',
  ])
})

test('shows a response to a direct call from a load as one complete step', () => {
  const trace = parseTestTrace(`
    load shop
    10  shop   arrive  →order placeOrder =1 {"id":"o-1"}
    12  order  reply   →shop  placeOrder <1 #1 =1
  `)
  expect(formatSteps(indexSteps(trace))).toEqual(['message 1–1', 'message 2–2'])
})

test('shows a publish, a failed delivery, and a redelivery', () => {
  const trace = parseTestTrace(`
    broker broker
    10  order   publish  →broker order.created #0
    20  broker  accept   →order  order.created <1 =1
    30  order   confirm  →broker order.created <2
    30  stock   deliver  →broker order.created <2 =1
    31  stock   nack     →broker order.created <4 =4 {"name":"Error","message":"no lens"}
    32  broker  requeue  →stock  order.created <2 =1
    33  stock   deliver  →broker order.created <2 =2
    34  stock   ack      →broker order.created <7 =7
  `)
  expect(formatSteps(indexSteps(trace))).toEqual([
    'message 1–2',
    'message 4–4',
    'mark 5–5',
    'mark 6–6',
    'message 7–7',
  ])
})

test('keeps all faults visible when filtering by request', () => {
  const trace = parseTestTrace(`
    load shop
    10  shop   arrive  →order placeOrder
    11  shop   arrive  →order placeOrder
    12  order  log     <1 #1 'one'
    13  order  log     <2 #2 'two'
    14  order  crash   'at 14 ms'
  `)
  const steps = indexSteps(trace, { show: defaultStepFilterFlags, request: 2 })
  expect(formatSteps(steps)).toEqual(['message 2–2', 'mark 4–4', 'mark 5–5'])
})

test('moves a cursor inside a step to the end of that step before the next', () => {
  const trace = parseTestTrace(`
    10  a  send     →b  hello
    20  b  receive  →a  hello <1
    20  b  query    commit <2
    30  b  execute  commit <3
    31  b  rows     <4
  `)
  const steps = indexSteps(trace)
  expect([1, 2, 3, 4, 5].map((row) => steps.indexAt(row))).toEqual([0, 0, 0, 1, 1])
  expect(steps.neighbour(1, 1)).toBe(2)
  expect(steps.neighbour(2, 1)).toBe(4)
  expect(steps.neighbour(4, 1)).toBe(0)
  expect(steps.neighbour(5, -1)).toBe(4)
  expect(steps.neighbour(4, -1)).toBe(2)
  expect(steps.neighbour(2, -1)).toBe(0)
})

test('produces the same steps for incremental and batch indexing', () => {
  const text = `
    10  a  send     →b  hello
    15  c  log      'meanwhile'
    20  b  receive  →a  hello <1
    21  b  reply    →a  hello <3 =1
    25  a  resume   →b  hello <4 =1
  `
  const trace = parseTestTrace(text)
  const handlers = new HandlerByRowIndex(trace)
  handlers.extend(trace.count)
  const incremental = new SequenceStepIndex(trace, handlers)
  for (let row = 1; row <= trace.count; row++) incremental.extend(row)
  expect(formatSteps(incremental)).toEqual(formatSteps(indexSteps(trace)))
})
