import { expect, test } from 'vitest'
import {
  runTestSimulation,
  singleBurstLoad,
  type TestRunSetup,
} from '../../../../tests/engine/harness.ts'
import {
  crash,
  delay,
  drop,
  duplicate,
  partition,
  pause,
  slow,
} from '../../../../tests/engine/lab-builders.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { createRunView, percentile } from './run-view.ts'

/** Runs a simulation and returns the view that checks receive. */
async function runAndView(setup: TestRunSetup, tables = {}) {
  const { trace: reader, sim } = await runTestSimulation(setup)
  const measures = () => ({ totals: sim.metrics.totals(1_000), series: sim.metrics.series() })
  return createRunView({ reader, tables, knobs: {}, scenario: 'calm', endMs: 1_000, measures })
}

const shop: TestRunSetup['services'] = {
  web: ({ handle, call }) => {
    handle('page', ({ n }) => call('store', 'get', n, { timeoutMs: 50 }))
  },
  store: ({ handle, sleep }) => {
    handle('get', async (n) => {
      await sleep(10)
      if (n === 2) throw new Error('sold out')
      return n * 10
    })
  },
}
const links = [{ from: '*', to: '*', latencyMs: 1 }]

test.each([
  ['ok', 'first', undefined],
  ['failed', undefined, 'first'],
])('reports the delivered response of a duplicated call (%s)', async (outcome, result, error) => {
  const responses = ['first', 'second']
  const view = await runAndView({
    links,
    services: {
      web: shop.web!,
      store: ({ handle }) => {
        handle('get', () => {
          const response = responses.shift()
          if (outcome === 'failed') throw new Error(response)
          return response
        })
      },
    },
    loads: [singleBurstLoad('web', 'page')],
    // The duplicate is handled while the first response is still in flight.
    faults: [duplicate('web', 'store', 1), delay('store', 'web', 1, 20)],
  })
  expect(responses).toEqual([])
  expect(view.calls('store').map((call) => [call.outcome, call.result, call.error])).toEqual([
    [outcome, result, error],
  ])
})

test('lists calls with their outcomes, times, and results', async () => {
  const view = await runAndView({
    links,
    services: shop,
    loads: [singleBurstLoad('web', 'page', { size: 2, startMs: 5 })],
  })
  const rows = view
    .calls('store', 'get')
    .map((call) => [
      ...[call.from, call.to, call.payload, call.outcome, call.result, call.error],
      ...[call.sentMs, call.startedMs, call.endMs, call.latencyMs],
    ])
  expect(rows).toEqual([
    ['web', 'store', 1, 'ok', 10, undefined, 6, 7, 18, 12],
    ['web', 'store', 2, 'failed', undefined, 'sold out', 6, 7, 18, 12],
  ])
  expect(view.requests().map(({ outcome, latencyMs }) => [outcome, latencyMs])).toEqual([
    ['ok', 14],
    ['failed', 14],
  ])
  expect(view.calls().length).toBe(2)
  expect(view.calls('web').length).toBe(2)
})

test('reports refused, lost, timed-out, and pending calls', async () => {
  const outcomes = async (faults: TestRunSetup['faults']) => {
    const view = await runAndView({
      links,
      services: shop,
      faults: faults!,
      loads: [singleBurstLoad('web', 'page')],
    })
    return view.calls('store').map(({ outcome, endMs }) => [outcome, endMs])
  }
  expect(await outcomes([crash('store').at(0)])).toEqual([['refused', 3]])
  expect(await outcomes([crash('store').at(5)])).toEqual([['lost', 6]])
  expect(await outcomes([drop('web', 'store', 1)])).toEqual([['timeout', 51]])
  expect(await outcomes([crash('web').at(5)])).toEqual([['pending', undefined]])
})

test('ends a client request when its response arrives', async () => {
  const outcomes = async (fault: Fault) => {
    const view = await runAndView({
      services: shop,
      loads: [singleBurstLoad('web', 'page'), singleBurstLoad('web', 'page', { timeoutMs: 40 })],
      faults: [fault],
    })
    return view.requests().map(({ outcome, endMs }) => [outcome, endMs])
  }
  // The connection retransmits after 0.2 s.
  expect(await outcomes(partition('clients', 'web').from(5).until(100))).toEqual([
    ['ok', 210],
    ['timeout', 40],
  ])
  expect(await outcomes(delay('web', 'clients', 1, 7))).toEqual([
    ['ok', 17],
    ['ok', 10],
  ])
  expect(await outcomes(drop('web', 'clients', 1))).toEqual([
    ['pending', undefined],
    ['ok', 10],
  ])
})

