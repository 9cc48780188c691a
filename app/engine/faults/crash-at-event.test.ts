import { expect, test } from 'vitest'
import { once, run, type Setup } from '../../../tests/engine/harness.ts'
import { crash, deliver, drop, partition } from '../../../tests/engine/lab-words.ts'
import { firstDivergence } from '../../compare/divergence.ts'
import { Kind } from '../../trace/format.ts'

/** A shop that does all a service can do, with a bank and a broker behind it. */
const busy: Setup = {
  endMs: 400,
  links: [{ from: '*', to: '*', latencyMs: [1, 4] }],
  services: {
    shop: ({ handle, call, publish, sleep, work, log, state, every, subscribe, setTimeout }) => {
      let sold = 0
      every(60, () => log(`sold ${sold}`))
      subscribe('paid', { group: 'shop' }, async () => {
        await sleep(1)
        log('told')
      })
      handle('buy', async ({ n }: { n: number }) => {
        setTimeout(() => log('later'), 5)
        state.last = n
        const paid = await call('bank', 'pay', { n }, { timeoutMs: 100 })
        await work(2)
        sold++
        await publish('paid', paid)
        log('done', n)
        if (n === 3) throw new Error('sold out')
        return { n }
      })
    },
    bank: {
      replicas: 2,
      restartAfterMs: 20,
      code: ({ handle, sleep, random, log }) => {
        handle('pay', async ({ n }: { n: number }) => {
          await sleep(random.integer(1, 6))
          log('paid', n)
          return n
        })
      },
    },
  },
  loads: [{ shape: 'constant', to: 'shop', method: 'buy', rate: 40, count: 8 }],
  seed: 5,
}

test('crash rows: right after any row, and up to it the run is the same', async () => {
  const original = await run(busy)
  const { trace } = original
  expect(trace.count).toBeGreaterThan(150)
  for (let row = 1; row <= trace.count; row++) {
    const lane = trace.lane(trace.instance(row))
    if (lane.kind !== 'service') continue
    const branch = await run({ ...busy, faults: [crash(lane.name).afterEvent(row)] })
    const parted = firstDivergence(trace, branch.trace)!
    expect([row, parted.row > row]).toEqual([row, true])
    // What the event itself still does: a message that leaves is lost, doubled or late.
    expect([row, branch.trace.kindName(parted.row)]).toEqual([row, 'crash'])
    expect(branch.trace.lane(branch.trace.instance(parted.row)).name).toBe(lane.name)
    expect(branch.trace.time(parted.row)).toBe(trace.time(row))
    expect(branch.trace.payload(parted.row)).toBe(`right after event ${row}`)
  }
})

test('crash rows: the dead do nothing more; a message that left has left', async () => {
  const setup: Setup = {
    endMs: 50,
    services: {
      shop: ({ handle, call, log }) => {
        handle('buy', async () => {
          call('bank', 'pay').catch(() => log('caught'))
          log('goes on')
          try {
            await call('bank', 'pay')
          } finally {
            log('finally')
          }
        })
      },
      bank: ({ handle, log }) => void handle('pay', () => log('paid')),
    },
    loads: [once('shop', 'buy')],
  }
  const { trace } = await run(setup)
  const send = rowsOf(trace, Kind.send)[0]!
  const cut = await run({ ...setup, faults: [crash('shop').afterEvent(send)] })
  expect(cut.text()).toMatchInlineSnapshot(`
    "
    0.000 000 s  clients  arrive   → shop buy { n: 1 }
    0.000 000 s  shop     send     → bank pay
    0.000 000 s  shop     crash    right after event 4
    0.000 000 s  bank     receive  ← shop pay
    0.000 000 s  bank     log      paid
    0.000 000 s  bank     reply    → shop pay
    0.000 000 s  clients  reject   ← shop buy lost: shop crashed: connection lost
    "
  `)
})

function rowsOf(trace: Awaited<ReturnType<typeof run>>['trace'], kind: number): number[] {
  return Array.from({ length: trace.count }, (_, at) => at + 1).filter(
    (row) => trace.kind(row) === kind,
  )
}

test('crash rows: a life that begins at the row ends there; a dead one dies no second time', async () => {
  const setup: Setup = {
    endMs: 60,
    services: { store: { restartAfterMs: 10, code: ({ log }) => log('born') } },
    faults: [crash('store').at(5)],
  }
  const { trace } = await run(setup)
  const [died] = rowsOf(trace, Kind.crash)
  const [born] = rowsOf(trace, Kind.restart)
  const after = async (row: number) => {
    const faults = [...setup.faults!, crash('store').afterEvent(row)]
    return (await run({ ...setup, faults })).text('crash', 'restart', 'log')
  }
  expect(await after(died!)).toBe((await run(setup)).text('crash', 'restart', 'log'))
  expect(await after(born!)).toMatchInlineSnapshot(`
    "
    0.000 000 s  store   log      born
    0.005 000 s  store   crash    at 5 ms
    0.015 000 s  store   restart  memory empty, database kept
    0.015 000 s  store   crash    right after event 4
    0.025 000 s  store   restart  memory empty, database kept
    0.025 000 s  store   log      born
    "
  `)
})

test('crash rows: a service’s name means all its replicas; a row that never comes kills nobody', async () => {
  const setup: Setup = {
    services: { store: { replicas: 2, code: ({ log }) => log('born') } },
  }
  const both = await run({ ...setup, faults: [crash('store').afterEvent(2)] })
  expect(both.text('crash')).toMatchInlineSnapshot(`
    "
    0.000 000 s  store#1  crash    right after event 2
    0.000 000 s  store#2  crash    right after event 2
    "
  `)
  const none = await run({ ...setup, faults: [crash('store').afterEvent(2_000)] })
  expect(none.fingerprint).toBe((await run(setup)).fingerprint)
  const wrong = run({ ...setup, faults: [crash('stroe').afterEvent(2)] })
  await expect(wrong).rejects.toThrow("There is no service 'stroe'")
})

test('deliver: once, in spite of loss, a partition and a drop', async () => {
  const setup = (faults: Setup['faults'], more: object = {}): Setup => ({
    endMs: 60,
    links: [{ from: 'web', to: 'store', latencyMs: [1, 3], ...more }],
    services: {
      web: ({ handle, call }) => {
        handle('page', ({ n }: { n: number }) => call('store', 'get', n, { timeoutMs: 30 }))
      },
      store: ({ handle, log }) => void handle('get', (n: number) => log('got', n)),
    },
    loads: [{ shape: 'constant', to: 'web', method: 'page', rate: 200, count: 4 }],
    faults: faults ?? [],
  })
  const got = async (one: Setup) => (await run(one)).logged.map((line) => line.slice(-1)).join('')
  const dropped = [drop('web', 'store', 2)]
  expect(await got(setup(dropped))).toBe('134')
  expect(await got(setup([...dropped, deliver('web', 'store', 2)]))).toBe('1234')
  const cut = [partition('web', 'store').from(8).until(13)]
  expect(await got(setup(cut))).toBe('134')
  expect(await got(setup([...cut, deliver('web', 'store', 2)]))).toBe('1234')
  expect(await got(setup([], { loss: 1 }))).toBe('')
  expect(await got(setup([deliver('web', 'store', 3)], { loss: 1 }))).toBe('3')
  expect(await got(setup([deliver('web', 'store', 1)], { duplication: 1 }))).toBe('1223344')
})
