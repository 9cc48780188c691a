import { expect, test } from 'vitest'
import type { always as Always, Check, sql as Sql } from '../../../model/sdk/orrery.d.ts'
import { labDefinitionBuilders } from '../../definition/lab-builders.ts'
import { type CheckQueryExecutor, evaluateSqlCheck } from './sql-check.ts'

const always = labDefinitionBuilders.always as typeof Always
const sometimes = labDefinitionBuilders.sometimes as typeof Always
const eventually = labDefinitionBuilders.eventually as typeof Always
const sql = labDefinitionBuilders.sql as typeof Sql

const mockQuery =
  (names: readonly string[], ...rows: (string | null)[][]): CheckQueryExecutor =>
  () => ({
    columns: names.map((name) => ({ name, type: 'text' })),
    rows,
    notes: [],
    problem: null,
  })
const evaluate = (check: Check, runQuery?: CheckQueryExecutor) => {
  const { name: _, kind: __, ...verdict } = evaluateSqlCheck(check, 99, runQuery)
  return verdict
}

test('passes an always check and reports a sometimes check as not observed when there are no rows', () => {
  const none = mockQuery(['event', 'because'])
  const held = { judged: true, held: true, witness: null, count: 0 }
  expect(evaluate(always('a', sql`select`), none)).toEqual(held)
  expect(evaluate(eventually('a', sql`select`), none)).toEqual(held)
  expect(evaluate(sometimes('a', sql`select`), none)).toEqual({ ...held, held: false })
})

test('treats rows as witnesses and reports the first one', () => {
  const rows = mockQuery(['event', 'because'], ['12', 'o-1 was shipped twice'], ['20', 'o-2 …'])
  const reported = { witness: { event: 12, because: 'o-1 was shipped twice' }, count: 2 }
  expect(evaluate(always('a', sql`select`), rows)).toEqual({
    judged: true,
    held: false,
    ...reported,
  })
  expect(evaluate(sometimes('a', sql`select`), rows)).toEqual({
    judged: true,
    held: true,
    ...reported,
  })
})

test("defaults to the last event and to the row's values as the explanation", () => {
  const row = mockQuery(['id', 'status'], ['o-1', null])
  expect(evaluate(always('a', sql`select`), row).witness).toEqual({
    event: 99,
    because: 'id = o-1, status = null',
  })
  const beyond = mockQuery(['event'], ['100'])
  expect(evaluate(always('a', sql`select`), beyond).witness).toEqual({
    event: 99,
    because: 'the query returned a row',
  })
})

test('does not evaluate a check whose query fails, and reports the error and its position', () => {
  const failingQuery: CheckQueryExecutor = () => ({
    columns: [],
    rows: [],
    notes: [],
    problem: { message: 'Postgres: column "x" does not exist.', code: '42703', line: 2, column: 8 },
  })
  const because =
    'the check\'s query failed (line 2, column 8 of the query). Postgres: column "x" does not exist.'
  for (const kind of [always, sometimes]) {
    expect(evaluate(kind('a', sql`select x`), failingQuery)).toEqual({
      judged: false,
      held: false,
      witness: { event: 99, because },
      count: 0,
    })
  }
})

test('interpolates values into a query as SQL literals', () => {
  const { sql: query } = sql`select * from t where id = ${"o'1"} and n > ${3} and s = '\\d'`
  expect(query).toBe("select * from t where id = 'o''1' and n > 3 and s = '\\d'")
})

test('rejects a check that is neither a function nor a query when it is declared', () => {
  expect(() => always('a', 'select 1' as never)).toThrow(
    "always('a') requires a function or a query such as sql`select …`.",
  )
})
