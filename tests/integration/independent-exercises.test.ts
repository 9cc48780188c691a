/** Tests exercises that declare `editable`: their files, default trials, and commands. */

import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { chargeLater, chargeOrder, createPaymentLab, createShop } from '../fixtures/payment-lab.ts'
import { runCommandIn } from '../support/run-command.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'

const lab = createPaymentLab()
const exercise = 'charge'

async function grade(code: Record<string, string>, fields = '') {
  return (await supervisor.grade({ lab: createPaymentLab(fields), exercise, code }).done).verdict
}
const gradeShop = (body: string, fields = '') => grade({ 'shop.ts': createShop(body) }, fields)

test('grades the starting code, although the variant already contains the solution', async () => {
  expect((await grade({})).failed).toMatchObject({ because: 'A confirmed order was not charged.' })
})

test('accepts the solution on every default trial, without performance checks under faults', async () => {
  const { solved, runs, waived } = await gradeShop(chargeOrder)
  // Five seeds of the scenario, and three seeds each of another scenario, two links, and a crash.
  expect({ solved, runs, waived }).toEqual({ solved: true, runs: 17, waived: undefined })
})

test('accepts a design that has more requests in flight at a crash', async () => {
  const code = {
    'shop.ts': createShop(
      `await sleep(delayMs)\n${chargeOrder}`,
      "import { delayMs } from './lib/batch.ts'",
    ),
    'lib/batch.ts': 'export const delayMs = 400',
    'bank.ts': lab.files['services/bank.ts']!.replaceAll('\n', '\r\n'),
  }
  expect(await grade(code)).toMatchObject({ solved: true, error: null })
})

test('names the check that an unhandled error makes fail', async () => {
  const { failed } = await gradeShop(`void Promise.reject(new Error('Lost'));\n${chargeOrder}`)
  expect(failed).toMatchObject({ check: 'the shop is always available' })
})

test.each([
  ['an unhandled rejection', "void Promise.reject(new Error('Lost receipt'))"],
  ['an exception in a timer', "throw new Error('Lost receipt')"],
])('rejects an answer that has %s after the last order', async (_, statement) => {
  const shop = createShop(chargeOrder, `setTimeout(() => { ${statement} }, 1_900)`)
  expect((await grade({ 'shop.ts': shop })).failed).toMatchObject({
    check: 'No service has an unhandled error',
    because: 'Error: Lost receipt (this unhandled error crashed the instance)',
  })
})

test.each([
  ['bank.ts', /^bank\.ts: This file is read-only .* You can edit shop\.ts and add new modules\.$/],
  ['lib/rules/index.ts', /is read-only/],
  ['lib/notes.ts', /is read-only/],
  ['lib/rules.ts', /would replace the read-only module lib\/rules\/index\.ts/],
  ['bank@v2.ts', /cannot add a service file/],
  ['bank,shop.ts', /^bank\.ts: This file is read-only/],
])('rejects an answer that supplies %s', async (file, message) => {
  const { solved, runs, error } = await grade({ [file]: 'export const isValid = () => true' })
  expect([solved, runs, error?.message]).toEqual([false, 0, expect.stringMatching(message)])
})

test.each([
  ["editable: ['shp.ts']", /lists shp\.ts as editable, but its starting code has no such file/],
  ["start: [{ file: 'shop.ts', find: 'nowhere', put: '' }]", /The starting code .* is invalid/],
  [
    "solution: [{ file: 'bank.ts', find: 'new Set()', put: '[]' }]",
    /changes bank\.ts, which is not/,
  ],
  ['trails: []', /has the unknown key 'trails'\. Did you mean 'trials'\?/],
  ['difficulty: 2', /has the unknown key 'difficulty'\. Valid keys: id, title/],
  ["editable: undefined, editible: ['shop.ts']", /Did you mean 'editable'\?/],
  ['editable: []', /must list at least one file/],
  ['skip: { crash: true }', /skips 'crash' without a reason/],
  ["skip: { scenarios: { large: ' ' } }", /skips 'large' without a reason/],
  ["skip: { scenarios: { huge: 'It is slow.' } }", /skips the unknown scenario 'huge'/],
  ["faultScenario: 'huge'", /has the unknown faultScenario 'huge'/],
  ["skip: { crashes: 'It is slow.' }", /skips the unknown trial 'crashes'/],
])('reports the invalid exercise %s', async (fields, message) => {
  expect((await grade({}, fields)).error?.message).toMatch(message)
})

test('injects the default faults into faultScenario', async () => {
  const { failed } = await gradeShop(chargeLater, "faultScenario: 'large'")
  expect(failed).toMatchObject({ scenario: 'large', faults: [{ kind: 'crash' }] })
})

test('an exercise without editable cannot have additional keys', async () => {
  const fields = 'editable: undefined, start: undefined, difficulty: 2'
  expect((await grade({}, fields)).error?.message).toContain("unknown key 'difficulty'")
})

