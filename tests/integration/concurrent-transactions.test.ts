/** Transactions conflict as they do in production, and the results are reproducible. */

import { describe, expect, test, vi } from 'vitest'
import type { LabFiles, RunDoneReport, RunSpec } from '../../app/model/protocol/run-types.ts'
import {
  createScheduleLab,
  type TransactionSchedule,
  transactionSchedules,
} from '../fixtures/schedules.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { isDeepTestRun } from '../support/test-scope.ts'
import { listLogLines, runWithTrace } from '../support/traced-run.ts'

vi.setConfig({ testTimeout: 300_000 })

const createSpec = (lab: LabFiles, overrides: Partial<RunSpec> = {}): RunSpec => {
  return { lab, variant: 'pattern', scenario: 'meeting', seed: 1, knobs: {}, ...overrides }
}

/** Executes a run and returns its report and log lines. */
async function runAndCollectLogs(
  spec: RunSpec,
): Promise<{ done: RunDoneReport; logged: string[] }> {
  const { done, trace } = await runWithTrace(supervisor, spec)
  expect(done.result.error).toBeNull()
  const logged = listLogLines(trace)
  return { done, logged }
}

const runInterleaving = (
  interleaving: TransactionSchedule,
  overrides?: Partial<RunSpec>,
  sessions?: number,
) => runAndCollectLogs(createSpec(createScheduleLab(interleaving, sessions), overrides))

/** The expected errors and final result of each interleaving. */
const endings: Readonly<Record<string, readonly string[]>> = {
  'lost update': ['in the end [{"seats":4}]'],
  'lost update refused': ['b 40001', 'in the end [{"seats":4}]'],
  'write skew': ['in the end [{"n":0}]'],
  'write skew refused': ['b 40001', 'in the end [{"n":1}]'],
  // The session that began to wait first is the first to look for a deadlock.
  deadlock: ['a 40P01', 'in the end [{"id":1,"seats":2},{"id":2,"seats":2}]'],
  'skip locked': [
    'in the end [{"id":1,"taken_by":"a"},{"id":2,"taken_by":"b"},{"id":3,"taken_by":null}]',
  ],
  'ten buyers, one row': ['in the end [{"buyers":"abjhgecidf"}]'],
}

describe('concurrent transactions', () => {
  test.each(Object.entries(transactionSchedules))(
    'reproduces the interleaving: %s',
    async (name, interleaving) => {
      const fingerprints = new Set<string>()
      const times = isDeepTestRun ? 20 : 4
      for (let i = 0; i < times; i++) {
        const { done, logged } = await runInterleaving(interleaving, { history: i % 2 === 1 })
        fingerprints.add(done.result.fingerprint)
        const expectedLines = logged.filter((text) => /^(\w+ 4\d|in the end)/.test(text))
        expect(expectedLines.map((text) => text.replace(/^(\w+ 4\w+).*/s, '$1'))).toEqual(
          endings[name],
        )
      }
      expect([...fingerprints]).toHaveLength(1)
    },
  )

  test('orders blocked transactions differently for each seed', async () => {
    const buyers = new Set<string>()
    for (let seed = 1; seed <= 3; seed++) {
      const { logged } = await runInterleaving(transactionSchedules['ten buyers, one row']!, {
        seed,
      })
      buyers.add(logged.at(-1)!)
    }
    expect(buyers.size).toBe(3)
  })
})

