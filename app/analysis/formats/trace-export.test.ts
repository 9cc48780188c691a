import { expect, test } from 'vitest'
import { parseTestTrace } from '../../../tests/fixtures/trace.ts'
import type { RunResult } from '../../model/protocol/run-types.ts'
import { type TraceExportFormat, writeTraceExport } from './trace-export.ts'

const trace = parseTestTrace(`
  load shop
  1000  shop    send     →order#2 a #1 {"id":3}
  1400  order#2 receive  →shop a <1 #1
  1500  order#2 query    "select 1" <2 #1 :12
  1600  order#2 execute  <3 #1
  1700  order#2 refuse   <4 #1 {"code":"42P01","message":"no such table"}
  1800  order#2 crash    'at 1.8 ms'
`)
const result: RunResult = {
  lab: 'outbox',
  variant: 'naive',
  scenario: 'crash',
  seed: 7,
  host: 'simulation',
  knobs: { rate: 20 },
  fingerprint: '0123456789abcdef0123456789abcdef',
  virtualMs: 2,
  wallMs: 1,
  events: 6,
  truncated: false,
  checks: [],
  metrics: {},
  tables: {},
  error: null,
  uncaught: [],
  idleFaults: [],
  remarks: [],
}
const exportAndParse = (format: TraceExportFormat, exported = trace) =>
  JSON.parse([...writeTraceExport(format, { trace: exported, result, series: [] })].join(''))

test('exports the run and every row as JSON objects', () => {
  const { rows, ...head } = exportAndParse('json')
  expect(head).toMatchObject({ lab: 'outbox', seed: 7, fingerprint: result.fingerprint })
  expect(rows).toHaveLength(6)
  expect(rows[0]).toEqual({
    row: 1,
    atMs: 1,
    kind: 'send',
    instance: 'shop',
    peer: 'order#2',
    name: 'a',
    parent: 0,
    request: 1,
    line: 0,
    value: 0,
    payload: { id: 3 },
  })
})

test('exports Chrome threads, slices, flow arrows, instant events, and counters', () => {
  const { traceEvents, otherData } = exportAndParse('chrome')
  expect(otherData).toMatchObject({ seed: '7', fingerprint: result.fingerprint })
  const metadata = traceEvents.filter(({ ph }: { ph: string }) => ph === 'M')
  expect(
    metadata.map(({ name, pid, tid, args }: Record<string, unknown>) => {
      return `${name} ${pid}/${tid} ${(args as { name: string }).name}`
    }),
  ).toEqual([
    'process_name 1/0 network',
    'thread_name 1/1 network',
    'process_name 2/0 shop',
    'thread_name 2/2 shop',
    'process_name 3/0 order',
    'thread_name 3/3 order#2',
  ])
  const summaries = traceEvents
    .filter((event: { ph: string }) => event.ph !== 'M')
    .map(({ ph, name, ts, dur, pid, tid, args }: Record<string, unknown>) => {
      const detail = ph === 'C' ? JSON.stringify(args) : (dur ?? '')
      return `${ph} ${name} ${ts} on ${pid}/${tid} ${detail}`.trim()
    })
  expect(summaries).toEqual([
    'X a 1000 on 2/2 800',
    'X a 1400 on 3/3 400',
    'X select 1 1500 on 3/3 200',
    's a 1000 on 2/2',
    'f a 1400 on 3/3',
    'i crash 1800 on 3/3',
    'C order#2 requests 1400 on 3/0 {"waiting":1,"working":0}',
    'C order#2 requests 1500 on 3/0 {"waiting":0,"working":1}',
    'C order#2 requests 1800 on 3/0 {"waiting":0,"working":0}',
  ])
})

test('exports OTLP resources, IDs, parents, times, and failures', () => {
  const { resourceSpans } = exportAndParse('otlp')
  expect(resourceSpans).toHaveLength(2)
  const [, order] = resourceSpans
  expect(order.resource.attributes.slice(0, 2)).toEqual([
    { key: 'service.name', value: { stringValue: 'order' } },
    { key: 'service.instance.id', value: { stringValue: 'order#2' } },
  ])
  const [call, query] = order.scopeSpans[0].spans
  const traceId = '0123456789abcdef0000000000000001'
  expect(call).toMatchObject({
    traceId,
    spanId: '0000000000000002',
    parentSpanId: '0000000000000001',
    name: 'a',
    kind: 2,
    status: { code: 2, message: 'the instance crashed' },
  })
  expect(query).toMatchObject({
    traceId,
    spanId: '0000000000000003',
    parentSpanId: '0000000000000002',
    name: 'select 1',
    kind: 3,
    // These are 1.5 ms and 1.7 ms after 2026-01-01 00:00:00 UTC.
    startTimeUnixNano: '1767225600001500000',
    endTimeUnixNano: '1767225600001700000',
    status: { code: 2, message: 'no such table' },
  })
})

test('gives different OTLP IDs to two runs that have no fingerprint', () => {
  const getTraceId = (start: number) => {
    const measured = parseTestTrace(`\n  load shop\n  ${start}  shop send →order#1 a #1 {"id":3}\n`)
    const run = { trace: measured, result: { ...result, fingerprint: '' }, series: [] }
    const [id] = /"traceId":"[0-9a-f]{32}"/.exec([...writeTraceExport('otlp', run)].join(''))!
    return id
  }
  expect(getTraceId(1_000)).toBe(getTraceId(1_000))
  expect(getTraceId(1_000)).not.toBe(getTraceId(1_001))
})

const stopped = parseTestTrace(`
  load shop
  1000  shop   send     →order a #1
  1400  order  receive  →shop a <1 #1
  1400  order  work     <2 #1
  1500  order  assign
  1800  order  stop
`)

test('ends an arrow just before a handler whose first child starts at the same time', () => {
  const { traceEvents } = exportAndParse('chrome', stopped)
  const end = traceEvents.find(({ ph }: { ph: string }) => ph === 'f')
  expect([end.ts, end.bp]).toEqual([1399.5, undefined])
})

test('reports neither a planned stop as a crash nor an assignment as a warning', () => {
  const [handler] = exportAndParse('otlp', stopped).resourceSpans[1].scopeSpans[0].spans
  expect(handler.status.message).toBe('the instance was stopped')
  const { logRecords } = exportAndParse('otlp-logs', stopped).resourceLogs[0].scopeLogs[0]
  expect(logRecords).toMatchObject([{ severityText: 'INFO' }, { severityText: 'INFO' }])
})

const grpcStatus = (code: string) => ({
  'content-type': 'application/grpc-web+proto',
  'grpc-status': code,
})

test.each([
  ['401', 401, {}, undefined],
  ['NOT_FOUND', 200, grpcStatus('5'), undefined],
  ['UNAVAILABLE', 200, grpcStatus('14'), 2],
])('reports who has an error if the status is %s', (type, status, headers, serverCode) => {
  const response = JSON.stringify({ protocol: 'HTTP/1.1', status, headers })
  const refused = parseTestTrace(`
    load shop
    1000  shop   send     →order "GET /a" #1
    1400  order  receive  →shop "GET /a" <1 #1
    1500  order  reply    →shop "GET /a" <2 #1 =1 ${response}
    1900  shop   resume   →order "GET /a" <3 #1 =1
  `)
  const { resourceSpans } = exportAndParse('otlp', refused)
  const [client, server] = [0, 1].map((index) => resourceSpans[index].scopeSpans[0].spans[0])
  expect([client.status.code, server.status.code]).toEqual([2, serverCode])
  expect(client.attributes).toContainEqual({ key: 'error.type', value: { stringValue: type } })
})
