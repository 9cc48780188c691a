/** Tests the CPU costs that `lab.ts` declares, in both hosts. */

import { expect, test } from 'vitest'
import { computeCriticalPath } from '../../app/model/trace/critical-path.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { HandlerByRowIndex } from '../../app/model/trace/indexes/handler-by-row.ts'
import { OutageIndex } from '../../app/model/trace/indexes/outages.ts'
import { buildRequestSpans } from '../../app/model/trace/spans.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const app = `import { call, enqueue, handle, log, publish } from 'orrery'
handle('go', async (n) => {
  if (n > 1) return
  log(await call('worker', 'plain', 3))
  log(await call('worker', 'coroutine'))
  log(await call('worker', 'free'))
  log(await call('worker', 'other'))
  const response = await fetch('http://worker/items/7?x=1', { method: 'POST', body: '{"ms":6}' })
  log(await response.text())
  await fetch('http://worker/items/7')
  await publish('news', {})
  await enqueue('jobs', {})
})`
const worker = `import { consume, handle, serve, sleep, subscribe } from 'orrery'
handle('plain', (n) => n + 1)
handle('coroutine', async (_, { from }) => { await sleep(1); return from })
handle('free', () => 'free')
handle('other', () => 'other')
serve(async (request) => new Response(await request.text()))
subscribe('news', () => {})
consume('jobs', async () => {})`
const costs = `{
  plain: (knobs, n) => 2 * n, coroutine: 5, free: 0, news: 7, jobs: 8, '*': 1,
  'POST /items/:id': (knobs, { json }) => json.ms,
}`

test.each(['simulation', 'threads'] as const)('charges every kind of handler: %s', async (host) => {
  const services = `{ app: {}, worker: { cpuMs: ${costs} } }`
  const spec = createProgramSpec({ 'app.ts': app, 'worker.ts': worker }, services)
  const { result, trace, texts } = await runProgram(supervisor, { ...spec, host })
  expect(result.error).toBeNull()
  expect(texts).toEqual(['4', 'app', 'free', 'other', '{"ms":6}'])
  const charged: string[] = []
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) !== EventKind.work) continue
    expect(trace.request(row)).toBeGreaterThan(0)
    charged.push(`line ${trace.line(row)}: ${trace.value(row) / 1000} ms`)
  }
  expect(charged).toEqual([
    ...['line 2: 6 ms', 'line 3: 5 ms', 'line 5: 1 ms', 'line 6: 6 ms', 'line 6: 1 ms'],
    ...['line 7: 7 ms', 'line 8: 8 ms'],
  ])
})

test.each([1, 2])('has the timing and utilization of work() on %i cores', async (cores) => {
  const run = async (statement: string, cpuMs: string) => {
    const code = `import { handle, log, work } from 'orrery'
handle('go', async () => { ${statement}; log(performance.now()) })`
    const services = `{ app: { cores: ${cores}, cpuMs: ${cpuMs} } }`
    const { result, texts } = await runProgram(
      supervisor,
      createProgramSpec({ 'app.ts': code }, services),
    )
    return { texts, metrics: result.metrics }
  }
  const declared = await run('', '{ go: 250 }')
  expect(declared.texts).toEqual(cores === 1 ? ['450', '700', '950'] : ['450', '550', '700'])
  expect(declared.metrics).toHaveProperty(['app.utilisation'])
  expect(declared).toEqual(await run('await work(250)', '{}'))
})

const slow = { kind: 'slow', target: 'app', factor: 2, fromMs: 250, untilMs: 550 } as const
const pause = { kind: 'pause', target: 'app', fromMs: 800, untilMs: 1_000 } as const

test.each([
  [1, [], ['core-wait 400–700', 'work 700–950']],
  [2, [], ['core-wait 400–450', 'work 450–700']],
  [3, [], ['work 400–650']],
  [1, [slow], ['core-wait 400–950', 'work 950–1200']],
  [2, [slow], ['core-wait 400–450', 'work 450–950']],
  [3, [slow], ['work 400–900']],
  [1, [pause], ['core-wait 400–700', 'work 700–1000']],
])('separates work from the wait for one of %i cores, with %j', async (cores, faults, expected) => {
  const code = "import { handle, log } from 'orrery'\nhandle('go', () => log('done'))"
  const spec = createProgramSpec(
    { 'app.ts': code },
    `{ app: { cores: ${cores}, cpuMs: { go: 250 } } }`,
  )
  const { trace, logs } = await runProgram(supervisor, { ...spec, faults })
  const [handlers, outages] = [new HandlerByRowIndex(trace), new OutageIndex(trace)]
  for (const index of [handlers, outages]) index.extend(trace.count)
  const { spans } = buildRequestSpans(trace, handlers, outages, logs.at(-1)!.request)
  const jobs = spans.filter(({ row }) => trace.kind(row) === EventKind.work)
  expect(jobs.map((job) => `${job.kind} ${job.fromUs / 1000}–${job.toUs! / 1000}`)).toEqual(
    expected,
  )
  const path = computeCriticalPath(trace, spans)
  for (const job of jobs) expect(path.get(job)).toEqual([{ fromUs: job.fromUs, toUs: job.toUs }])
})

test.each([
  ['5', /The cpuMs of service 'app' must be an object/],
  ['{ go: -1 }', /for 'go' must be a finite, non-negative number or a function, but is -1/],
  ["{ '/items': 1 }", /has the invalid route '\/items'/],
  ['{ go: (knobs) => knobs.missing }', /function for 'go' .* but returned undefined/],
  ['{ go: (knobs, n) => n.items.length }', /function for 'go' .* in lab\.ts threw an error/],
])('reports the invalid cost %s', async (cpuMs, message) => {
  const files = { 'app.ts': "import { handle } from 'orrery'\nhandle('go', () => 1)" }
  const spec = createProgramSpec(files, `{ app: { cpuMs: ${cpuMs} } }`)
  expect((await runProgram(supervisor, spec)).result.error?.message).toMatch(message)
})
