/** A check that asks in vain for data that the unedited run had gives no verdict. */

import { expect, test, vi } from 'vitest'
import { type LabFileMap, resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import {
  isCheckViolated,
  type LabFiles,
  type RunResult,
} from '../../app/model/protocol/run-types.ts'
import { runParallelSweep } from '../../app/simulation/supervisor/parallel-sweep.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

vi.setConfig({ testTimeout: 120_000 })

type Edit = [from: string | RegExp, to: string]

const shop: LabFiles = {
  id: 'shop',
  files: {
    'lab.ts': `import { burst, lab } from 'orrery'
const load = () => [burst({ to: 'shop', method: 'buy', size: 2 })]
export default lab({
  services: { shop: { database: true }, bank: {} },
  scenarios: { plain: { title: 'Plain', endMs: 500, load } },
})`,
    'services/shop.ts': `import { call, db, handle, metric, publish, state } from 'orrery'
await db.migrate('create table sales (id integer, details jsonb)')
let count = 0
handle('buy', async () => {
  const id = ++count
  await call('bank', 'charge', { cents: 5, token: id })
  await db.query('insert into sales values ($1, $2)', [id, { color: 'red' }])
  await publish('sold', { id, isGift: id === 1 || undefined })
  state.latest = { id }
  metric.count('sales')
  return { receipt: id, items: [id] }
})`,
    'services/bank.ts': `import { handle } from 'orrery'
handle('charge', () => [1])`,
    'checks.ts': `import { always, compare } from 'orrery'
const holds = (id, test, options) =>
  always(id.replace('-', ' '), (run) => (test(run) ? undefined : { because: id }), { id, ...options })
const listCharges = (run) => run.calls('bank', 'charge')
export default [
  holds('message', (run) => run.published('sold').some(({ payload }) => payload.id === 2)),
  holds('optional', (run) => run.published('sold').filter(({ payload }) => payload.isGift).length < 2),
  holds('call', (run) => !listCharges(run).some(({ payload }) => payload.cents < 0)),
  holds('copy', (run) => !listCharges(run).some(({ payload }) => ({ ...payload }).cents < 0)),
  holds('has-token', (run) => listCharges(run).every(({ payload }) => payload.token > 0)),
  holds('array', (run) => listCharges(run).every(({ result }) => Array.isArray(result))),
  holds('response', (run) => run.requests().every(({ result }) => result?.receipt > 0)),
  holds('skipped', (run) => run.requests().every(({ result }) => !result || !result.isWrong)),
  holds('row', (run) => run.table('shop', 'sales').every(({ details }) => details.color === 'red')),
  holds('state', (run) => run.state('shop').latest.id > 0),
  holds('metric', (run) => run.metric('shop.sales').count === 2),
  holds('when', () => true, { when: (run) => listCharges(run).some(({ payload }) => payload.cents) }),
  holds('two-rows', (run) => {
    const refunds = run.published('sold').filter(({ payload }) => payload.id < 0)
    return run.table('shop', 'sales').length === 2 - refunds.length
  }),
  compare('all orders are published', {
    runs: { first: {}, second: {} },
    measure: (run) => run.published('sold').filter(({ payload }) => payload.id).length,
    holds: ({ first, second }) => first + second === 4,
  }),
]`,
    'exercises.ts': `import { always, exercise } from 'orrery'
const hasPrice = (run) => run.published('sold').every(({ payload }) => payload.price === 5)
export default [
  exercise({
    id: 'price',
    title: 'Publish the price',
    task: 'Add \`price\` to each message.',
    scenario: 'plain',
    editable: ['shop.ts'],
    check: always('messages are complete', (run) => (hasPrice(run) ? undefined : { because: 'no price' })),
    solution: [{ file: 'shop.ts', find: '{ id, isGift', put: '{ id, price: 5, isGift' }],
  }),
]`,
  },
}

function edit(lab: LabFiles, edits: Edit[]): LabFileMap {
  const code = { ...resolveVariantFiles(lab.files, 'pattern') }
  for (const [from, to] of edits) {
    const before = JSON.stringify(code)
    for (const file in code) code[file] = code[file]!.replace(from, to)
    expect(JSON.stringify(code), String(from)).not.toBe(before)
  }
  return code
}
const createSpec = (edits: Edit[], lab = shop, scenario = 'plain') => {
  return { lab, variant: 'pattern', scenario, seed: 1, knobs: {}, code: edit(lab, edits) }
}
async function run(...spec: Parameters<typeof createSpec>): Promise<RunResult> {
  const { result } = await supervisor.run(createSpec(...spec)).done
  expect(result.error).toBeNull()
  return result
}
const summarize = ({ checks }: RunResult) => ({
  failed: checks.filter(isCheckViolated).map(({ id }) => id),
  withheld: checks
    .filter(({ judged }) => !judged)
    .map(({ id, lostPath }) => `${id} ${lostPath?.path}`),
})

const envelope: Edit = [/'sold', (\{.*\})\)/, "'sold', { data: $1 })"]
const cases: [name: string, edits: Edit[], withheld: string[], failed?: string[]][] = [
  [
    'an envelope',
    [envelope],
    ['message payload.id', 'optional payload.isGift', 'two-rows payload.id'],
  ],
  [
    'a wrapped call with a bug',
    [['{ cents: 5, token: id }', '{ charge: { cents: -5, token: id } }']],
    ['call payload.cents', 'copy payload.cents', 'has-token payload.token', 'when payload.cents'],
  ],
  ['a wrapped array', [['() => [1]', '() => ({ list: [1] })']], ['array result']],
  ['a wrapped column', [["{ color: 'red' }", "{ look: { color: 'red' } }"]], ['row details.color']],
  ['wrapped state', [['latest = { id }', 'latest = { sale: { id } }']], ['state state.latest.id']],
  ['another metric', [["count('sales')", "count('orders.total')"]], ['metric shop.sales']],
  ['a skipped request', [[/return \{ receipt.*/, 'return null']], ['skipped result'], ['response']],
  ['a removed field', [['cents: 5, ', '']], ['call payload.cents', 'when payload.cents']],
  ['a removed field that is required', [[', token: id', '']], [], ['has-token']],
  ['a removed field of a response', [['receipt: id, ', '']], [], ['response']],
  ['a removed optional field', [[/, isGift.*undefined/, '']], []],
  ['a deleted publish', [[/await publish.*/, '']], [], ['message']],
  ['a deleted call', [[/await call.*/, '']], []],
  ['an added field with a bug', [['cents: 5', "currency: 'EUR', cents: -5"]], [], ['call', 'copy']],
  [
    'an envelope with a failure in other data',
    [envelope, [/await db\.query.*/, '']],
    ['message payload.id', 'optional payload.isGift'],
    ['two-rows'],
  ],
]

test.each(cases)('%s', async (_, edits, withheld, failed = []) => {
  expect(summarize(await run(edits))).toEqual({ withheld, failed })
})

test('the message names the path, and the fingerprint is that of the edited code', async () => {
  const result = await run([envelope])
  expect(result.checks[0]!.witness!.because).toBe(
    'this requirement reads `payload.id` in `sold`, but your edit has put `data` in its place',
  )
  // A custom lab with the same code has no unedited version, so its checks are judged.
  const files = { ...shop.files, 'services/shop.ts': edit(shop, [envelope])['shop.ts']! }
  const own = await run([], { id: 'shop', files })
  expect(own.fingerprint).toBe(result.fingerprint)
  expect(summarize(own)).toEqual({ withheld: [], failed: ['message'] })
})

test('a sweep reports no violation, although the unedited code needs another database', async () => {
  const base = createSpec([envelope, ['details jsonb', 'details jsonb, note text']])
  const { result } = await runParallelSweep(supervisor, { base, mode: 'seeds', seeds: 3 }, 1).done
  expect(result).toMatchObject({ error: null, violations: 0, unfinished: { count: 3 } })
})

test('a comparison gives no verdict', async () => {
  const spec = { base: createSpec([envelope]), mode: 'comparisons', seeds: 1 } as const
  const { result } = await runParallelSweep(supervisor, spec, 1).done
  expect(result.comparisons).toMatchObject([
    { judged: false, because: expect.stringContaining('`payload.id`') },
  ])
})

test('real threads withhold the same verdicts', async () => {
  const { result } = await supervisor.run({ ...createSpec([envelope]), host: 'threads' }).done
  expect(summarize(result).withheld).toContain('message payload.id')
})

test('grading accepts no withheld requirement, and judges a field that the task asks for', async () => {
  const grade = async (...edits: Edit[]) =>
    (await supervisor.grade({ lab: shop, exercise: 'price', code: edit(shop, edits) }).done).verdict
  const addPrice: Edit = ['{ id, isGift', '{ id, price: 5, isGift']
  expect(await grade(addPrice)).toMatchObject({ solved: true })
  expect(await grade(addPrice, ['{ cents: 5, ', '{ fee: { cents: 5 }, '])).toMatchObject({
    solved: false,
    failed: { isRenamed: true, because: expect.stringContaining('`payload.cents`') },
  })
  const { failed } = await grade(['{ id, isGift', '{ id, cost: 5, isGift'])
  expect(failed).toMatchObject({ because: 'no price' })
  expect(failed).not.toHaveProperty('isRenamed')
})

test('a browser that skips its attack withholds the verdict', async () => {
  const lab = readLabFiles(labsFolder, 'stateless-services')
  const { 'shop.ts': source } = resolveVariantFiles(lab.files, 'pattern')!
  const code = { 'shop.ts': source!.replaceAll("'session'", "'sid'") }
  const { result } = await supervisor.run({ ...createSpec([], lab, 'sign-out'), code }).done
  expect(summarize(result).withheld).toContain('sign-out-revokes result')
})

test('a response before the confirmation fails, although it arrives after it', async () => {
  const lab = readLabFiles(labsFolder, 'exchanges')
  const result = await run([['await publishConfirmed', 'void publishConfirmed']], lab, 'europe')
  expect(summarize(result).failed).toEqual(['accepted-events-confirmed'])
})

test.each([
  ['JSON.stringify({ body: data })', 'JSON.parse(it).body', { judged: true, held: true }],
  ['btoa(data)', 'atob(it)', { judged: false }],
])('objects that the disks store as %s are not lost', async (encode, decode, verdict) => {
  const lab = readLabFiles(labsFolder, 'object-store')
  const replicas = lab.files['services/lib/replicas.ts']!.replace(
    '{ id, data }',
    `{ id, data: ${encode} }`,
  ).replace('.catch(() => null)', `.then((it) => it && ${decode}).catch(() => null)`)
  const { result } = await supervisor.run(
    {
      lab,
      variant: 'pattern',
      scenario: 'disk-dies',
      seed: 1,
      knobs: {},
      code: { 'lib/replicas.ts': replicas },
    },
    () => {},
  ).done
  expect(result.checks.find(({ id }) => id === 'nothing-stored-lost-disk')).toMatchObject(verdict)
})

async function runEdited(id: string, scenario: string, edits: Record<string, Edit>) {
  const lab = readLabFiles(labsFolder, id)
  const code = Object.fromEntries(
    Object.entries(edits).map(([file, edit]) => [
      file,
      lab.files[`services/${file}`]!.replace(...edit),
    ]),
  )
  const spec = { lab, variant: 'pattern', scenario, seed: 1, knobs: {}, code }
  return (await supervisor.run(spec).done).result.checks
}

test('a caller that moves to a new handler causes no failure', async () => {
  const checks = await runEdited('batch-and-stream', 'very-late', {
    'batch.ts': ["'announce'", "'announceBatch'"],
    'contest.ts': [
      /handle\('announce', (.*?\n})\)/s,
      "const store = $1\nhandle('announce', store)\nhandle('announceBatch', store)",
    ],
  })
  expect(checks.filter(isCheckViolated)).toEqual([])
  expect(checks.find(({ id }) => id === 'no-double-counting')).toMatchObject({
    lostPath: { path: 'announce', replacement: 'announceBatch' },
  })
})

test('a wrong key that resembles a route is judged as a bug', async () => {
  const checks = await runEdited('caching', 'price-change', {
    'shop.ts': ['del(`product:', 'del(`products:'],
  })
  expect(checks.filter(isCheckViolated)).toHaveLength(1)
})
