/** Tests database failures and per-instance disks with real lab processes. */

import { expect, test } from 'vitest'
import type { LabFiles, RunDoneReport, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { TableHistory } from '../../app/model/trace/indexes/table-history.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { listLogLines, runWithTrace } from '../support/traced-run.ts'

/** The `store` service inserts one row every 10 ms and logs each failed insert. */
const lab = (service: string, more = ''): LabFiles => ({
  id: 'storage',
  files: {
    'lab.ts': `import { constant, lab, scenario } from 'orrery'
      const each = (to) => constant({ from: 'people', to, method: 'add', rate: 100, startMs: 5, untilMs: 106 })
      export default lab({
        services: { store: ${service} },
        database: { linkMs: 1, statementMs: 2, commitMs: 0, rowMs: 0 },
        scenarios: { all: scenario({ title: 'a', about: 'b', endMs: 300, load: [each('store')] }) },
      })`,
    'checks.ts': 'export default []',
    'services/store.ts': `import { db, handle, log } from 'orrery'
      await db.migrate("create table kept (n int primary key, id uuid default gen_random_uuid()); insert into kept values (0)")
      handle('add', async ({ n }) => {
        try {
          await db.query('insert into kept values ($1)', [n])
        } catch (error) {
          log(n, error.code)
        }
      })
      ${more}`,
  },
})

interface CompletedRun {
  readonly done: RunDoneReport
  readonly spec: RunSpec
  readonly logged: readonly string[]
}

async function run(
  files: LabFiles,
  faults: readonly Fault[],
  history = true,
): Promise<CompletedRun> {
  const settings = { lab: files, variant: 'pattern', scenario: 'all', seed: 1, knobs: {}, faults }
  const spec: RunSpec = { ...settings, history }
  const { done, trace } = await runWithTrace(supervisor, spec)
  const logged = listLogLines(trace)
  return { done, spec, logged }
}

const numbers = ({ done }: CompletedRun, owner: string) =>
  (done.result.tables[owner]!.kept as { n: number }[]).map(({ n }) => n)

/** Returns the rows at an event, both from the recorded history and from Postgres. */
async function at({ done, spec }: CompletedRun, service: string, event: number) {
  const history = new TableHistory(done.shapes, done.changes)
  history.extend(Number.POSITIVE_INFINITY)
  const table = history.seek(event).find((candidate) => candidate.service === service)!
  const recorded = table.slots.flatMap((cells) => (cells ? [cells.join(' ')] : []))
  const query = { service, at: event, sql: 'select * from kept', rows: 100 }
  const { rows, problem } = await supervisor.query(done.run, spec, query)
  expect(problem).toBeNull()
  return { recorded: recorded.sort(), queried: rows.map((cells) => cells.join(' ')).sort() }
}

const each = `{ replicas: 2, database: { each: 'instance' }, restartAfterMs: 20 }`

test('isolates the database of each instance at every point in the run', async () => {
  const completed = await run(lab(each), [])
  expect(completed.done.result.error).toBeNull()
  expect(numbers(completed, 'store#1')).toEqual([0, 1, 3, 5, 7, 9])
  expect(numbers(completed, 'store#2')).toEqual([0, 2, 4, 6, 8, 10])
  for (const event of [20, completed.done.result.events]) {
    const { recorded, queried } = await at(completed, 'store#2', event)
    expect(recorded).toEqual(queried)
  }
  const again = await run(lab(each), [], false)
  expect(again.done.result.fingerprint).toBe(completed.done.result.fingerprint)
})

test('restarts an instance with its initial data after it loses its disk', async () => {
  const lost: Fault = { kind: 'crash', target: 'store#1', when: { atMs: 50 }, losesDisk: true }
  const completed = await run(lab(each), [lost])
  expect(completed.done.result.error).toBeNull()
  expect(numbers(completed, 'store#1')).toEqual([0, 7, 9])
  expect(numbers(completed, 'store#2')).toEqual([0, 2, 4, 5, 6, 8, 10])
  const { events } = completed.done.result
  for (const event of [30, Math.round(events / 2), Math.round(events * 0.8), events]) {
    const { recorded, queried } = await at(completed, 'store#1', event)
    expect(recorded).toEqual(queried)
  }
})

test('fails waiting queries, keeps committed rows, and recovers when a database crashes', async () => {
  // The statement that is sent at 45 ms commits its row, but the response never arrives.
  const crash: Fault = {
    kind: 'crash',
    target: 'database/store',
    when: { atMs: 47.5 },
    restartAfterMs: 20,
  }
  const completed = await run(lab('{ database: true }'), [crash])
  expect(completed.done.result.error).toBeNull()
  expect(completed.logged).toEqual(['4 08006', '5 08001', '6 08001'])
  expect(numbers(completed, 'store')).toEqual([0, 1, 2, 3, 4, 7, 8, 9, 10])
})

test.each([
  ['in a statement', "tx.query('select pg_sleep(0.05)')"],
  ['between two', 'new Promise((resolve) => setTimeout(resolve, 50))'],
])('rolls back an open transaction when the database crashes: %s', async (_, wait) => {
  const files = lab(
    '{ database: true }',
    `setTimeout(() => db.transaction(async (tx) => {
      await tx.query('insert into kept values (97)')
      await ${wait}
    }).catch((error) => log('transaction', error.code)), 120)`,
  )
  const when = { atMs: 140 }
  const completed = await run(files, [
    { kind: 'crash', target: 'database/store', when, restartAfterMs: 0 },
  ])
  expect(completed.done.result.error).toBeNull()
  expect(completed.logged).toEqual(['transaction 08006'])
  expect(numbers(completed, 'store')).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
})

test('delays responses from a paused or slow database', async () => {
  const latest = ({ done }: CompletedRun) => done.result.metrics['people.add']!.max
  const baseline = latest(await run(lab('{ database: true }'), []))
  const span = { target: 'database/store', fromMs: 40, untilMs: 80 }
  const paused = await run(lab('{ database: true }'), [{ kind: 'pause', ...span }])
  const slowed = await run(lab('{ database: true }'), [{ kind: 'slow', factor: 4, ...span }])
  expect(baseline).toBeCloseTo(4, 1)
  expect(latest(paused)).toBeGreaterThan(35)
  expect(latest(slowed)).toBeCloseTo(10, 1)
  expect(numbers(paused, 'store')).toHaveLength(11)
})

test.each([
  [{ kind: 'pause', target: 'database/shop', fromMs: 1, untilMs: 2 }, 'database/store'],
  [
    { kind: 'stop', target: 'database/store', atMs: 1 },
    'This stop fault is not supported for a database',
  ],
  [{ kind: 'crash', target: 'store', when: { atMs: 1 }, losesDisk: true }, 'has no dedicated disk'],
] as const)('rejects the invalid fault %j', async (fault, message) => {
  const { done } = await run(lab('{ database: true }'), [fault])
  expect(done.result.error?.message).toContain(message)
})

test('does not start an additional instance that would need its own disk', async () => {
  const { done } = await run(lab(each), [{ kind: 'start', service: 'store', atMs: 1 }])
  expect(done.result.error?.message).toContain('a dedicated disk')
})
