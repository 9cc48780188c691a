/** Compares what the charts draw with the trace of the same run. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  runTestSimulation,
  singleBurstLoad,
  type TestRunSetup,
} from '../../../tests/engine/harness.ts'
import { MetricSampleLog } from '../../simulation/engine/metrics/sample-log.ts'
import { buildChart } from './build-chart.ts'
import type { ChartDefinition, ChartSource } from './chart-definition.ts'
import type { ChartPoint, ChartRun } from './chart-types.ts'
import { reduceDots, reduceSteps } from './reduce-points.ts'

const endMs = 2_000
const requests = fc.array(
  fc.record({
    atMs: fc.integer({ min: 1, max: 1_500 }),
    holdMs: fc.integer({ min: 1, max: 90 }),
    fails: fc.boolean(),
  }),
  { minLength: 1, maxLength: 200, size: 'max' },
)
type Request = { atMs: number; holdMs: number; fails: boolean }

/** The service logs each value of its gauge, so that the trace has them too. */
async function runShop(planned: readonly Request[], overrides: Partial<TestRunSetup> = {}) {
  const result = await runTestSimulation({
    endMs,
    keepsSamples: true,
    loads: planned.map((request) =>
      singleBurstLoad('shop', 'buy', { startMs: request.atMs, payload: () => request }),
    ),
    services: {
      shop: ({ handle, sleep, metric, log, state }) => {
        let held = 0
        const hold = (amount: number) => {
          held += amount
          metric.gauge('held', held)
          state.phase = held > 0 ? 'busy' : 'idle'
          log(held)
        }
        handle('buy', async ({ holdMs, fails }: Request) => {
          hold(holdMs)
          await sleep(holdMs)
          hold(-holdMs)
          metric.count('votes', 1, { atMs: holdMs })
          if (fails) throw new Error('The card was declined.')
        })
      },
    },
    ...overrides,
  })
  const {
    trace,
    sim: { metrics },
  } = result
  const series = metrics.log?.attachTo(metrics.series()) ?? metrics.series()
  const run: ChartRun = { trace, series, shapes: [], changes: [], lastRow: trace.count, endMs }
  return { ...result, run }
}

function draw(run: ChartRun, as: ChartDefinition['as'], source: ChartSource) {
  const { lines, form, windowMs } = buildChart({ id: 'test', title: 'Test', as, lines: [source] }, [
    run,
  ])
  return { ...lines[0]!, form, windowMs }
}

const getValueAt = (steps: readonly ChartPoint[], ms: number) =>
  steps.findLast(({ atMs }) => atMs <= ms)?.value
const format = (points: readonly ChartPoint[]) =>
  points.map(({ atMs, value, text }) => `${atMs} ${text ?? value}`)

test('draws the dots, steps, rates, and percentiles that the trace contains', async () => {
  const forms = new Set<string>()
  const property = fc.property(requests, async (planned) => {
    const { run, trace, logged } = await runShop(planned)
    const calls = Array.from({ length: trace.count }, (_, i) => i + 1)
      .filter((row) => ['reply', 'fail'].includes(trace.kindName(row)))
      .map((row) => {
        const request = trace.value(row)
        const value = (trace.time(row) - trace.time(request)) / 1000
        return {
          atMs: trace.time(request) / 1000,
          value,
          request,
          isFailure: trace.kindName(row) === 'fail',
        }
      })
      .sort((a, b) => a.request - b.request)
    expect(calls).toHaveLength(planned.length)
    for (const source of [{ metric: 'clients.buy' }, { calls: 'clients>shop.buy' }])
      expect(draw(run, 'dots', source).dots.toSorted((a, b) => a.request! - b.request!)).toEqual(
        calls,
      )
    expect(format(draw(run, 'steps', { metric: 'shop.held' }).steps.slice(0, -1))).toEqual(logged)

    const times = calls.flatMap(({ atMs, value }) => [atMs, atMs + value])
    const pending = times.map(
      (ms) => calls.filter(({ atMs, value }) => atMs <= ms && ms < atMs + value).length,
    )
    for (const source of [{ metric: 'shop.inProgress' }, { calls: '*>shop.*' }]) {
      const { steps } = draw(run, 'steps', source)
      expect(times.map((ms) => getValueAt(steps, ms))).toEqual(pending)
    }

    const listLatencies = (fromMs: number, windowMs: number) =>
      calls
        .filter(({ atMs }) => atMs >= fromMs && atMs < fromMs + windowMs)
        .map(({ value }) => value)
        .sort((a, b) => a - b)
    const rate = draw(run, 'rate', { calls: '*>shop.buy' })
    if (rate.form === 'total') expect(rate.steps.at(-1)!.value).toBe(calls.length)
    else
      for (const { atMs, value } of rate.steps.slice(0, -1))
        expect(value).toBe((listLatencies(atMs, rate.windowMs!).length * 1000) / rate.windowMs!)
    const p95 = draw(run, 'dots', { metric: 'clients.buy', percentile: 95 })
    let summarized = 0
    for (const { atMs, value } of p95.steps.slice(0, -1)) {
      const sorted = listLatencies(atMs, p95.windowMs!)
      expect(value).toBe(
        sorted.length < 20 ? Number.NaN : sorted[Math.ceil((sorted.length * 95) / 100) - 1],
      )
      if (sorted.length >= 20) summarized += sorted.length
    }
    expect(summarized + p95.dots.length).toBe(calls.length)
    forms.add(rate.form).add(p95.form)
  })
  await fc.assert(property, { numRuns: 20, seed: 1 })
  expect([...forms].sort()).toEqual(['dots', 'percentile', 'rate', 'total'])
})

const sixRequests = [1, 2, 3, 4, 5, 6].map((n) => ({ atMs: n * 250, holdMs: 2, fails: false }))

