/** What a lab process does before it is asked, and gives back when nobody asks. */
import path from 'node:path'
import { beforeAll, expect, test, vi } from 'vitest'
import { Host } from '../../workers/simulation/simulation-runner.ts'
import { Readiness } from '../../workers/simulation/warm-up.ts'
import { build, realSupervisor } from '../support/build.ts'
import { root } from '../support/source-files.ts'

const timeout = 240_000
const out = (...parts: string[]) => path.join(root, 'out', ...parts)
const labFiles = {
  'lab.ts': `import { constant, lab, scenario } from 'orrery'
export default lab({ services: { shop: { database: true } }, scenarios: {
  one: scenario({ title: 'One', about: 'One.', endMs: 100, load: [constant({ to: 'shop', method: 'buy', rate: 100, count: 1 })] }) } })`,
  'checks.ts': 'export default []',
  'services/shop.ts': `import { db, handle } from 'orrery'
await db.migrate('create table orders (id int)')
handle('buy', async () => { await db.query('insert into orders values (1)') })`,
}
const spec = { variant: 'pattern', scenario: 'one', seed: 1, knobs: {} }

beforeAll(build, timeout)

test('readiness: who asks waits for one step at most, and what is unused is given back', {
  timeout,
}, async () => {
  const host = new Host({ realm: out('workers', 'realm.js'), image: out('postgres', 'image.bin') })
  let working = Promise.resolve()
  const inTurn = (task: () => Promise<void>) => {
    working = working.then(task)
    return working
  }
  const readiness = new Readiness(host, inTurn, 50)
  const warm = vi.spyOn(host.pool, 'warm')
  const ready = readiness.asked()
  await vi.waitFor(() => expect(warm).toHaveBeenCalled(), timeout)
  // A Postgres is being started: the steps after it come behind this.
  await inTurn(async () => expect(warm).toHaveBeenCalledTimes(1))
  await ready
  expect(warm).toHaveBeenCalledTimes(3)
  // Unused for 50 ms, all is given back, and asked for again it is made again.
  const close = vi.spyOn(host.pool, 'close')
  await vi.waitFor(() => expect(close).toHaveBeenCalled(), timeout)
  await working
  await readiness.asked()
  expect(warm).toHaveBeenCalledTimes(5)
  host.pool.close()
})

test('readiness: what fails ahead of time harms nobody who asks later', { timeout }, async () => {
  const host = new Host({ realm: out('workers', 'realm.js'), image: out('postgres', 'image.tar') })
  vi.spyOn(host.pool, 'warm').mockRejectedValue(new Error('no room'))
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  await new Readiness(host, (task) => task()).asked()
  expect(said.mock.calls.flat().join('')).toContain('no room')
  expect(host.pool.warm).toHaveBeenCalledTimes(1)
  said.mockRestore()
})

test('readiness: what is asked at once is done, or stopped before it began', {
  timeout,
}, async () => {
  const supervisor = realSupervisor(1)
  const lab = { id: 'shop', files: labFiles }
  const done = await supervisor.run({ lab, ...spec }).done
  expect(done.result.error).toBeNull()
  expect(done.result.tables).toEqual({ shop: { orders: [{ id: 1 }] } })
  const first = supervisor.run({ lab, ...spec })
  first.stop()
  expect((await first.done).result.error?.code).toBe('stopped')
  supervisor.close()
})
