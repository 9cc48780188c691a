/** Tests the possible results of a check: passed, failed, not applicable, and not evaluated. */
import { expect, test } from 'vitest'
import type { always as Always, Run, sql as Sql } from '../../../model/sdk/orrery.d.ts'
import { TraceReader } from '../../../model/trace/reader.ts'
import { labDefinitionBuilders } from '../../definition/lab-builders.ts'
import { UntracedRequestLog } from '../../engine/load/requests-after-trace-limit.ts'
import { type CheckEvaluationContext, evaluateCheck } from './evaluate-check.ts'
import { createRunView } from './run-view.ts'

const always = labDefinitionBuilders.always as typeof Always
const sometimes = labDefinitionBuilders.sometimes as typeof Always
const sql = labDefinitionBuilders.sql as typeof Sql

const empty = { reader: new TraceReader(), tables: { shop: { orders: [{ id: 'o-1' }] } } }
const view = createRunView({ ...empty, knobs: { rate: 5 }, scenario: 'calm', endMs: 1_000 })
const remainder = { requests: new UntracedRequestLog(), isMissed: false }
const completeRun: CheckEvaluationContext = {
  view,
  remainder,
  lastEvent: 9,
  truncationPoint: null,
  sqlTruncationPoint: null,
  executeQuery: undefined,
}
const cut: CheckEvaluationContext = {
  ...completeRun,
  truncationPoint: '0.5 s, event 9 of 20',
  sqlTruncationPoint: '0.5 s, event 9 of 20',
}
const findViolation = (run: Run) => {
  run.events('crash')
  return { event: 3, because: 'o-1 was lost' }
}

test('fails an always check and passes a sometimes check when there is a witness', () => {
  const held = { judged: true, held: true, witness: null, count: 0 }
  expect(
    evaluateCheck(
      always('a', () => undefined),
      completeRun,
    ),
  ).toEqual({ name: 'a', kind: 'always', ...held })
  const found = { judged: true, witness: { event: 3, because: 'o-1 was lost' }, count: 1 }
  expect(evaluateCheck(always('a', findViolation), completeRun)).toMatchObject({
    ...found,
    held: false,
  })
  expect(evaluateCheck(sometimes('a', findViolation), completeRun)).toMatchObject({
    ...found,
    held: true,
  })
})

test.each([undefined, null, -1, 2.5, Number.NaN, 10])(
  'uses the last event for a witness whose event is %s',
  (event) => {
    const check = always('a', () => ({ event: event as number, because: 'still pending' }))
    expect(evaluateCheck(check, completeRun)?.witness?.event).toBe(9)
  },
)

test('reports missing rows only if they are fully specified', () => {
  const row = { service: 'shop', table: 'orders', column: 'id', value: 2 }
  const named = [{ missing: row }, {}, { missing: { table: 'orders' } as unknown as typeof row }]
  const check = always('a', () => named.map((witness) => ({ because: 'lost', ...witness })))
  expect(evaluateCheck(check, completeRun)).toMatchObject({
    count: 3,
    missing: [{ ...row, value: '2' }],
  })
  expect(evaluateCheck(always('a', findViolation), completeRun)).not.toHaveProperty('missing')
})

test('rounds long decimals in an explanation to three digits', () => {
  const because = `${9.317000000000002} ms, ${11 / 15} of them, not ${1 / 8} or 1.2345678e-9`
  const explanation = evaluateCheck(
    always('a', () => ({ because })),
    completeRun,
  )?.witness?.because
  expect(explanation).toBe('9.317 ms, 0.733 of them, not 0.125 or 1.2345678e-9')
})

test.each([
  [0.1 + 0.2, 0.3, '0.30000000000000004; expected 0.3'],
  [100.00004321, 100, '100.00004; expected 100'],
  [0.99999999, 1, '0.99999999; expected 1'],
  [1000.00000001, '1,000', '1000.00000001; expected 1,000'],
  [1 / 3, 0.33341234, '0.3333; expected 0.3334'],
  [1 / 3, 1 / 3, '0.333; expected 0.333'],
])('rounding preserves whether %d equals %s', (observed, expected, message) => {
  const check = always('a', () => ({ because: `${observed}; expected ${expected}` }))
  expect(evaluateCheck(check, completeRun)?.witness?.because).toBe(message)
})

test('skips a check whose precondition is false', () => {
  const when = (run: Run) => run.knobs.rate > 5
  expect(evaluateCheck(always('a', findViolation, { when }), completeRun)).toBeNull()
  expect(evaluateCheck(always('a', findViolation, { when: () => true }), completeRun)?.held).toBe(
    false,
  )
})

test('does not evaluate checks that read a truncated trace, but evaluates checks that read tables', () => {
  const because =
    'the trace was truncated at 0.5 s, event 9 of 20, but this requirement needs the complete trace'
  const notEvaluated = { judged: false, held: false, witness: { event: 9, because }, count: 0 }
  expect(evaluateCheck(always('a', findViolation), cut)).toMatchObject(notEvaluated)
  expect(evaluateCheck(always('a', sql`select * from calls`), cut)).toMatchObject(notEvaluated)
  const reads = (run: Run) => run.events('crash').length > 0
  expect(
    evaluateCheck(
      always('a', () => undefined, { when: reads }),
      cut,
    ),
  ).toMatchObject(notEvaluated)
  for (const read of [(run: Run) => void run.outages(), (run: Run) => void run.hasFaults()])
    expect(evaluateCheck(always('a', read), cut)).toMatchObject(notEvaluated)
  const counts = always('a', (run) => (run.requests().length === 0 ? undefined : []))
  expect(evaluateCheck(counts, cut)).toMatchObject({ judged: true, held: true })
  const lost = always('a', (run) => (run.table('shop', 'orders').length === 1 ? undefined : []))
  expect(evaluateCheck(lost, cut)).toMatchObject({ judged: true, held: true })
})

test('reports a check that throws as not evaluated, with the cause', () => {
  const because = (test: (run: Run) => undefined) => {
    const verdict = evaluateCheck(always('a', test), completeRun)
    expect(verdict).toMatchObject({ judged: false, held: false })
    return verdict?.witness?.because
  }
  expect(because((run) => void run.table('shop', 'outbox'))).toBe(
    "Service 'shop' has no table 'outbox'. Available tables: orders.",
  )
  const missing = because(
    (run) => void run.table<{ to: { city: string } }>('shop', 'orders')[0]!.to.city,
  )
  expect(missing).toMatch(
    /^the check threw an error.* lacks data that it expects: Cannot read prop/,
  )
})

test('does not take a boolean for a witness', () => {
  const returning = (value: boolean) => () => value as never
  expect(evaluateCheck(always('a', returning(true)), completeRun)).toMatchObject({
    judged: false,
    witness: { because: expect.stringContaining('the check returned true') },
  })
  expect(evaluateCheck(sometimes('a', returning(false)), completeRun)?.held).toBe(false)
})
