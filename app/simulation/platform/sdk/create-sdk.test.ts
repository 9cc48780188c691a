import { expect, test } from 'vitest'
import {
  runTestSimulation,
  singleBurstLoad,
  type TestRunSetup,
  type TestServiceCode,
} from '../../../../tests/engine/harness.ts'

/** Sends one request to a service and returns its log lines. */
async function logged(code: TestServiceCode, overrides: Partial<TestRunSetup> = {}) {
  const ran = await runTestSimulation({
    services: { shop: code },
    loads: [singleBurstLoad('shop', 'buy', { startMs: 1 })],
    ...overrides,
  })
  return ran.logged.map((line) => line.replace(/^\S+ /, ''))
}

test('exposes the instance, its replicas, and the parameters', async () => {
  const lines = await logged(
    ({ handle, self, instances, knob, log }) => {
      handle('buy', () => log(self, instances('shop'), knob('rate')))
    },
    { knobs: { rate: 7 } },
  )
  expect(lines).toEqual([
    '{"service":"shop","instance":"shop","version":"v1","place":"","replicas":1} ["shop"] 7',
  ])
})

test('lists the valid names for an unknown parameter or service', async () => {
  const lines = await logged(
    ({ handle, knob, instances, call, log }) => {
      handle('buy', () => {
        for (const attempt of [
          () => knob('rat'),
          () => instances('shpo'),
          () => call('shpo', 'x'),
        ]) {
          try {
            attempt()
          } catch (error) {
            log((error as Error).message)
          }
        }
      })
    },
    { knobs: { rate: 7, size: 1 } },
  )
  expect(lines).toEqual([
    "The parameter 'rat' does not exist. Available parameters: rate, size.",
    "There is no service 'shpo' in this lab. Available services: shop.",
    "There is no service 'shpo' in this lab. Available services: shop.",
  ])
})

test('rejects a handler or callback that is not a function', async () => {
  const getStartupError = async (code: Parameters<typeof logged>[0]) => {
    const { sim } = await runTestSimulation({ services: { shop: code } })
    return sim.problem?.message
  }
  const nothing = undefined as never
  expect(await getStartupError(({ handle }) => handle('buy', nothing))).toBe(
    'TypeError: handle(): handler must be a function, but received undefined.',
  )
  expect(await getStartupError(({ subscribe }) => subscribe('sold', nothing))).toBe(
    'TypeError: subscribe(): handler must be a function, but received undefined.',
  )
  expect(await getStartupError(({ setTimeout }) => setTimeout(nothing))).toBe(
    'TypeError: setTimeout(): callback must be a function, but received undefined.',
  )
})

test('throws when a service without a database runs a query', async () => {
  const lines = await logged(({ handle, db, log }) => {
    handle('buy', () => {
      try {
        db.query('select 1')
      } catch (error) {
        log((error as Error).message)
      }
    })
  })
  expect(lines).toEqual([
    expect.stringContaining("In lab.ts, write services: { 'shop': { database: true } }."),
  ])
})

test('generates the same random numbers for the same seed', async () => {
  const draw = (seed: number) =>
    logged(
      ({ handle, random, log }) => {
        handle('buy', () =>
          log(random.integer(1, 1_000), random.pick(['a', 'b']), random.exponential(5)),
        )
      },
      { seed },
    )
  expect(await draw(1)).toEqual(await draw(1))
  expect(await draw(1)).not.toEqual(await draw(2))
})

test('records each state change with its path and ignores assignments of the same value', async () => {
  const ran = await runTestSimulation({
    services: {
      shop: ({ handle, state }) => {
        state.orders = []
        state.totals = { open: 0 }
        handle('buy', () => {
          state.orders.push({ id: 1 })
          state.orders[0].id = 2
          state.totals.open += 1
          state.totals.open = 1
          delete state.totals.open
          delete state.nothing
        })
      },
    },
    loads: [singleBurstLoad('shop', 'buy', { startMs: 1 })],
  })
  expect(ran.text('state')).toMatchInlineSnapshot(`
    "
    0.000 ms  shop     state    orders = []
    0.000 ms  shop     state    totals = { open: 0 }
    1.000 ms  shop     state    orders.0 = { id: 1 }
    1.000 ms  shop     state    orders.0.id = 2
    1.000 ms  shop     state    totals.open = 1
    1.000 ms  shop     state    totals.open = undefined
    "
  `)
})

test('copies values into state and rejects values that are not plain data', async () => {
  const lines = await logged(({ handle, state, log }) => {
    handle('buy', () => {
      const order = { id: 1 }
      state.order = order
      order.id = 2
      log(state.order)
      try {
        state.order = { send: () => {} }
      } catch (error) {
        log((error as Error).message)
      }
    })
  })
  expect(lines).toEqual([
    '{"id":1}',
    "state.order must be plain data. A message cannot contain a function (at 'send'). Send only plain data, such as numbers, strings, arrays, and objects.",
  ])
})

test('logs strings, plain data, errors, and circular values', async () => {
  const lines = await logged(({ handle, log }) => {
    handle('buy', () => {
      const circle: unknown[] = []
      circle.push(circle)
      log('order', 1, { id: 2 }, new TypeError('no'), undefined, null)
      log(circle)
    })
  })
  expect(lines).toEqual(['order 1 {"id":2} TypeError: no undefined null', '[[itself]]'])
})
