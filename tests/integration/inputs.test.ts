/** Edits and inputs of the learner get true verdicts. */

import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import { splitFaultList } from '../../app/model/protocol/input-settings.ts'
import {
  isCheckViolated,
  type RunResult,
  type RunSpec,
} from '../../app/model/protocol/run-types.ts'
import type { FaultListEntry, UserInput } from '../../app/model/sdk/orrery.d.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { record } from '../stepping/record.ts'
import { createRealSupervisor } from '../support/build.ts'
import { runCommand } from '../support/run-command.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { labsFolder } from '../support/test-scope.ts'

vi.setConfig({ testTimeout: 120_000 })

const lab = readLabFiles(labsFolder, 'transactional-outbox')
const base = { lab, variant: 'pattern', scenario: 'crash-between', seed: 1, knobs: {} }
const run = async (faults: FaultListEntry[], rest: Partial<RunSpec> = {}) =>
  (await supervisor.run({ ...base, ...splitFaultList(faults), ...rest }).done).result
const send = (input: Partial<UserInput>): UserInput => ({
  kind: 'send',
  atMs: 4_000,
  to: 'order',
  ...input,
})
const order = { method: 'POST /orders', body: '{"id":"mine-1","item":"lens","quantity":2}' }
const listProblems = ({ checks }: RunResult) =>
  checks.filter((it) => !it.judged || isCheckViolated(it))
const listStatuses = ({ inputs }: RunResult) => inputs!.map(({ response }) => response.status)

test('an order after the end extends the run, and SQL sees its shipment', async () => {
  const sql = "select order_id from shipments where order_id = 'mine-1'"
  const result = await run([
    send({ ...order, atMs: 9_000 }),
    send({ to: 'shipping', sql, atMs: 9_500 }),
  ])
  expect(listStatuses(result)).toEqual([201, 'ok'])
  expect(JSON.parse(result.inputs![1]!.response.body).rows).toEqual([{ order_id: 'mine-1' }])
  expect(listProblems(result)).toEqual([])
})

test('a displayed run serves as the run without inputs', async () => {
  const settings = { variant: 'naive', history: true }
  const inputs = [send({ sql: 'delete from orders' })]
  const fresh = createRealSupervisor()
  const { result: expected } = await fresh.run({ ...base, ...settings, inputs }).done
  fresh.close()
  await run([], settings)
  const { checks, movedFaults, fingerprint } = await run(inputs, settings)
  expect(checks.map(({ withoutInputs }) => withoutInputs)).toContain('failed')
  expect(expected).toMatchObject({ checks, movedFaults, fingerprint })
})

test('a mistake is the response of its input, and it changes no verdict', async () => {
  const result = await run([
    send({ method: 'GET /nothing' }),
    send({ method: 'nothing' }),
    send({ to: 'ordr', method: 'GET /' }),
    send({ sql: 'select nothing' }),
    send({ to: 'broker', topic: 'nothing' }),
    send({ ...order, body: '{oops' }),
  ])
  expect(listStatuses(result).slice(0, 5)).toEqual([404, 'failed', 'invalid', 'failed', 'invalid'])
  expect(listStatuses(result)[5]).toBeGreaterThanOrEqual(400)
  expect(result.error).toBeNull()
  expect(listProblems(result)).toEqual([])
})

const shipmentCheck = 'every-stored-order-shipped'
const findCheck = ({ checks }: RunResult, id: string) => checks.find((check) => check.id === id)!
const deletion = send({ to: 'shipping', sql: 'delete from shipments where id = 1' })

test('a check that fails only with an input says so and shows its witness', async () => {
  expect(listProblems(await run([deletion]))).toMatchObject([
    {
      id: shipmentCheck,
      judged: true,
      withoutInputs: 'held',
      witness: { because: expect.stringMatching(/^o-\d+ has 0 .*fails only with your inputs\.$/) },
    },
  ])
})

test('an unrelated repetition does not excuse a failure', async () => {
  const result = await run([deletion, send({ ...order, atMs: 4_500, count: 2 })])
  expect(isCheckViolated(findCheck(result, shipmentCheck))).toBe(true)
})

