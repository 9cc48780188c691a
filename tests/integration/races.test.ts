/** Tests that sweeps, verification, and grading find the races that the timing of a run hides. */

import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { sweepAndShrink } from '../../app/judge/sweep-and-shrink.ts'
import type { SweepSpec } from '../../app/model/protocol/sweep-types.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { getExerciseStatus } from '../../workers/cli/grade/grade-status.ts'
import { createRealSupervisor } from '../support/build.ts'
import { runCommandIn } from '../support/run-command.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'

const createWallet = (lock: string) => `import { db, handle, sleep } from 'orrery'
await db.migrate('create table wallets (balance int); insert into wallets values (0)')
handle('deposit', () => db.transaction(async (tx) => {
  const { rows } = await tx.query('select balance from wallets${lock}')
  await sleep(50)
  await tx.query('update wallets set balance = $1', [rows[0].balance + 1])
}))
handle('refund', async () => { await db.query('update wallets set balance = balance + 1') })`
const [racy, locked] = [createWallet(''), createWallet(' for update')]

const files = {
  'lab.ts': `import { burst, lab, scenario } from 'orrery'
    const send = (method, startMs) => burst({ to: 'wallet', method, size: 1, startMs })
    const after = (method, atMs) =>
      scenario({ title: 'T', about: 'A.', endMs: 4000, load: [send('deposit', 100), send(method, atMs)] })
    export default lab({
      services: { wallet: { database: true } },
      database: { pageMs: 0.1 },
      scenarios: {
        together: after('deposit', 110),
        refund: after('refund', 110),
        close: after('deposit', 300),
        apart: after('refund', 2000),
      },
    })`,
  'checks.ts': `import { always } from 'orrery'
    const findLoss = (run) => {
      const confirmed = run.requests().filter(({ outcome }) => outcome === 'ok').length
      return run.table('wallet', 'wallets')[0].balance < confirmed ? { because: 'Lost.' } : undefined
    }
    export default [
      always('no deposit is lost', findLoss),
      always('a performance check', findLoss, { role: 'performance' }),
      always('requests are fast', (run) =>
        run.requests().some(({ latencyMs }) => latencyMs > 300) ? { because: 'Slow.' } : undefined),
    ]`,
  'exercises.ts': `import { always, exercise } from 'orrery'
    const create = (id, more) => exercise({
      id, title: 'T', task: 'T.', scenario: 'close', editable: ['wallet.ts'],
      check: always('own', () => undefined),
      solution: [{ file: 'wallet.ts', find: "from wallets'", put: "from wallets for update'" }],
      skip: { crash: 'No.', duplicate: 'No.', scenarios: { together: 'No.', refund: 'No.', apart: 'No.' } },
      ...more,
    })
    export default [create('lock'), create('first', { level: 'warm-up' })]`,
  'services/wallet.ts': racy,
}
const lab = { id: 'wallet', files }

let supervisor: Supervisor
const cwd = createSuiteFolder('orrery-races-')
beforeAll(() => {
  supervisor = createRealSupervisor(0, 1)
  mkdirSync(path.join(cwd, 'wallet/services'), { recursive: true })
  for (const [name, text] of Object.entries(files))
    writeFileSync(path.join(cwd, 'wallet', name), text)
})
afterAll(() => {
  supervisor.close()
})

const orrery = (command: string) => runCommandIn(cwd, ...command.split(' '))
const createSpec = (scenario: string, code = racy) => {
  return { lab, variant: 'pattern', scenario, seed: 1, knobs: {}, code: { 'wallet.ts': code } }
}
async function sweep(scenario: string, code = racy, more: Partial<SweepSpec> = {}) {
  const spec = { base: createSpec(scenario, code), mode: 'seeds', seeds: 1, ...more } as const
  return (await sweepAndShrink(supervisor, spec, 1).done).result
}
const grade = async (exercise: string, code: string) =>
  (await supervisor.grade({ lab, exercise, seeds: 1, code: { 'wallet.ts': code } }).done).verdict
const overlap = { kind: 'overlap', target: 'database/wallet' } as const

test('a sweep reports an uncaught error once, with its number of runs', async () => {
  const code = `${locked}\nsetTimeout(() => { throw new Error('Oops') }, 3000)`
  const { warnings } = await sweep('refund', code, { seeds: 2 })
  expect(warnings?.map(({ line, runs, message }) => [line, runs, message])).toEqual([
    [9, 2, expect.stringContaining('Oops')],
  ])
})

test('there are no race tests if no transactions could overlap, or in a warm-up', async () => {
  const [result, verdict] = [await sweep('apart'), await grade('first', racy)]
  expect([result.schedules, result.races!.runs]).toEqual([1, 0])
  expect([verdict.solved, verdict.races]).toEqual([true, undefined])
})

