/** Benchmarks of single runs: simulation speed, and SQL in the simulation. */
import type { LabFiles } from '../app/protocol/run-types.ts'
import { isRunProblem } from '../workers/simulation/compile-lab.ts'
import { createTraceHash, type SimulationRunner } from '../workers/simulation/simulation-runner.ts'
import { compareWithBaseline, timeBaselineJob } from './baselines.ts'
import {
  type BenchmarkResult,
  createBenchmarkRunner,
  createBenchmarkSpec,
  measureCpuMs,
  measureInterleaved,
  measureRunCpuMs,
} from './measure.ts'
import { readFixtureLab } from './read-fixture.ts'
import { recordSqlReplayBaseline } from './sql-replay-baseline.ts'

const maxTraceRows = 1_000_000

async function measureSpeedup(host: SimulationRunner): Promise<BenchmarkResult> {
  const lab = readFixtureLab('load-balancer')
  const virtualMs = 20_000
  const run = () =>
    measureRunCpuMs(host, lab, 'server-dies', { rows: maxTraceRows, hash: createTraceHash() })
  const ms = await measureInterleaved({ run, reference: timeBaselineJob })
  return compareWithBaseline(
    'balancer',
    {
      amount: ms.median('run'),
      text: `${Math.round(virtualMs / ms.median('run'))} times real time`,
    },
    {
      amount: ms.median('reference'),
      text: `${ms.median('reference').toFixed(0)} ms for the simjs job`,
    },
  )
}

/** The approximate memory that one database uses. */
const databaseBytes = 24 << 20
const sqlRequests = 1_500
const sqlLab: LabFiles = {
  id: 'statements',
  files: {
    'lab.ts': `import { constant, lab, scenario } from 'orrery'
export default lab({
  services: { shop: { database: true } },
  scenarios: { steady: scenario({ title: 'Steady', about: 'Two statements each.', endMs: 20_000, load: [
    constant({ to: 'shop', method: 'buy', rate: 200, count: ${sqlRequests} }) ] }) },
})
`,
    'checks.ts': 'export default []\n',
    'services/shop.ts': `import { db, handle } from 'orrery'
await db.migrate('create table orders (id int primary key, item text not null)')
handle('buy', async ({ n }: { n: number }) => {
  await db.query('insert into orders values ($1, $2)', [n, 'lamp'])
  await db.query('select item from orders where id = $1', [n])
})
`,
  },
}

async function measureSql(host: SimulationRunner): Promise<BenchmarkResult[]> {
  const prepared = await host.prepare(createBenchmarkSpec(sqlLab, 'steady'))
  if (isRunProblem(prepared)) throw new Error(prepared.message)
  const straight = await recordSqlReplayBaseline(host, prepared, () =>
    measureRunCpuMs(host, sqlLab, 'steady', { rows: 0, hash: null }),
  )
  const rate = await measureInterleaved({
    simulated: () =>
      measureRunCpuMs(host, sqlLab, 'steady', { rows: maxTraceRows, hash: createTraceHash() }),
    straight,
  })
  const ratio = rate.ratio('straight', 'simulated')
  const statements = 2 * sqlRequests
  const perMs = (name: 'simulated' | 'straight') =>
    `${(statements / rate.median(name)).toFixed(1)} k/s`
  const source = Buffer.alloc(databaseBytes, 1)
  const target = Buffer.alloc(databaseBytes, 2)
  const restoring = await measureInterleaved({
    restore: async () => {
      await measureRunCpuMs(host, sqlLab, 'steady', { rows: 0, hash: null })
      return measureCpuMs(() => host.pool.restore(prepared.databases, 1))
    },
    copy: () => measureCpuMs(async () => void source.copy(target)),
  })
  const getTiming = (name: 'restore' | 'copy', suffix = '') => {
    const amount = restoring.median(name)
    return { amount, text: `${amount.toFixed(2)} ms${suffix}` }
  }
  return [
    {
      id: 'sql',
      value: perMs('simulated'),
      baseline: `${perMs('straight')} for the statements alone`,
      ratio,
    },
    compareWithBaseline('restore', getTiming('restore'), getTiming('copy', ' to copy 24 MB')),
  ]
}

export async function benchmarkLabs(): Promise<BenchmarkResult[]> {
  const host = await createBenchmarkRunner()
  return [await measureSpeedup(host), ...(await measureSql(host))]
}