test('a declaration excuses only the failure that a repetition causes', async () => {
  const id = 'valid-orders-succeed'
  const repeats = [send({ ...order, count: 2 })]
  // This order service refuses a retry, which the lab's own service confirms.
  const file = 'services/lib/errors.ts'
  const refusing = lab.files[file]!.replace('c.json({ id })', 'c.json({ id }, 409)')
  const settings = { lab: { ...lab, files: { ...lab.files, [file]: refusing } } }
  expect(findCheck(await run(repeats, settings), id)).toMatchObject({
    judged: false,
    witness: { because: expect.stringMatching(/repeated request.* it found: mine-1 failed/) },
  })
  const others = [
    send({ atMs: 4_500, sql: "insert into orders values ('mine-2', 'lens', 1)" }),
    send({ ...order, atMs: 5_000, body: order.body.replace('-1', '-2') }),
  ]
  expect(findCheck(await run([...repeats, ...others], settings), id)).toMatchObject({
    judged: true,
    held: false,
    witness: { because: expect.stringMatching(/^mine-2 failed/) },
  })
})

test.each([400, 500])('a valid order that gets the status %i fails a check', async (status) => {
  const source = lab.files['services/order.ts']!
  const rejection = `app.use(async (c, next) => (await c.req.json()).id === 'mine-1' ? c.text('No', ${status}) : next())`
  const code = { 'order.ts': source.replace('new Hono()', `$&; ${rejection}`) }
  expect(listProblems(await run([send(order)], { code }))).toMatchObject([
    { id: 'valid-orders-succeed', judged: true },
  ])
})

test('without declarations, a failure that only inputs cause is inconclusive', async () => {
  const checks = lab.files['checks.ts']!.replace('export const requestRules', 'const requestRules')
  const result = await run([deletion], {
    lab: { ...lab, files: { ...lab.files, 'checks.ts': checks } },
  })
  expect(listProblems(result)).toMatchObject([
    {
      id: shipmentCheck,
      judged: false,
      witness: { because: expect.stringMatching(/has 0 shipments/) },
    },
  ])
})

test('a form that is sent twice shows the double credit', async () => {
  const body = '{"form":"mine","account":"bob","amount":7}'
  const inputs = [send({ to: 'app', method: 'POST /top-ups', body, count: 2 })]
  const settings = { lab: readLabFiles(labsFolder, 'idempotency'), scenario: 'three-top-ups' }
  const runIn = (variant: string) => run(inputs, { ...settings, variant, withoutTraffic: true })
  expect(isCheckViolated(findCheck(await runIn('naive'), 'nothing-booked-not-paid'))).toBe(true)
  expect(listProblems(await runIn('pattern'))).toEqual([])
})

test('a valid record that the user publishes is not a failure', async () => {
  const event = { to: 'broker', topic: 'orders', key: 'order.created', body: order.body }
  expect(listProblems(await run([send(event)]))).toEqual([])
  const body = '{"id":"mine","account":"mine","kind":"open","amount":5,"branch":"north"}'
  const record = send({ atMs: 1_000, to: 'broker', topic: 'movements', key: 'mine', body })
  expect(listProblems(await runLab('partitioned-log', [record]))).toEqual([])
})

test('an input excuses no failure', async () => {
  const result = await run([send({ sql: 'delete from orders' })], { variant: 'naive' })
  expect(result.checks.find(({ id }) => id === 'every-stored-order-shipped')).toMatchObject({
    judged: true,
    held: false,
    withoutInputs: 'failed',
  })
})

test('the run says that an input moved a fault', async () => {
  const { movedFaults } = await run([
    send({ ...order, atMs: 300 }),
    send({ ...order, atMs: 300, body: order.body.replace('-1', '-2') }),
  ])
  expect(movedFaults).toMatchObject([{ kind: 'crash', target: 'order' }])
})

test('without traffic, no check passes until there is something to judge', async () => {
  const idle = await run([{ kind: 'noTraffic' }])
  expect(idle.checks.filter(({ judged }) => judged)).toEqual([])
  expect(idle.idleFaults).toHaveLength(1)
  expect(listProblems(await run([{ kind: 'noTraffic' }, send(order)]))).toEqual([])
})

test('the cache executes a Redis command', async () => {
  const caching = readLabFiles(labsFolder, 'caching')
  const { scenarios, caches } = (await supervisor.describe(caching)).lab!
  const inputs = ['SET a "b c"', 'GET a'].map((command) => send({ to: caches![0]!, command }))
  const result = await run(inputs, { lab: caching, scenario: scenarios[0]!.id })
  expect(result.inputs![1]!.response).toMatchObject({ status: 'ok', body: '"b c"' })
})

test('a check names a column that the edit has removed', async () => {
  const source = lab.files['services/shipping.ts']!
  const code = {
    'shipping.ts': source
      .replace('order_id text', 'a integer, reference varchar')
      .replaceAll('order_id', 'reference'),
  }
  const { checks } = await run([], { code })
  expect(checks.filter(isCheckViolated)).toEqual([])
  expect(checks.find(({ judged }) => !judged)!.witness!.because).toContain('`shipments.order_id`')
})