describe('virtual time and randomness', () => {
  test('uses virtual time for every SQL clock', async () => {
    const { logged } = await runInterleaving({
      setUp: 'create table seen (at timestamptz default current_timestamp);',
      steps: [
        ['a', 'insert into seen default values returning at'],
        [
          'a',
          `select now() = current_timestamp as same, current_date::text as day,
          'current_date' as word, extract(milliseconds from clock_timestamp())::float8 as ms`,
        ],
        ['a', 'select pg_sleep(2)'],
      ],
      result: 'select extract(milliseconds from localtime)::float8 as ms',
    })
    expect(logged).toEqual([
      'a [{"at":"2026-01-01T00:00:00.000Z"}]',
      expect.stringMatching(
        /^a \[\{"same":true,"day":"2026-01-01","word":"current_date","ms":20\.1/,
      ),
      'a [{"pg_sleep":""}]',
      'a committed',
      expect.stringMatching(/^in the end \[\{"ms":203\d\./),
    ])
  })

  test('derives random values from the seed, with a different sequence per connection', async () => {
    const draw = 'select random() as a, gen_random_uuid() as b'
    const interleaving: TransactionSchedule = {
      setUp: '',
      steps: [
        ['a', draw],
        ['b', draw],
      ],
      result: draw,
    }
    const first = await runInterleaving(interleaving)
    expect((await runInterleaving(interleaving)).logged).toEqual(first.logged)
    expect((await runInterleaving(interleaving, { seed: 2 })).logged).not.toEqual(first.logged)
    const randomValues = first.logged
      .filter((text) => text.includes('['))
      .map((text) => text.slice(2))
    expect(new Set(randomValues).size).toBe(3)
  })

  test('enforces lock_timeout in virtual time', async () => {
    const { logged } = await runInterleaving({
      setUp: 'create table t (v int); insert into t values (1);',
      steps: [
        ['a', 'update t set v = 2'],
        ['b', `set local lock_timeout = '1s'`],
        ['b', 'update t set v = 3'],
        ['a', 'select pg_sleep(2)'],
      ],
      result: 'select v from t',
    })
    expect(logged).toContain('b 55P03 canceling statement due to lock timeout ')
    expect(logged.at(-1)).toBe('in the end [{"v":2}]')
  })
})

describe('state after a run', () => {
  test('returns the tables at an event and at the end', async () => {
    const spec = createSpec(createScheduleLab(transactionSchedules['ten buyers, one row']!), {
      history: true,
    })
    const { done } = await runAndCollectLogs(spec)
    expect(done.result.tables.shop!.shows).toEqual([
      { id: 1, seats: -5 },
      { id: 2, seats: 5 },
    ])
    const sold = done.changes.filter(({ table }) => table === 'shows')
    expect(sold.map(({ after }) => after![1])).toEqual([
      '4',
      '3',
      '2',
      '1',
      '0',
      '-1',
      '-2',
      '-3',
      '-4',
      '-5',
    ])
    for (const { event, after } of [sold[6]!, sold[2]!]) {
      const query = { service: 'shop', sql: 'select seats from shows where id = 1', rows: 10 }
      const { rows, problem } = await supervisor.query(done.run, spec, { ...query, at: event })
      expect({ rows, problem }).toEqual({ rows: [[after![1]]], problem: null })
      const joined = 'select count(*) from events, shows where id = 1 and event = 1'
      const traceResult = await supervisor.query(done.run, spec, {
        service: null,
        sql: joined,
        rows: 10,
        at: event,
      })
      expect(traceResult).toMatchObject({ rows: [['1']], problem: null })
    }
  })

  test('starts every run of a sweep from the same state', async () => {
    const base = createSpec(createScheduleLab(transactionSchedules['skip locked']!))
    const { result } = await supervisor.sweep({ base, mode: 'seeds', seeds: 10 }).done
    expect(result).toMatchObject({ schedules: 10, violations: 0, error: null })
  })

  test('removes tables created during a run before the next run', async () => {
    const interleaving: TransactionSchedule = {
      setUp: '',
      steps: [
        ['a', 'create table made (v int)'],
        ['a', 'insert into made values (1)'],
      ],
      result: 'select v from made',
    }
    const first = await runInterleaving(interleaving)
    expect(first.logged.at(-1)).toBe('in the end [{"v":1}]')
    expect((await runInterleaving(interleaving)).done.result.fingerprint).toBe(
      first.done.result.fingerprint,
    )
  })
})

/** Two instances update one row. The first crashes while its transaction is open. */
const crashingHolderLab: LabFiles = {
  id: 'dying',
  files: {
    'lab.ts': `import { burst, crash, lab, scenario } from 'orrery'
export default lab({
  services: { shop: { database: 'main', replicas: 2 } },
  database: { sessions: 2 },
  scenarios: {
    meeting: scenario({
      title: 'Meeting', about: 'Who waits?', endMs: 3_000,
      load: [burst({ to: 'shop', method: 'take', size: 2 })],
      faults: [crash('shop#1').at(500)],
    }),
  },
})`,
    'checks.ts': `import { always } from 'orrery'
export default [always('it ends well', () => undefined)]`,
    'services/shop.ts': `import { db, handle, log, self, sleep } from 'orrery'
await db.migrate('create table t (v int); insert into t values (1);')
handle('take', async () => {
  await sleep(self.instance === 'shop#1' ? 0 : 10)
  await db.transaction(async (tx) => {
    const { rows } = await tx.query('update t set v = v + 1 returning v')
    log(self.instance, rows[0].v, Math.round(performance.now()))
    await sleep(1_000)
  })
})`,
  },
}

/** Each instance has its own database, on which two transactions update one row. */
const perInstanceLab: LabFiles = {
  ...crashingHolderLab,
  id: 'copies',
  files: {
    ...crashingHolderLab.files,
    'lab.ts': `import { burst, crash, lab, scenario } from 'orrery'
export default lab({
  services: { shop: { database: { each: 'instance' }, replicas: 3 } },
  database: { sessions: 2 },
  scenarios: {
    meeting: scenario({
      title: 'Meeting', about: 'Who waits for whom?', endMs: 3_000,
      load: [burst({ to: 'shop', method: 'take', size: 6 })],
      faults: [crash('database/shop#2').at(500, { restartAfterMs: 50 })],
    }),
  },
})`,
    'services/shop.ts': `import { db, handle, log, self, sleep } from 'orrery'
await db.migrate('create table t (v int); insert into t values (1);')
handle('take', () =>
  db.transaction(async (tx) => {
    const { rows } = await tx.query('update t set v = v + 1 returning v')
    await sleep(1_000)
    return rows[0].v
  }).then(
    (v) => log(self.instance, v),
    ({ code }) => log(self.instance, code),
  ),
)`,
  },
}

describe('crashes', () => {
  test('isolates the locks and crashes of per-instance databases', async () => {
    const { done, logged } = await runAndCollectLogs(createSpec(perInstanceLab))
    const expectedLines = [
      'shop#1 2',
      'shop#1 3',
      'shop#2 08006',
      'shop#2 08006',
      'shop#3 2',
      'shop#3 3',
    ]
    expect([...logged].sort()).toEqual(expectedLines)
    expect(done.result.tables['shop#2']).toEqual({ t: [{ v: 1 }] })
    expect((await runAndCollectLogs(createSpec(perInstanceLab))).done.result.fingerprint).toBe(
      done.result.fingerprint,
    )
  })

  test("grants a crashed instance's row lock to the waiting transaction", async () => {
    const { logged } = await runAndCollectLogs(createSpec(crashingHolderLab))
    expect(logged).toEqual(['shop#1 2 1', 'shop#2 2 501'])
  })
})