test('lists accepted messages and each delivery', async () => {
  const view = await runAndView({
    services: {
      web: ({ handle, publish }) => {
        handle('page', ({ n }) => publish('seen', { n }, { id: `page-${n}`, key: 'home' }))
      },
      mail: ({ subscribe }) => {
        subscribe('seen', { retryDelayMs: 5 }, (_, { attempt }) => {
          if (attempt === 1) throw new Error('busy')
        })
      },
    },
    loads: [singleBurstLoad('web', 'page')],
  })
  expect(view.published('seen')).toMatchObject([{ id: 'page-1', from: 'web', payload: { n: 1 } }])
  expect(view.deliveries('seen').map(({ to, attempt, atMs }) => [to, attempt, atMs])).toEqual([
    ['mail', 1, 0],
    ['mail', 2, 5],
  ])
  expect(JSON.stringify(view.events('publish'))).toContain('"payload":{"n":1}')
  expect(JSON.stringify(view.requests())).toContain('"method":"page","payload":{"n":1}')
  const keys = [...view.published('seen'), ...view.deliveries('seen')].map(({ key }) => key)
  expect(keys).toEqual(['home', 'home', 'home'])
  expect(view.published('nothing')).toEqual([])
})

test("reports a call's parent, including through a resumed trace, and its size", async () => {
  const view = await runAndView({
    services: {
      ...shop,
      web: ({ handle, call, traceContext, resumeTrace, sleep }) => {
        handle('page', ({ n }) => {
          const trace = traceContext()
          void sleep(50).then(() => resumeTrace(trace, () => call('store', 'get', 7)))
          return call('store', 'get', n)
        })
        void call('store', 'get', 9)
      },
    },
    loads: [singleBurstLoad('web', 'page', { startMs: 5 })],
  })
  const [page] = view.requests()
  const calls = view.calls('store').map(({ payload, parent }) => [payload, parent?.method])
  expect(calls).toEqual([
    [9, undefined],
    [1, 'page'],
    [7, 'page'],
  ])
  expect(page!.parent).toBe(undefined)
  expect(view.calls('store')[1]!.parent).toBe(page)
  // A number takes 5 bytes. The object takes 5, plus 3 for its key and 5 for the number.
  expect(page!.payloadBytes).toBe(13)
  expect(view.calls('store').map(({ resultBytes }) => resultBytes)).toEqual([5, 5, 5])
})

test('attributes a call to the handler that made it, regardless of what resolved the awaited promise', async () => {
  const view = await runAndView({
    services: {
      ...shop,
      web: (sdk) => {
        const { handle, call } = sdk
        // The compiler inserts these calls around each await.
        const { $g, $r } = sdk as unknown as {
          $g: () => number
          $r: (value: unknown, context: number) => unknown
        }
        let open = () => {}
        const gate = new Promise<void>((resolve) => {
          open = resolve
        })
        const afterGate = async (n: number) => {
          const context = $g()
          $r(await gate, context)
          $r(await call('store', 'get', n), context)
          await call('store', 'get', n + 1)
        }
        void afterGate(10)
        handle('waits', () => afterGate(20))
        handle('opens', () => {
          open()
          return call('store', 'get', 30)
        })
      },
    },
    loads: [
      singleBurstLoad('web', 'waits', { size: 2, startMs: 5 }),
      singleBurstLoad('web', 'opens', { startMs: 9 }),
    ],
  })
  const calls = view
    .calls('store')
    .map(({ payload, parent }) => `${payload} ${parent?.method} ${parent?.payload.n}`)
  expect(calls.sort()).toEqual([
    '10 undefined undefined',
    '11 undefined undefined',
    '20 waits 1',
    '20 waits 2',
    '21 waits 1',
    '21 waits 2',
    '30 opens 1',
  ])
})

test('returns the state at a given time, at the end, and after a crash', async () => {
  const view = await runAndView({
    services: {
      web: async ({ state, sleep }) => {
        state.carts = { 'o.1': { paid: false }, o2: {} }
        state.seen = [1, 2]
        await sleep(10)
        state.carts['o.1'].paid = true
        delete state.carts.o2
        state.seen.pop()
      },
      store: ({ state }) => {
        state.stock = 3
      },
    },
    faults: [crash('store').at(20)],
  })
  expect(view.state('web', 5)).toEqual({ carts: { 'o.1': { paid: false }, o2: {} }, seen: [1, 2] })
  expect(view.state('web')).toEqual({ carts: { 'o.1': { paid: true } }, seen: [1] })
  expect([view.state('store', 19), view.state('store')]).toEqual([{ stock: 3 }, {}])
  expect(() => view.state('shop')).toThrow(
    "There is no instance 'shop'. Available instances: web, store.",
  )
})