test('--send reports the responses, and names an invalid entry', async () => {
  const file = path.join(createTestFolder('orrery-send-'), 'inputs.json')
  const entry = { atMs: 4_000, to: 'order', ...order }
  writeFileSync(file, JSON.stringify([entry]))
  const { out } = await runCommand('run', lab.id, '--send', file, '--json')
  expect(JSON.parse(out).inputs).toMatchObject([
    { response: { status: 201, body: '{"id":"mine-1"}' } },
  ])
  writeFileSync(file, JSON.stringify([entry, { ...entry, atMs: -1 }]))
  expect((await runCommand('run', lab.id, '--send', file)).error).toMatch(
    /Entry 2 .*"atMs" must be/s,
  )
})

/** Runs the first scenario of another lab. */
async function runLab(
  id: string,
  faults: FaultListEntry[],
  edit?: [file: string, from: string, to: string],
) {
  const other = readLabFiles(labsFolder, id)
  const scenario = (await supervisor.describe(other)).lab!.scenarios[0]!.id
  const code: Record<string, string> = {}
  if (edit) {
    const [file, from, to] = edit
    const source = other.files[`services/${file}`]!
    expect(source).toContain(from)
    code[file] = source.replaceAll(from, to)
  }
  const spec = { ...base, ...splitFaultList(faults), lab: other, scenario, code, history: true }
  const { result, views } = await supervisor.run(spec).done
  return { ...result, views }
}

test.each([
  ['indexing', 'sales.ts', 'id, amount, status', 'day, status, id, amount', 'id, status'],
  [
    'ambassador',
    'profile.ts',
    'return customer',
    'return { ...customer, servedAt: 1 }',
    'return { ...customer, epoch: 1 }',
  ],
  [
    'observability',
    'order.ts',
    'c.json({ orderId, stock })',
    'c.json({ orderId, stock, sku })',
    'c.json({ orderId })',
  ],
])('%s accepts an added field, but not a wrong response', async (id, file, from, added, wrong) => {
  expect(listProblems(await runLab(id, [], [file, from, added]))).toEqual([])
  const { checks } = await runLab(id, [], [file, from, wrong])
  expect(checks.filter(isCheckViolated)).toHaveLength(1)
})

test('a request that omits a flag is judged', async () => {
  const search = send({ to: 'catalog', method: 'search', body: '{"query":"wool"}' })
  const { checks } = await runLab(
    'text-search',
    [search],
    ['catalog.ts', 'terms.length === 0', "request.query === 'wool' || terms.length === 0"],
  )
  expect(checks.filter(isCheckViolated)).toMatchObject([{ withoutInputs: 'held' }])
})

test('a burst of equal requests does not fail a correct rate limiter', async () => {
  const burst = send({
    to: 'gateway',
    method: 'GET /prices/lens',
    headers: { 'x-api-key': 'mine' },
    count: 30,
  })
  const result = await runLab('rate-limiting', [burst])
  expect(result.inputs![0]!.responses!.filter(({ status }) => status === 200)).toHaveLength(5)
  expect(listProblems(result)).toEqual([])
  const { views } = await runLab('rate-limiting', [{ kind: 'noTraffic' }, burst])
  expect(JSON.stringify(views)).toContain('"algorithm":"token bucket"')
})

test('the figure shows that the user has deleted a cache entry', async () => {
  const { views } = await runLab('caching', [
    send({ to: 'shop', method: 'GET /products/55' }),
    send({ to: 'cache', command: 'DEL product:55', atMs: 4_100 }),
  ])
  expect(JSON.stringify(views)).toContain('"removal":"deleted"')
})

test('the shuffle is drawn after its handler is renamed', async () => {
  const { views } = await runLab('mapreduce', [], ['worker.ts', "'fetch'", "'readPartition'"])
  expect(JSON.stringify(views)).toContain('"fetches":[{')
})

test('the route of a row that is inserted by hand continues at the relay', async () => {
  const sql = `insert into outbox (topic, payload) values ('order.created', '${order.body}')`
  const inputs = [send({ sql }), send({ sql: 'select 1' })]
  const { run: stepped, trace, done } = await record(supervisor, { ...base, inputs })
  const services = done.result.inputs!.map(({ response }) => [
    ...new Set(stepped.getRoute(response.event).stops.map(({ lane }) => trace.lane(lane).service)),
  ])
  expect(services).toEqual([['order', 'shipping'], []])
})
