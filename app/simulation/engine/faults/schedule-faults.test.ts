import { expect, test } from 'vitest'
import { runTestSimulation, singleBurstLoad } from '../../../../tests/engine/harness.ts'
import { constant, crash, delay, pause, start } from '../../../../tests/engine/lab-builders.ts'

test('runs the events that were due during a pause in order after it ends', async () => {
  const result = await runTestSimulation({
    services: {
      store: ({ handle, sleep, setTimeout, log }) => {
        setTimeout(() => log('timer'), 15)
        handle('get', async ({ n }) => {
          log(`${n} in`)
          await sleep(4)
          log(`${n} out`)
        })
      },
    },
    loads: [constant({ to: 'store', method: 'get', rate: 100, count: 3 })],
    faults: [pause('store').from(12).until(40)],
  })
  expect(result.text('pause', 'unpause', 'log')).toMatchInlineSnapshot(`
    "
    10.000 ms  store    log      1 in
    12.000 ms  store    pause
    40.000 ms  store    unpause
    40.000 ms  store    log      1 out
    40.000 ms  store    log      timer
    40.000 ms  store    log      2 in
    40.000 ms  store    log      3 in
    44.000 ms  store    log      2 out
    44.000 ms  store    log      3 out
    "
  `)
})

test('ends overlapping pauses with the last one and does not pause a restarted instance', async () => {
  const result = await runTestSimulation({
    services: { store: { code: () => {}, restartAfterMs: 5 } },
    faults: [
      pause('store').from(10).until(30),
      pause('store').from(20).until(40),
      pause('store').from(50).until(70),
      crash('store').at(55),
    ],
  })
  expect(result.text('pause', 'unpause', 'crash', 'restart')).toMatchInlineSnapshot(`
    "
    10.000 ms  store   pause
    40.000 ms  store   unpause
    50.000 ms  store   pause
    55.000 ms  store   crash    at 55 ms
    60.000 ms  store   restart  memory cleared, database preserved
    "
  `)
})

test("adds a started replica to the service's round robin", async () => {
  const result = await runTestSimulation({
    endMs: 50,
    services: {
      web: ({ handle, call, log, instances }) => {
        handle('page', async () => log(await call('store', 'who'), ...instances('store')))
      },
      store: ({ handle, self }) => {
        handle('who', () => self.instance)
      },
    },
    loads: [constant({ to: 'web', method: 'page', rate: 100 })],
    faults: [start('store').at(25)],
  })
  expect(result.logged).toEqual([
    '10 store store',
    '20 store store',
    '30 store store store#2',
    '40 store#2 store store#2',
    '50 store store store#2',
  ])
})

test('crashes all replicas for a service name and one replica for an instance name', async () => {
  const runCrash = async (target: string) => {
    const result = await runTestSimulation({
      services: { store: { replicas: 3, code: () => {} } },
      faults: [crash(target).at(5)],
    })
    return result.text('crash')
  }
  expect(await runCrash('store')).toMatchInlineSnapshot(`
    "
    5.000 ms  store#1  crash    at 5 ms
    5.000 ms  store#2  crash    at 5 ms
    5.000 ms  store#3  crash    at 5 ms
    "
  `)
  expect(await runCrash('store#2')).toMatchInlineSnapshot(`
    "
    5.000 ms  store#2  crash    at 5 ms
    "
  `)
})

test('delivers a delayed message late', async () => {
  const result = await runTestSimulation({
    services: {
      web: ({ handle, call, log }) => {
        handle('page', async () => log(await call('store', 'get')))
      },
      store: ({ handle }) => {
        handle('get', () => 1)
      },
    },
    loads: [singleBurstLoad('web', 'page', { size: 2 })],
    faults: [delay('web', 'store', 1, 30)],
  })
  expect(result.logged).toEqual(['0 1', '30 1'])
  expect(result.text('delay')).toMatchInlineSnapshot(`
    "
    0.000 ms  web      delay    → store get fault: delayed by 30 ms
    "
  `)
})

test('rejects a fault that targets an unknown service', async () => {
  const result = runTestSimulation({
    services: { store: () => {} },
    faults: [crash('stroe').at(5)],
  })
  await expect(result).rejects.toThrow(
    "There is no service 'stroe' in this lab. Available services: store.",
  )
})

test('a pause after a crash point holds only the instance that reaches it', async () => {
  const after = { point: 'call:save', nth: 2 }
  const result = await runTestSimulation({
    services: {
      job: {
        replicas: 2,
        code: ({ handle, call }) => handle('run', () => call('store', 'save')),
      },
      store: ({ handle, log }) => handle('save', () => log('saved')),
    },
    loads: [constant({ to: 'job', method: 'run', rate: 100, count: 3 })],
    faults: [{ kind: 'pause', target: 'job', fromMs: 0, untilMs: 25, after }],
  })
  expect(result.text('pause', 'unpause', 'log')).toMatchInlineSnapshot(`
    "
    10.000 ms  store    log      saved
    20.000 ms  job#2    pause
    20.000 ms  store    log      saved
    30.000 ms  store    log      saved
    45.000 ms  job#2    unpause
    "
  `)
})