test('returns metric series and totals', async () => {
  const view = await runAndView({
    services: {
      web: ({ handle, metric, work }) => {
        handle('page', async ({ n }) => {
          await work(20)
          metric.count('sold', n)
        })
      },
    },
    loads: [singleBurstLoad('web', 'page', { size: 2, startMs: 100 })],
  })
  const { count, points } = view.metric('web.sold')
  expect([count, points.reduce((sum, { value }) => sum + value, 0)]).toEqual([3, 3])
  expect(view.metric('web.page')).toMatchObject({ count: 2, max: 40 })
  expect(Math.max(...view.metric('web.utilisation').points.map(({ value }) => value))).toBe(1)
  expect(view.metric('web.returned')).toEqual({ count: 0, rate: 0, points: [] })
})

test('returns events and tables, and reports unknown names', async () => {
  const services = { web: ({ log }: { log: (text: string) => void }) => log('born') }
  const view = await runAndView({ services }, { web: { orders: [{ id: 1 }] } })
  expect(view.events('log')).toMatchObject([{ kind: 'log', instance: 'web', payload: 'born' }])
  expect(() => view.events('logg')).toThrow("Unknown event kind 'logg'.")
  expect(view.table('web', 'orders')).toEqual([{ id: 1 }])
  expect(() => view.table('web', 'order')).toThrow(
    "Service 'web' has no table 'order'. Available tables: orders.",
  )
})

test('computes nearest-rank percentiles', () => {
  const values = [15, 20, 35, 40, 50]
  expect([0.05, 0.3, 0.4, 0.5, 1].map((p) => percentile(values, p))).toEqual([15, 20, 20, 35, 50])
  expect(percentile([], 0.5)).toBe(0)
})

test('reports the failure, the waited time, and the last event of each request', async () => {
  const view = await runAndView({
    services: {
      web: ({ handle, sleep }) => {
        handle('fast', () => sleep(10))
        handle('broken', () => Promise.reject(new Error('broken')))
        handle('stuck', () => new Promise(() => {}))
      },
    },
    loads: ['fast', 'broken', 'stuck'].map((name) => singleBurstLoad('web', name, { startMs: 5 })),
  })
  const summarize = (method: string) =>
    view.requests(method).map((call) => {
      const expectedEvent = call.outcome === 'pending' ? call.event : call.endEvent
      return [call.outcome, call.failed, call.waitedMs, call.lastEvent === expectedEvent]
    })
  expect(['fast', 'broken', 'stuck', 'unknown'].map(summarize)).toEqual([
    [['ok', false, 10, true]],
    [['failed', true, 0, true]],
    [['pending', true, 995, true]],
    [],
  ])
})

const runWithFaults = (...faults: Fault[]) =>
  runAndView({ links, services: shop, loads: [singleBurstLoad('web', 'page')], faults })

test('lists outages in order and selects those of a target', async () => {
  const view = await runWithFaults(
    partition('web', '*').from(10).until(30),
    partition('web', '*').from(20).until(40),
    pause('store').from(100).until(900),
    crash('store').at(200, { restartAfterMs: 50 }),
    pause('web').from(300).until(400),
    crash('web').at(500, { restartAfterMs: 5_000 }),
  )
  const summarize = (target?: string) =>
    view
      .outages(target)
      .map((it) => `${it.kind} ${it.instance}|${it.peer} ${it.fromMs}-${it.untilMs}`)
  const partitions = ['partition web|* 10-30', 'partition web|* 20-40']
  const ofStore = ['pause store| 100-200', 'crash store| 200-250']
  const ofWeb = ['pause web| 300-400', 'crash web| 500-1000']
  expect(summarize()).toEqual([...partitions, ...ofStore, ...ofWeb])
  expect(summarize('store#1')).toEqual([...partitions, ...ofStore])
  expect(summarize('unknown')).toEqual([])
})

test.each<[string, Fault[], boolean]>([
  ['no fault', [], false],
  ['a fault that never occurs', [drop('web', 'store', 99)], false],
  ['a duplicate', [duplicate('web', 'store', 1)], true],
  ['a slowdown', [slow('store', 2).from(0).until(10)], true],
])('tells whether a run has faults: %s', async (_, faults, expected) => {
  expect((await runWithFaults(...faults)).hasFaults()).toBe(expected)
})