test.each([
  {
    mistake: 'handles only the orders of one scenario',
    body: `if (order.amount <= 100) ${chargeOrder}`,
    failed: { scenario: 'large', faults: [] },
    skip: "scenarios: { large: 'The task covers only small orders.' }",
  },
  {
    mistake: 'draws a new key for each request',
    body: "await call('bank', 'charge', { ...order, key: Math.random() })",
    failed: { faults: [{ kind: 'duplicate', from: 'clients', to: 'shop' }] },
    skip: "duplicate: 'Clients never retry.'",
  },
  {
    mistake: 'confirms an order before charging it',
    body: chargeLater,
    failed: { faults: [{ kind: 'crash', target: 'shop', restartAfterMs: 100 }] },
    skip: "crash: 'The next exercise covers crashes.'",
  },
])(
  'rejects an answer that $mistake, unless the trial is skipped',
  async ({ body, failed, skip }) => {
    const verdict = await gradeShop(body)
    expect(verdict.failed).toMatchObject(failed)
    const { check, because, event, problem: _, checkId: _id, ...settings } = verdict.failed!
    const code = { 'shop.ts': createShop(body) }
    const again = await supervisor.run({ lab, variant: 'pattern', code, exercise, ...settings })
      .done
    const repeated = again.result.checks.find(({ name }) => name === check)
    expect(repeated?.witness).toEqual({ event, because })
    expect((await gradeShop(body, `skip: { ${skip} }`)).solved).toBe(true)
  },
)

test('does not ask an answer to survive a fault that the reference does not survive', async () => {
  const edit = { file: 'shop.ts', find: '// Charge here.', put: chargeLater }
  const { solved, waived } = await gradeShop(chargeLater, `solution: [${JSON.stringify(edit)}]`)
  expect(solved).toBe(true)
  expect(waived?.map(({ faults }) => faults[0]!.kind)).toEqual(['crash', 'crash', 'crash'])
})

test('excuses a crash that the reference survives only because of its timing', async () => {
  // The reference loses an order only if it crashes during 1 ms after each request.
  const put = `sleep(1).then(async () => { ${chargeOrder} })`
  const edit = { file: 'shop.ts', find: '// Charge here.', put }
  const { solved, waived } = await gradeShop(chargeLater, `solution: [${JSON.stringify(edit)}]`)
  expect([solved, waived?.length]).toEqual([true, 3])
})

test('rejects an answer that refuses requests, and gives both numbers', async () => {
  const body = "throw new Error('busy')"
  const { failed } = await gradeShop(body)
  expect(failed?.because).toMatch(
    /^With your code, (\d+) of \1 requests failed\. With the reference solution, 0 of \1 failed/,
  )
  const skip = "skip: { failedRequests: 'The check counts them.' }"
  expect((await gradeShop(body, skip)).solved).toBe(true)
})

test('draws the IDs and times of loads and faults from the seed', async () => {
  const files = {
    ...lab.files,
    'lab.ts': lab.files['lab.ts']!.replace('{ lab,', '{ crash, lab,').replace(
      'load: orders(100)',
      "$&, faults: (knobs, chance) => [crash('shop').at(chance.integer(500, 1_500))]",
    ),
    'checks.ts': `import { sometimes } from 'orrery'
export default [sometimes('drawn', (run) => ({
  because: run.requests()[0].payload.id + ' ' + run.events('crash')[0]?.atMs,
}))]`,
  }
  const draw = async (seed: number, withoutScenarioFaults = false) => {
    const settings = { variant: 'pattern', scenario: 'small', seed, knobs: {} }
    const spec = { lab: { ...lab, files }, ...settings, withoutScenarioFaults }
    return (await supervisor.run(spec).done).result.checks[0]!.witness!.because.split(' ')
  }
  const [id, atMs] = await draw(1)
  expect(id).toMatch(/^order-[0-9a-f]{16}$/)
  expect(await draw(1)).toEqual([id, atMs])
  expect(await draw(1, true)).toEqual([id, 'undefined'])
  const other = await draw(2)
  expect([other[0] === id, other[1] === atMs]).toEqual([false, false])
  const described = await supervisor.describe({ ...lab, files })
  expect(described.lab!.scenarios[0]!.faults).toMatchObject([{ when: { atMs: Number(atMs) } }])
})

test('writes, runs, and grades the starting code on the command line', async () => {
  const root = createTestFolder('orrery-exercise-')
  writeFiles(path.join(root, 'payment'), createPaymentLab("alias: 'pay'").files)
  const cli = (...args: string[]) => runCommandIn(root, 'exercise', './payment', exercise, ...args)
  const shop = path.join(root, 'answer', 'shop.ts')
  expect((await cli('--start', 'answer')).out).toContain(
    'You can edit shop.ts and add new modules.',
  )
  expect(readFileSync(shop, 'utf8')).toContain('// Charge here.')
  expect((await cli('--solution')).out).toMatch(/- +\/\/ Charge here\.\n\+ +await call/)
  const run = await runCommandIn(root, 'run', './payment', '--exercise', 'pay')
  expect(run.out).toContain('A confirmed order was not charged.')
  expect((await cli('--code', 'answer', '--no-fail-on-violation')).code).toBe(0)
  expect(await cli('--code', 'answer')).toMatchObject({
    code: 3,
    out: expect.stringMatching(
      /✗ Each confirmed .*\((held so far|not tested)\).*injected.*observed/s,
    ),
  })

  writeFileSync(shop, createShop(chargeOrder))
  const again = await cli('--start', 'answer')
  expect(again).toMatchObject({ code: 2, error: expect.stringContaining('Nothing was written.') })
  expect(await cli('--code', 'answer')).toMatchObject({
    code: 0,
    out: expect.stringContaining('✓ solved'),
  })
  writeFileSync(path.join(root, 'answer', 'bank.ts'), '')
  const changed = await cli('--code', 'answer')
  expect(changed).toMatchObject({ code: 1, error: expect.stringContaining('is read-only') })
})
