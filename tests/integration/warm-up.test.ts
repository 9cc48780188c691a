/** A lab process warms up before its first request and releases resources when it is idle. */
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import { SimulationRunner } from '../../workers/simulation/simulation-runner.ts'
import { WarmUpScheduler } from '../../workers/simulation/warm-up.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'

const timeout = 240_000
const out = (...parts: string[]) => path.join(repositoryRoot, 'out', ...parts)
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

test('delays a request by at most one warm-up step and releases unused resources', {
  timeout,
}, async () => {
  const host = new SimulationRunner({
    realm: out('workers', 'realm.js'),
    image: out('postgres', 'image.bin'),
  })
  let queue = Promise.resolve()
  const enqueue = (task: () => Promise<void>) => {
    queue = queue.then(task)
    return queue
  }
  const readiness = new WarmUpScheduler(host, enqueue, 50)
  const warm = vi.spyOn(host.pool, 'warm')
  const prepare = vi.spyOn(host, 'prepare')
  const ready = readiness.notifyActivity()
  await vi.waitFor(() => expect(warm).toHaveBeenCalled(), timeout)
  // PostgreSQL is starting, so this task runs before the remaining steps.
  await enqueue(async () => expect(prepare).toHaveBeenCalledTimes(1))
  await ready
  expect(prepare).toHaveBeenCalledTimes(2)
  expect(warm).toHaveBeenCalledTimes(2)
  // After 50 ms of inactivity, everything is released. The next request warms up again.
  const close = vi.spyOn(host.pool, 'close')
  await vi.waitFor(() => expect(close).toHaveBeenCalled(), timeout)
  await queue
  await readiness.notifyActivity()
  expect(warm).toHaveBeenCalledTimes(3)
  host.pool.close()
})

test('starts no spare database after a real run', { timeout }, async () => {
  const host = new SimulationRunner({
    realm: out('workers', 'realm.js'),
    image: out('postgres', 'image.bin'),
  })
  await host.prepare({ lab: { id: 'shop', files: labFiles }, ...spec })
  const warm = vi.spyOn(host.pool, 'warm')
  await new WarmUpScheduler(host, (task) => task()).notifyActivity()
  expect(warm).not.toHaveBeenCalled()
  host.pool.close()
})

test('logs a warm-up failure without affecting later requests', { timeout }, async () => {
  const host = new SimulationRunner({
    realm: out('workers', 'realm.js'),
    image: out('postgres', 'image.tar'),
  })
  vi.spyOn(host.pool, 'warm').mockRejectedValue(new Error('no room'))
  const stderrWrite = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  await new WarmUpScheduler(host, (task) => task()).notifyActivity()
  expect(stderrWrite.mock.calls.flat().join('')).toContain('no room')
  expect(host.pool.warm).toHaveBeenCalledTimes(1)
  stderrWrite.mockRestore()
})

test('completes or stops a run that is requested immediately', {
  timeout,
}, async () => {
  const supervisor = createRealSupervisor(1)
  const lab = { id: 'shop', files: labFiles }
  const done = await supervisor.run({ lab, ...spec }).done
  expect(done.result.error).toBeNull()
  expect(done.result.tables).toEqual({ shop: { orders: [{ id: 1 }] } })
  const first = supervisor.run({ lab, ...spec })
  first.stop()
  expect((await first.done).result.error?.code).toBe('stopped')
  supervisor.close()
})
