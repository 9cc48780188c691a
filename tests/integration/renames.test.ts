/** After a rename, a verdict is true, or it is withheld with both names. */

import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import {
  isCheckViolated,
  type LabFiles,
  type RunResult,
} from '../../app/model/protocol/run-types.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { runCommand } from '../support/run-command.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { labsFolder } from '../support/test-scope.ts'

vi.setConfig({ testTimeout: 120_000 })

type Edit = [from: string | RegExp, to: string]

async function runEdited(lab: LabFiles, scenario: string, edits: Edit[], variant = 'pattern') {
  const code = { ...resolveVariantFiles(lab.files, variant) }
  for (const [from, to] of edits) {
    const before = JSON.stringify(code)
    for (const file in code) code[file] = code[file]!.replaceAll(from, to)
    expect(JSON.stringify(code), String(from)).not.toBe(before)
  }
  const spec = { lab, variant, scenario, seed: 1, knobs: {}, code, history: true }
  const { result } = await supervisor.run(spec).done
  expect(result.error).toBeNull()
  return result
}
const listFailures = ({ checks }: RunResult) => checks.filter(isCheckViolated).map(({ id }) => id)
const getWithheld = ({ checks }: RunResult) =>
  Object.fromEntries(checks.filter((it) => !it.judged).map((it) => [it.id, it.witness!.because]))

/** Every check of this lab fails, and each finds the fault through another name. */
const broken = {
  id: 'broken',
  files: {
    'lab.ts': `import { burst, crash, lab } from 'orrery'
const load = () => [burst({ to: 'shop', method: 'buy', size: 2 })]
export default lab({
  services: { shop: {}, bank: { cpuMs: { audit: 20 } } },
  scenarios: {
    plain: { title: 'Plain', endMs: 500, load },
    crash: { title: 'Crash', endMs: 500, load, faults: () => [crash('shop').after('call:charge')] },
  },
})`,
    'services/shop.ts': `import { call, handle, metric, publish } from 'orrery'
handle('buy', async () => {
  const receipt = await call('bank', 'charge', { cents: -1 })
  await call('bank', 'audit', {})
  await publish('order.lost', { reason: 'none' })
  metric.count('errors')
  await fetch('http://bank/visits', { headers: { cookie: 'session=stolen' } })
  return receipt
})`,
    'services/bank.ts': `import { handle, serve } from 'orrery'
handle('charge', () => ({ overdrawn: true }))
handle('audit', () => {})
serve(() => new Response('ok'))`,
    'checks.ts': `import { always, sql } from 'orrery'
const never = (id, isViolated, options) =>
  always(id, (run) => (isViolated(run) ? { because: id } : undefined), options)
export default [
  never('selector', (run) => run.calls('bank', 'charge').length > 0),
  never('method', (run) => run.calls('bank').some(({ method }) => method === 'charge')),
  never('condition', () => true, { when: (run) => run.calls('bank', 'charge').length > 0 }),
  never('field', (run) => run.calls('bank').some(({ payload }) => payload?.cents < 0)),
  never('either', (run) => run.calls('bank').some(({ payload }) => (payload?.cents ?? payload?.amount) < 0)),
  never('object', (run) => run.requests().some(({ result }) => JSON.stringify(result) === '{"overdrawn":true}')),
  never('topic', (run) => run.published('order.lost').length > 0),
  never('value', (run) => run.events('accept').some(({ payload }) => payload.payload.reason === 'none')),
  never('metric', (run) => run.metric('shop.errors').count > 0),
  never('route', (run) => run.calls('bank').some(({ http }) => http?.path === '/visits')),
  never('cookie', (run) => run.calls('bank').some(({ http }) => /session=/.test(http?.request.headers.cookie))),
  never('latency', (run) => run.requests().some(({ waitedMs }) => waitedMs > 15), { role: 'performance' }),
  always('query', sql\`select 1 from calls where method = 'charge'\`),
  never('lost', (run) => run.requests().some(({ failed }) => failed), { scenarios: ['crash'] }),
]`,
  },
}

