/** Verifies that runs with `pg` are deterministic, and that sweeps find faults in its users. */

import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import {
  closeTestRunner,
  createTestRunner,
  observeRun,
  observeSweep,
} from '../fixtures/sweep-parity.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { runProgram } from './run-program.ts'
import { createSqlProbeSpec, sqlLibraryProbeNames } from './sql-probe-specs.ts'

test('a sweep, single runs, and another process agree', { timeout: 120_000 }, async () => {
  const spec = createSqlProbeSpec({}, sqlLibraryProbeNames)
  const runner = createTestRunner()
  try {
    const { runs } = await observeSweep(runner, spec, 2)
    expect(runs.map(({ error, uncaught }) => [error, uncaught])).toEqual([
      [null, []],
      [null, []],
    ])
    // The second run of a sweep is the one that state left by an earlier run could change.
    const single = await observeRun(runner, { ...spec, seed: 2 })
    expect(single.run).toEqual(runs[1])
    const { result, texts } = await runProgram(supervisor, { ...spec, seed: 2 })
    expect(Object.keys(JSON.parse(texts.join('')))).toEqual(sqlLibraryProbeNames)
    expect(result.fingerprint).toBe(single.result.fingerprint)
  } finally {
    closeTestRunner(runner)
  }
})

const createBank = (imports: string, orm: string, pay: string): string => `${imports}
import { db, handle } from 'orrery'
import { Pool } from 'pg'
await db.migrate('create table payments (n int primary key)')
const pool = new Pool({ max: 1, connectionTimeoutMillis: 100 })
pool.on('error', () => {})
pool.on('connect', (client) => client.on('error', () => {}))
const orm = ${orm}
handle('pay', async ({ n }) => void (await ${pay}))`

const bankFiles = {
  'lab.ts': `import { crash, lab, poisson, scenario } from 'orrery'
export default lab({
  services: { bank: { database: true, restartAfterMs: 10 } },
  database: { linkMs: 1 },
  scenarios: {
    failover: scenario({
      title: 'Database restart',
      about: 'The database is down for 50 ms.',
      endMs: 800,
      load: [poisson({ to: 'bank', method: 'pay', rate: 60, untilMs: 600 })],
      faults: [crash('database/bank').at(200, { restartAfterMs: 50 })],
    }),
  },
})`,
  'checks.ts': `import { always } from 'orrery'
export default [
  always('Payments succeed after the restart', (run) => {
    const failed = run.requests().find(({ sentMs, outcome }) => sentMs > 400 && outcome !== 'ok')
    return failed && { event: failed.event, because: failed.error }
  }),
  always('Confirmed payments are stored', (run) => {
    const stored = run.table('bank', 'payments').map(({ n }) => n)
    const lost = run.requests().find((it) => it.outcome === 'ok' && !stored.includes(it.payload.n))
    return lost && { event: lost.event, because: 'A payment is missing.' }
  }),
]`,
  'services/bank.ts': createBank(
    "import { sql } from 'drizzle-orm'\nimport { drizzle } from 'drizzle-orm/node-postgres'",
    'drizzle(pool)',
    `orm.transaction((tx) => tx.execute(sql\`insert into payments values (\${n})\`))`,
  ),
  'kysely/bank.ts': createBank(
    "import { Kysely, PostgresDialect } from 'kysely'",
    'new Kysely({ dialect: new PostgresDialect({ pool }) })',
    "orm.transaction().execute((tx) => tx.insertInto('payments').values({ n }).execute())",
  ),
}
const createBankSpec = (variant: string): RunSpec => ({
  lab: { id: 'bank', files: bankFiles },
  variant,
  scenario: 'failover',
  seed: 1,
  knobs: {},
})

test('a sweep finds that Drizzle leaks a client if BEGIN fails, and Kysely does not', async () => {
  const sweep = async (variant: string) =>
    (await supervisor.sweep({ base: createBankSpec(variant), mode: 'seeds', seeds: 12 }).done)
      .result
  const drizzle = await sweep('pattern')
  expect(Object.keys(drizzle.byCheck)).toEqual(['Payments succeed after the restart'])
  expect(drizzle.violations).toBeLessThan(6)
  expect(drizzle.first?.because).toContain('timeout exceeded when trying to connect')
  expect(await sweep('kysely')).toMatchObject({ schedules: 12, violations: 0, unfinished: null })
}, 60_000)

test('no combination of faults loses a confirmed payment or stops the engine', async () => {
  const spec = { base: createBankSpec('kysely'), mode: 'mix', seeds: 1, max: 40 } as const
  const { result } = await supervisor.sweep(spec).done
  expect(result).toMatchObject({ schedules: 40, error: null, unfinished: null })
  expect(result.byCheck['Confirmed payments are stored'] ?? 0).toBe(0)
}, 60_000)

// Orrery searches only the learner's code for these features when it prepares a database.
test.each([
  ['drizzle-orm', []],
  ['kysely', []],
  // pg-boss looks for old transactions and lock holders only on the primary, never on a replica.
  ['pg-boss', ['xmax', 'xmin']],
])('%s needs no special database', (name, harmless) => {
  const bundle = readFileSync(path.join(repositoryRoot, 'out/libraries', `${name}.json`), 'utf8')
  const features =
    /create\s+extension|\b(?:currval|lastval|xmin|xmax|cmin|cmax)\b|\btxid_|\bpg_(?:current_(?:xact|snapshot)|xact)/gi
  expect([...new Set(bundle.match(features))].sort()).toEqual(harmless)
})