test('keeps the fingerprint and the series, and draws no rate of six requests', async () => {
  const displayed = await runShop(sixRequests)
  const plain = await runShop(sixRequests, { keepsSamples: false })
  expect(displayed.fingerprint).toBe(plain.fingerprint)
  expect(displayed.sim.metrics.series()).toEqual(plain.run.series)
  for (const { run } of [displayed, plain]) {
    const { form, steps } = draw(run, 'rate', { metric: 'clients.buy' })
    expect([form, steps.at(-1)!.value]).toEqual(['total', 6])
  }
})

test('reads nothing that a prediction hides, and adds a late event when it is reported', async () => {
  const { run, trace } = await runShop(sixRequests)
  const covered = { ...run, lastRow: trace.rowAt(501_000), endMs: 501 }
  expect(format(draw(covered, 'dots', { metric: 'clients.buy' }).dots)).toEqual(['250 2'])
  expect(format(draw(covered, 'dots', { calls: '*>*.buy' }).dots)).toEqual(['250 2'])
  expect(
    [covered, run].map((one) => format(draw(one, 'event-time', { metric: 'shop.votes' }).steps)),
  ).toEqual([
    ['0 1', '1000 0'],
    ['0 6', '1000 0'],
  ])
})

test('ends a state at a crash', async () => {
  const { run } = await runShop(sixRequests, {
    faults: [{ kind: 'crash', target: 'shop', when: { atMs: 300 } }],
  })
  expect(format(draw(run, 'states', { state: 'shop.phase' }).steps)).toEqual([
    '250 busy',
    '252 idle',
    '300 NaN',
    '2000 NaN',
  ])
})

test('interrupts a gauge from a crash until it is set again, even to the same value', async () => {
  const { run } = await runShop(
    [100, 500].map((atMs) => ({ atMs, holdMs: 50, fails: false })),
    { faults: [{ kind: 'crash', target: 'shop', when: { atMs: 120 }, restartAfterMs: 100 }] },
  )
  const held = { label: 'Held', metric: 'shop.held' }
  expect(format(draw(run, 'steps', held).steps)).toEqual([
    '100 50',
    '120 NaN',
    '500 50',
    '550 0',
    '2000 0',
  ])
  expect(getValueAt(draw(run, 'mean', held).steps, 100)).toBe(10)
  const lines = [held, { ...held, label: 'Half', factor: 0.5 }]
  const difference = buildChart(
    { id: 'test', title: 'Test', as: 'steps', isDifference: true, lines },
    [run],
  )
  expect(getValueAt(difference.lines[0]!.steps, 300)).toBe(25)
})

test('sums the rows of a table at each commit, and draws nothing for an unknown column', async () => {
  const { run, trace } = await runShop(sixRequests)
  const table = { service: 'bank', table: 'accounts' }
  const update = (ms: number, before: string[], after: string[]) => ({
    ...table,
    op: 'update' as const,
    event: trace.rowAt(ms * 1000),
    before,
    after,
  })
  const bank = {
    ...run,
    shapes: [
      {
        ...table,
        columns: ['id', 'balance'],
        key: [0],
        rows: [
          ['a', '5'],
          ['b', '5'],
        ],
      },
    ],
    changes: [
      update(250, ['a', '5'], ['a', '2']),
      update(250, ['b', '5'], ['b', '8']),
      update(500, ['a', '2'], ['a', '0']),
    ],
  }
  const sum = { table: 'bank.accounts', label: 'Sum', value: 'balance' }
  expect(format(draw(bank, 'steps', sum).steps)).toEqual(['0 10', '500 8', '2000 8'])
  expect(draw(bank, 'steps', { ...sum, value: 'amount' }).steps).toBeUndefined()
  const lines = [sum, { ...sum, label: 'Others', where: { id: '!a' } }]
  const difference = buildChart({ id: 'a', title: 'A', as: 'steps', isDifference: true, lines }, [
    bank,
  ])
  expect(format(difference.lines[0]!.steps)).toEqual(['0 5', '250 2', '500 0', '2000 0'])
})

test('keeps the extremes of every interval when it reduces many points', async () => {
  const property = fc.property(
    fc.array(fc.integer({ min: -50, max: 999 }), { minLength: 400, maxLength: 400 }),
    (values) => {
      const points = values.map((value, atMs) => ({ atMs, value }))
      const clock = { now: 0, request: 0 }
      const log = new MetricSampleLog(clock, 100, { perMetric: 10, total: 10 })
      for (const { atMs, value } of points) {
        clock.now = atMs
        log.add('gauge', 'depth', value)
      }
      const { samples } = log.attachTo([
        { name: 'depth', kind: 'gauge', stepMs: 0.1, points: [] },
      ])[0]!
      expect(samples!.values.length).toBeLessThan(25)
      expect([
        Math.min(...samples!.values.map(Number)),
        Math.max(...samples!.values.map(Number)),
        samples!.values.at(-1),
      ]).toEqual([Math.min(...values), Math.max(...values), values.at(-1)])
      const listExtremes = (all: readonly ChartPoint[]) =>
        [0, 1, 2, 3].map((column) => {
          const within = all
            .filter(({ atMs }) => Math.floor(atMs / 100) === column)
            .map(({ value }) => value)
          return [Math.min(...within), Math.max(...within)]
        })
      for (const reduce of [reduceSteps, reduceDots]) {
        const drawn = reduce(points, { fromMs: 0, toMs: 400 }, 4)
        expect(drawn.length).toBeLessThan(300)
        expect(drawn.every((point) => points.includes(point))).toBe(true)
        expect(listExtremes(drawn)).toEqual(listExtremes(points))
      }
    },
  )
  await fc.assert(property, { numRuns: 25 })
})