test.each([
  [
    "'charge'",
    "'debit'",
    ['selector', 'method', 'condition', 'query'],
    /`charge`.*`debit`.*bank\.ts:2|shop\.ts:3/,
  ],
  ['cents', 'amount', ['field'], /`payload\.cents` in `charge`.*`amount`/],
  ['overdrawn', 'isOverdrawn', ['object'], /`overdrawn`.*`isOverdrawn`.*bank\.ts:2/],
  ['order.lost', 'order.missing', ['topic'], /`order\.lost`.*`order\.missing`.*shop\.ts:5/],
  ["'none'", "'unknown'", ['value'], /`none`.*`unknown`.*shop\.ts:5/],
  ['errors', 'failures', ['metric'], /`shop\.errors`.*`shop\.failures`/],
  ['/visits', '/v2/visits', ['route'], /`\/visits`.*`\/v2\/visits`.*shop\.ts:7/],
  ['session=', 'sid=', ['cookie'], /`session`.*`sid`.*shop\.ts:7/],
  ["'audit'", "'record'", ['latency'], /CPU time of `audit`.*`record`/],
])('renaming %s to %s withholds only %j', async (from, to, ids, message) => {
  const result = await runEdited(broken, 'plain', [[from, to]])
  const withheld = getWithheld(result)
  expect(Object.keys(withheld)).toEqual(ids)
  for (const because of Object.values(withheld)) expect(because).toMatch(message)
  expect(listFailures(result)).toHaveLength(13 - ids.length)
  const costWarnings = result.remarks.filter((it) => it.message.includes('CPU time of `audit`'))
  expect(costWarnings).toHaveLength(Number(from === "'audit'"))
})

test('a deleted publish and a correct fix are judged', async () => {
  const result = await runEdited(broken, 'plain', [
    [/await publish.*/g, ''],
    ['cents: -1', 'cents: 1, currency: "EUR"'],
  ])
  expect(getWithheld(result)).toEqual({})
  expect(result.checks.filter(({ held }) => held).map(({ id }) => id)).toEqual([
    'field',
    'either',
    'topic',
    'value',
  ])
})

test('a pass is withheld if a rename keeps the fault from occurring', async () => {
  expect(listFailures(await runEdited(broken, 'crash', []))).toContain('lost')
  const result = await runEdited(broken, 'crash', [["'charge'", "'debit'"]])
  expect(getWithheld(result).lost).toMatch(/never occurred.*`charge`.*`debit`/)
})

test('a check whose table was replaced does not disappear', async () => {
  const result = await runEdited(readLabFiles(labsFolder, 'transactional-outbox'), 'broker-away', [
    [/(?<=(?:table|into|from|update|on) )outbox/g, 'events'],
    ['table events (', 'table events (attempts integer,'],
  ])
  expect(getWithheld(result)).toEqual({
    'events-leave-order-sequence': expect.stringMatching(/`outbox`.*`events`/),
  })
})

test('an unused route for all paths changes no verdict', async () => {
  const lab = readLabFiles(labsFolder, 'load-balancer')
  const { id } = (await supervisor.describe(lab)).lab!.scenarios[0]!
  const before = await runEdited(lab, id, [])
  const after = await runEdited(lab, id, [
    ['c.body(null, 204))', "$&; app.get('/*', (c) => c.notFound())"],
  ])
  expect(after).toMatchObject({ fingerprint: before.fingerprint, checks: before.checks })
})

test('an answer that renames what its exercise checks gets no verdict instead of a cross', async () => {
  const folder = createTestFolder('orrery-rename-')
  const source = readLabFiles(labsFolder, 'message-queue').files['services/reservation.ts']!
  writeFileSync(path.join(folder, 'reservation.ts'), source.replaceAll("'bills'", "'invoices'"))
  const options = ['--code', folder]
  const { out } = await runCommand('exercise', 'message-queue', 'acknowledge-last', ...options)
  expect(out).toMatch(/no verdict.*Restore the name.*invoices/s)
  expect(out).not.toContain('✗')
})
