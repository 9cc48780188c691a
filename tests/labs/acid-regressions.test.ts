/** Tests behavior of the `acid-transactions` reference code that no scenario of the lab reaches. */

import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

const { files } = readLabFiles(path.join(repositoryRoot, 'patterns'), 'acid-transactions')

const defineLab = (service: string) => `import { constant, lab, scenario } from 'orrery'

export default lab({
  services: {
    tickets: { database: 'main' },
    pricing: {},
    bank: { database: 'main' },
  },
  env: { PORT: '3000', DATABASE_URL: 'postgres://localhost', PRICING_URL: 'http://pricing:3000' },
  knobs: { checkMs: { about: 'Duration of a quote', unit: 'ms', min: 0, max: 50, default: 10 } },
  scenarios: {
    test: scenario({
      title: 'Test',
      about: 'One service runs the steps of the test.',
      endMs: 10_000,
      load: [constant({ to: '${service}', method: 'test', rate: 1, count: 1, startMs: 100 })],
    }),
  },
})
`

/**
 * Returns code that is appended to a service, because only the owner of a table can access it.
 * In `steps`, `record` stores the result of a promise, or its error code and message.
 */
const createTestHandler = (steps: string) => `import { handle, sleep } from 'orrery'

await db.migrate('create table outcomes (id serial primary key, outcome text)')

async function record(promise) {
  const outcome = await promise.catch((error) => (error.code ?? '') + ' ' + error.message)
  await db.query('insert into outcomes (outcome) values ($1)', [String(outcome)])
}
async function post(url, payload) {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(payload) })
  const { status, error } = await response.json()
  return status ?? error
}
const createTransfer = (amount) => ({ id: 'a', from: 'ann', to: 'bob', amount })
const transfer = (amount) => post('http://bank:3000/transfers', createTransfer(amount))
const buy = (show) => post('http://tickets:3000/tickets', { id: 'a', show })
const lockAccount = (tx) => tx.query("update accounts set balance = 0 where id = 'ann'")

handle('test', async () => {
  ${steps}
})
`

async function runSteps(service: string, steps: string) {
  const file = `services/${service}.ts`
  const services = Object.entries(files).filter(
    ([name]) => name.startsWith('services/') && name !== 'services/rota.ts',
  )
  const lab = {
    id: 'acid-transactions',
    files: {
      ...Object.fromEntries(services),
      [file]: files[file] + createTestHandler(steps),
      'lab.ts': defineLab(service),
      'checks.ts': 'export default []\n',
      'exercises.ts': 'export default []\n',
    },
  }
  const spec = { lab, variant: 'pattern', scenario: 'test', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  expect([result.error, result.uncaught]).toEqual([null, []])
  const tables = result.tables[service] as Record<string, Record<string, unknown>[]>
  const readColumn = (table: string, column: string) =>
    Object.fromEntries((tables[table] ?? []).map((row) => [row.id, row[column]]))
  return {
    outcomes: Object.values(readColumn('outcomes', 'outcome')),
    balances: readColumn('accounts', 'balance'),
    seats: readColumn('shows', 'seats'),
  }
}

describe('acid-transactions', { timeout: 120_000 }, () => {
  test('confirms a repeated transfer and rejects another transfer with its ID', async () => {
    const { outcomes, balances } = await runSteps(
      'bank',
      'for (const amount of [10, 10, 20, 500]) await record(transfer(amount))',
    )
    const rejected = expect.stringContaining('belongs to a different transfer')
    expect(outcomes).toEqual(['completed', 'completed', rejected, rejected])
    expect(balances).toEqual({ ann: 90, bob: 110, eve: 100 })
  })

  test('confirms a repeated purchase and rejects its ID for another show', async () => {
    const { outcomes, seats } = await runSteps(
      'tickets',
      `
      await db.query("insert into shows values ('ballet', 5)")
      for (const show of ['opera', 'opera', 'ballet']) await record(buy(show))`,
    )
    expect(outcomes).toEqual(['sold', 'sold', expect.stringContaining('for another show')])
    expect(seats).toEqual({ opera: 4, ballet: 5 })
  })

  test('releases the locks of a stalled transaction', async () => {
    const { outcomes, balances } = await runSteps(
      'bank',
      `
      // pg reports the end of an idle session as an event of its client.
      const stall = (tx) => new Promise((_, reject) => tx.once('error', (error) => setTimeout(reject, 3_000, error)))
      const stalled = record(transaction((tx) => lockAccount(tx).then(() => stall(tx))))
      await sleep(100)
      await record(transfer(10))
      await stalled`,
    )
    expect(outcomes).toEqual(['completed', expect.stringContaining('25P03')])
    expect(balances).toEqual({ ann: 90, bob: 110, eve: 100 })
  })

  test('stops waiting for a lock that another program holds', async () => {
    const { outcomes, balances } = await runSteps(
      'bank',
      `
      const other = db.transaction((tx) => lockAccount(tx).then(() => sleep(5_000)))
      await sleep(100)
      await record(applyTransfer(createTransfer(10)))
      await other`,
    )
    expect(outcomes).toEqual([expect.stringContaining('lock timeout')])
    expect(balances).toEqual({ ann: 0, bob: 100, eve: 100 })
  })
})
