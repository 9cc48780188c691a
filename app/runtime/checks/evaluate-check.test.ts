/** What becomes of a check: held, broken, not asked, or not judged. */
import { expect, test } from 'vitest'
import { LateRequests } from '../../engine/load/untraced-requests.ts'
import type { always as Always, Run, sql as Sql } from '../../sdk/orrery.d.ts'
import { TraceReader } from '../../trace/reader.ts'
import { labWords } from '../sdk/lab-builders.ts'
import { type JudgedRun, judge } from './evaluate-check.ts'
import { viewRun } from './run-view.ts'

const always = labWords.always as typeof Always
const sometimes = labWords.sometimes as typeof Always
const sql = labWords.sql as typeof Sql

const empty = { reader: new TraceReader(), tables: { shop: { orders: [{ id: 'o-1' }] } } }
const view = viewRun({ ...empty, knobs: { rate: 5 }, scenario: 'calm', endMs: 1_000 })
const rest = { requests: new LateRequests(), isMissed: false }
const whole: JudgedRun = { view, rest, lastEvent: 9, cut: null, cutForSql: null, ask: undefined }
const cut: JudgedRun = { ...whole, cut: '0.5 s, event 9 of 20', cutForSql: '0.5 s, event 9 of 20' }
const broken = (run: Run) => {
  run.events('crash')
  return { event: 3, because: 'o-1 was lost' }
}

test('verdict: a witness breaks an always and is what a sometimes looks for', () => {
  const held = { judged: true, held: true, witness: null, count: 0 }
  expect(
    judge(
      always('a', () => undefined),
      whole,
    ),
  ).toEqual({ name: 'a', kind: 'always', ...held })
  const found = { judged: true, witness: { event: 3, because: 'o-1 was lost' }, count: 1 }
  expect(judge(always('a', broken), whole)).toMatchObject({ ...found, held: false })
  expect(judge(sometimes('a', broken), whole)).toMatchObject({ ...found, held: true })
})

test('verdict: rows that are missing are told, if all of a place is named', () => {
  const row = { service: 'shop', table: 'orders', column: 'id', value: 2 }
  const named = [{ missing: row }, {}, { missing: { table: 'orders' } as unknown as typeof row }]
  const check = always('a', () => named.map((one) => ({ because: 'lost', ...one })))
  expect(judge(check, whole)).toMatchObject({ count: 3, missing: [{ ...row, value: '2' }] })
  expect(judge(always('a', broken), whole)).not.toHaveProperty('missing')
})

test('verdict: numbers are told with three places, whatever they were computed with', () => {
  const because = `${9.317000000000002} ms, ${11 / 15} of them, not ${1 / 8} or 1.2345678e-9`
  const told = judge(
    always('a', () => ({ because })),
    whole,
  )?.witness?.because
  expect(told).toBe('9.317 ms, 0.733 of them, not 0.125 or 1.2345678e-9')
})

test('verdict: a check without an occasion is not asked', () => {
  const when = (run: Run) => run.knobs.rate > 5
  expect(judge(always('a', broken, { when }), whole)).toBeNull()
  expect(judge(always('a', broken, { when: () => true }), whole)?.held).toBe(false)
})

test('verdict: who reads a trace without its end is not judged, who reads tables is', () => {
  const because =
    'the trace was kept until 0.5 s, event 9 of 20, and this check reads it to its end'
  const open = { judged: false, held: false, witness: { event: 9, because }, count: 0 }
  expect(judge(always('a', broken), cut)).toMatchObject(open)
  expect(judge(always('a', sql`select * from calls`), cut)).toMatchObject(open)
  const reads = (run: Run) => run.events('crash').length > 0
  expect(
    judge(
      always('a', () => undefined, { when: reads }),
      cut,
    ),
  ).toMatchObject(open)
  const counts = always('a', (run) => (run.requests().length === 0 ? undefined : []))
  expect(judge(counts, cut)).toMatchObject({ judged: true, held: true })
  const lost = always('a', (run) => (run.table('shop', 'orders').length === 1 ? undefined : []))
  expect(judge(lost, cut)).toMatchObject({ judged: true, held: true })
})

test('verdict: a check that throws says what it missed, and breaks nothing', () => {
  const because = (test: (run: Run) => undefined) => {
    const verdict = judge(always('a', test), whole)
    expect(verdict).toMatchObject({ judged: false, held: false })
    return verdict?.witness?.because
  }
  expect(because((run) => void run.table('shop', 'outbox'))).toBe(
    "Service 'shop' has no table 'outbox' (it has: orders)",
  )
  const missing = because(
    (run) => void run.table<{ to: { city: string } }>('shop', 'orders')[0]!.to.city,
  )
  expect(missing).toMatch(/^the check expects.* what this run does not have: Cannot read prop/)
})
