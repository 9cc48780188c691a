/** Tests HTTP loads, and how their requests appear in checks, metrics, text, and exports. */

import { beforeAll, expect, test } from 'vitest'
import { writeOtlpTrace } from '../../app/analysis/formats/otlp-trace.ts'
import { eventSelectors } from '../../app/content/lesson/event-selectors.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { TrafficIndex } from '../../app/model/trace/indexes/traffic-routes.ts'
import { describeEvent } from '../../app/model/trace/text/describe-event.ts'
import { listCallViews } from '../../app/simulation/judging/checks/call-views.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { runHttpLab } from './run-http-lab.ts'

const server = `import { serve } from 'orrery'
serve(async (request) => {
  const status = Number(new URL(request.url).pathname.split('/')[2])
  if (status === 500) throw new Error('broken')
  const body = { key: request.headers.get('x-key'), ...(await request.json()) }
  return Response.json(body, { status, headers: { 'retry-after': '2', 'set-cookie': 'a=1' } })
})`
const createLoad = (http: string, method = 'POST /status/:code') =>
  `constant({ to: 'server', method: '${method}', rate: 100, count: 4, startMs: 10, http: ${http} })`
const load = createLoad(`(n) => ({
  params: { code: [201, 429, 503, 500][n - 1] }, query: { n }, headers: { 'X-Key': 'k' }, json: { n },
})`)
const checks = `always('rows', sql\`
  select concat_ws(' ', method, route, path, status, request_headers ->> 'x-key', request_body,
    response_headers ->> 'retry-after', response_body) as because
  from http_calls where service = 'server' and status = 503\`)`

let run: Awaited<ReturnType<typeof runHttpLab>>
beforeAll(async () => {
  const client = "await fetch('http://server/status/503', { method: 'PUT', body: '{}' })"
  const fetchLoad = "burst({ to: 'client', method: 'go', size: 1, startMs: 100 })"
  run = await runHttpLab(supervisor, { server, client, load: `${load}, ${fetchLoad}`, checks })
}, 180_000)

test('counts only 5xx responses as failed calls', () => {
  expect(run.result.error).toBeNull()
  const calls = listCallViews(run.trace)
  expect(
    calls.map(({ method, outcome, http, error }) => [method, outcome, http?.status, error]),
  ).toEqual([
    ['POST /status/:code', 'ok', 201, undefined],
    ['POST /status/:code', 'ok', 429, undefined],
    ['POST /status/:code', 'failed', 503, '503 Service Unavailable'],
    ['POST /status/:code', 'failed', 500, 'broken'],
    ['go', 'ok', undefined, undefined],
    ['PUT /status/:id', 'failed', 503, '503 Service Unavailable'],
  ])
  const count = (name: string) => run.result.metrics[name]?.count
  expect(count('clients.POST /status/:code.failed')).toBe(2)
  expect(count('server.POST /status/:code')).toBe(4)
  expect(['', '.429', '.503', '.failed'].map((it) => count(`server.HTTP${it}`))).toEqual([
    5, 1, 2, 3,
  ])
})

test('gives checks the request and the response', () => {
  expect(listCallViews(run.trace)[2]!.http).toMatchObject({
    method: 'POST',
    route: '/status/:code',
    path: '/status/503?n=3',
    request: { headers: { 'x-key': 'k', 'content-type': 'application/json' }, json: { n: 3 } },
    response: { headers: { 'retry-after': '2' }, setCookies: ['a=1'], json: { key: 'k', n: 3 } },
  })
  expect(run.result.checks[0]!.witness?.because).toContain(
    'POST /status/:code /status/503?n=3 503 k {"n":3} 2 {"key":"k","n":3}',
  )
})

test('describes the events', () => {
  const kinds = [EventKind.send, EventKind.reply, EventKind.fail, EventKind.reject]
  const lines = kinds.flatMap(run.findRows).map((row) => describeEvent(run.trace, row))
  expect(lines).toMatchInlineSnapshot(`
    [
      "client send → server PUT /status/:id /status/503 {}",
      "server reply → clients POST /status/:code 201 Created {"key":"k","n":1}",
      "server reply → clients POST /status/:code 429 Too Many Requests {"key":"k","n":2}",
      "client reply → clients go",
      "server fail → clients POST /status/:code 503 Service Unavailable {"key":"k","n":3}",
      "server fail → clients POST /status/:code 500 Internal Server Error (Error: broken)",
      "server fail → client PUT /status/:id 503 Service Unavailable {"key":null}",
      "client reject ← server PUT /status/:id 503 Service Unavailable {"key":null} after 2 ms",
    ]
  `)
})

test('finds responses for the map and for links in lessons', () => {
  const { trace, findRows } = run
  const [row] = findRows(EventKind.fail) as [number]
  const traffic = new TrafficIndex(trace)
  traffic.extend(trace.count)
  const found = [1, row - 1, row].map((at) => traffic.findLastHttpResponse(trace.instance(row), at))
  expect(found).toEqual([0, findRows(EventKind.reply)[1], row])
  expect(eventSelectors.get('status')!.names(trace, row)).toEqual(['503', 'server.503'])
  expect(eventSelectors.get('fail')!.names(trace, row)).toContain('server.POST/status/:code')
})

test('the spans of a live run have its date', () => {
  const epochMs = Date.UTC(2027, 0, 10)
  const info = { ...run.result, lab: 'http', variant: 'pattern', seed: 1, knobs: {}, epochMs }
  const times = [...writeOtlpTrace(run.trace, info)].join('').match(/(?<=UnixNano":")\d+/g)!
  const days = times.map((ns) => new Date(Number(ns) / 1e6).toISOString().slice(0, 10))
  expect([...new Set(days)]).toEqual(['2027-01-10'])
})

test('exports the HTTP attributes of OpenTelemetry', () => {
  const info = { ...run.result, lab: 'http', variant: 'pattern', seed: 1, knobs: {} }
  const { resourceSpans } = JSON.parse([...writeOtlpTrace(run.trace, info)].join(''))
  type Span = { name: string; status: object; attributes: { key: string; value: object }[] }
  const spans = (resourceSpans as { scopeSpans: { spans: Span[] }[] }[])
    .flatMap(({ scopeSpans }) => scopeSpans[0]!.spans)
    .filter(({ name }) => name === 'PUT /status/:id')
    .map(({ status, attributes }) => ({
      ...status,
      ...Object.fromEntries(attributes.map(({ key, value }) => [key, Object.values(value)[0]])),
    }))
  const common = { code: 2, 'http.request.method': 'PUT', 'http.response.status_code': '503' }
  expect(spans).toHaveLength(2)
  for (const specific of [
    { 'url.full': 'http://server/status/503', 'server.address': 'server' },
    { 'http.route': '/status/:id', 'url.path': '/status/503' },
  ]) {
    expect(spans).toContainEqual(expect.objectContaining({ ...common, ...specific }))
  }
})

test.each([
  [createLoad('{}', 'orders'), "method must be an HTTP method and a route: 'GET /orders/:id'"],
  [createLoad('{}'), 'http must contain params.code or a complete path'],
  [createLoad('() => ({ jsn: 1 })'), "http has the unknown field 'jsn'. Did you mean 'json'?"],
  [createLoad('{ json: 1 }', 'GET /'), 'a GET request cannot have a body'],
  [createLoad('undefined'), 'use fetch() in a service or the http option of a load'],
])('explains the invalid load %s', async (invalid, message) => {
  const { result } = await runHttpLab(supervisor, { server, load: invalid })
  expect(result.error?.message).toContain(message)
  expect(result.error?.code).not.toBe('died')
})
