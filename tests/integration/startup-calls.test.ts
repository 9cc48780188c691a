/** Top-level calls between services that are starting, and faults on databases, in real runs. */

import { expect, test } from 'vitest'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const imports = "import { call, db, handle, platform, sleep } from 'orrery'\n"
const store = `await db.migrate('create table items (n integer); insert into items values (7)')
handle('get', async () => (await db.query('select n from items')).rows[0].n)`
const get = "await call('store', 'get', null, { timeoutMs: 100 })"

async function run(cache: string, storeCode = store, storeSpec = '', faults: Fault[] = []) {
  const files = {
    'lab.ts': `import { lab, scenario } from 'orrery'
      export default lab({
        services: { store: { database: true, ${storeSpec} }, cache: { database: true } },
        scenarios: { idle: scenario({ title: 'Idle', about: 'No load.', endMs: 500, load: [] }) },
      })`,
    'checks.ts': 'export default []',
    'services/store.ts': imports + storeCode,
    'services/cache.ts': imports + cache,
  }
  const settings = { variant: 'pattern', scenario: 'idle', seed: 1, knobs: {}, faults }
  return (await supervisor.run({ lab: { id: 'startup', files }, ...settings }).done).result
}

test("top-level code can load data from another service's database", async () => {
  const { error, tables } = await run(`await db.migrate('create table copies (n integer)')
    await db.query('insert into copies values ($1)', [${get}])`)
  expect(error).toBeNull()
  expect(tables.cache!.copies).toEqual([{ n: 7 }])
})

test('a migration can follow a top-level call', async () => {
  const { error } = await run(`const n = ${get}
    await db.migrate('create table copies (n integer)')
    await db.query('insert into copies values ($1)', [n])`)
  expect(error).toBeNull()
})

test('top-level code can call a service that a fault starts', async () => {
  const faults: Fault[] = [{ kind: 'start', service: 'store', atMs: 10 }]
  const { error } = await run(`await sleep(50)\n${get}`, store, 'replicas: 0', faults)
  expect(error).toBeNull()
})

test('a timeout names the line at which the other service is still starting', async () => {
  const { error } = await run(get, `await sleep(300)\n${store}`)
  expect(error).toMatchObject({ code: 'boot', file: 'cache.ts', line: 2 })
  expect(error!.message).toContain('(it is waiting at store.ts:2). Allow more time')
})

test.each([get, "await call('store', 'get')"])('%s reports a startup deadlock', async (code) => {
  const { error } = await run(code, "await call('cache', 'get')")
  expect(error!.message).toContain('startup is deadlocked')
})

test('explains that a call was refused because the platform is still starting the service', async () => {
  const { error } = await run(`platform.start('store')\n${get}`, store, 'replicas: 0, startMs: 80')
  expect(error!.message).toContain('The platform is still starting store#1, which takes 80 ms')
})

test('faults on a database are triggered only if they change its state', async () => {
  const target = 'database/store'
  const triggered: Fault[] = [
    { kind: 'slow', target, factor: 2, fromMs: 10, untilMs: 20 },
    { kind: 'pause', target, fromMs: 10, untilMs: 20 },
    { kind: 'crash', target, when: { atMs: 100 } },
    { kind: 'restart', target, atMs: 200 },
  ]
  const untriggered: Fault[] = [
    { kind: 'restart', target, atMs: 50 },
    { kind: 'crash', target, when: { atMs: 110 } },
    { kind: 'pause', target, fromMs: 120, untilMs: 130 },
  ]
  expect((await run('', store, '', [...triggered, ...untriggered])).idleFaults).toEqual(untriggered)
})