test('a sweep can be limited to a database', async () => {
  const limit = (name: string) => ({ mode: 'crash-points', max: 2, services: [name] }) as const
  const { coverage } = await sweep('apart', locked, limit('database/wallet'))
  const tried = coverage!.targets.filter(({ runs }) => runs > 0).map(({ target }) => target)
  expect(tried).toEqual(['database/wallet'])
  expect((await sweep('apart', locked, limit('database/bank'))).error?.message).toBe(
    'Unknown database "database/bank". This run uses: database/wallet.',
  )
})

test('a misplaced option and an invalid overlap fault are explained', async () => {
  const misplaced = files['lab.ts'].replace('database: true', 'database: { sessions: 4 }')
  const specs = [
    { ...createSpec('apart'), lab: { ...lab, files: { ...files, 'lab.ts': misplaced } } },
    { ...createSpec('apart'), faults: [{ ...overlap, target: 'wallet' }] },
    { ...createSpec('apart'), faults: [{ ...overlap, holds: [{ table: 't', nth: 0, forMs: 1 }] }] },
  ]
  const messages: unknown[] = []
  for (const spec of specs) messages.push((await supervisor.run(spec).done).result.error?.message)
  expect(messages).toEqual([
    expect.stringContaining('is {"sessions":4}. The option sessions belongs at the top level'),
    expect.stringContaining("targets 'wallet'. Databases in this lab: database/wallet."),
    expect.stringContaining('An overlap fault has the invalid options'),
  ])
})

describe('race tests', () => {
  test.each(['together', 'refund'])('an ordinary run loses the update in %s', async (scenario) => {
    const { byCheck, shrunk } = await sweep(scenario)
    expect(Object.keys(byCheck)).toContain('no deposit is lost')
    expect(shrunk[0]!.faults).toEqual([])
  })

  test('a held commit exposes the lost update, and a single run repeats it', async () => {
    const faults = [{ ...overlap, holds: [{ table: 'wallets', nth: 1, forMs: 167 }] }]
    const { byCheck, shrunk } = await sweep('close')
    expect(Object.keys(byCheck)).toEqual(['no deposit is lost'])
    expect(shrunk[0]!.faults).toEqual(faults)
    const { result } = await supervisor.run({ ...createSpec('close'), faults, history: true }).done
    expect([result.fingerprint, result.checks[0]!.held]).toEqual([shrunk[0]!.fingerprint, false])
  })

  test('a delayed commit does not fail a correct design that has a latency limit', async () => {
    const { violations, races } = await sweep('together', locked)
    expect([violations, races]).toMatchObject([0, { runs: 2, untested: null }])
  })

  test('grading rejects a racy answer and accepts one that locks the row', async () => {
    const { failed } = await grade('lock', racy)
    expect(failed).toMatchObject({ check: 'no deposit is lost', faults: [overlap] })
    expect(await grade('lock', locked)).toMatchObject({ solved: true, races: { runs: 2 } })
  })

  test('verify finds the race, and a saved failure replays', { tags: 'slow' }, async () => {
    const verified = await orrery('verify ./wallet --only faults --scenario close --sample 1')
    expect(verified.code).toBe(3)
    expect(verified.out).toMatch(/overlapping transactions: .*--fault overlap:/s)
    const swept = await orrery(
      'sweep ./wallet --scenario close --seeds 1 --fail-on-violation -o race.orrery',
    )
    expect(swept.code).toBe(3)
    expect((await orrery('replay race.orrery --lab ./wallet')).out).toContain('identical')
  })
})

test('race tests that do not finish give no verdict', { tags: 'slow' }, async () => {
  // Only a held commit makes the transaction take this long. Busy-waiting then aborts the run.
  const aborting = `${locked.replace("'deposit', () => db", "'deposit', () => measure(db").replace('}))', '})))')}
async function measure(transaction) {
  const startMs = Date.now()
  await transaction
  if (Date.now() - startMs < 200) return
  for (let i = 0; i < 6; i++)
    setTimeout(() => { try { for (const now = Date.now(); Date.now() === now; ); } catch {} }, i)
}`
  const notice = /race tests did not finish/
  const inconclusive = { code: 4, error: expect.stringMatching(notice) }
  const verdict = await grade('lock', aborting)
  expect(verdict).toMatchObject({ solved: false, failed: null })
  expect(getExerciseStatus(verdict)).toEqual({
    status: 'ungraded',
    reason: expect.stringMatching(notice),
  })
  mkdirSync(path.join(cwd, 'aborting'))
  writeFileSync(path.join(cwd, 'aborting/wallet.ts'), aborting)
  const options = '--code aborting --fail-on-violation'
  const graded = await orrery(`exercise ./wallet lock ${options}`)
  expect(graded).toMatchObject({ ...inconclusive, out: expect.stringContaining('no verdict') })
  const swept = await orrery(`sweep ./wallet --scenario close --seeds 1 ${options}`)
  expect(swept).toMatchObject(inconclusive)
})

test('--require-race-tests is an error that says what to do', async () => {
  expect(await orrery('sweep ./wallet --require-race-tests')).toMatchObject({
    code: 2,
    error: expect.stringContaining('Remove the option.'),
  })
})
