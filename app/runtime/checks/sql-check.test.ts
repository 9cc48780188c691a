/** What becomes of a check's query: witnesses, or why there are none. */
import { expect, test } from 'vitest'
import type { always as Always, Check, sql as Sql } from '../../sdk/orrery.d.ts'
import { labWords } from '../sdk/lab-builders.ts'
import { type AskSql, evaluateSql } from './sql-check.ts'

const always = labWords.always as typeof Always
const sometimes = labWords.sometimes as typeof Always
const eventually = labWords.eventually as typeof Always
const sql = labWords.sql as typeof Sql

const answering =
  (names: readonly string[], ...rows: (string | null)[][]): AskSql =>
  () => ({
    columns: names.map((name) => ({ name, type: 'text' })),
    rows,
    notes: [],
    problem: null,
  })
const judged = (check: Check, ask?: AskSql) => {
  const { name: _, kind: __, ...verdict } = evaluateSql(check, 99, ask)
  return verdict
}

test('sql checks: no row holds an always, and leaves a sometimes unseen', () => {
  const none = answering(['event', 'because'])
  const held = { judged: true, held: true, witness: null, count: 0 }
  expect(judged(always('a', sql`select`), none)).toEqual(held)
  expect(judged(eventually('a', sql`select`), none)).toEqual(held)
  expect(judged(sometimes('a', sql`select`), none)).toEqual({ ...held, held: false })
})

test('sql checks: rows are witnesses, the first is told', () => {
  const rows = answering(['event', 'because'], ['12', 'o-1 was shipped twice'], ['20', 'o-2 …'])
  const told = { witness: { event: 12, because: 'o-1 was shipped twice' }, count: 2 }
  expect(judged(always('a', sql`select`), rows)).toEqual({ judged: true, held: false, ...told })
  expect(judged(sometimes('a', sql`select`), rows)).toEqual({ judged: true, held: true, ...told })
})

test('sql checks: a row without an event is of the end, one without words tells itself', () => {
  const row = answering(['id', 'status'], ['o-1', null])
  expect(judged(always('a', sql`select`), row).witness).toEqual({
    event: 99,
    because: 'id = o-1, status = null',
  })
  const beyond = answering(['event'], ['100'])
  expect(judged(always('a', sql`select`), beyond).witness).toEqual({
    event: 99,
    because: 'the query answered a row',
  })
})

test('sql checks: a refused query says nothing of the run, and tells why with the sentence and the place', () => {
  const refusing: AskSql = () => ({
    columns: [],
    rows: [],
    notes: [],
    problem: { message: 'Postgres: column "x" does not exist.', code: '42703', line: 2, column: 8 },
  })
  const because =
    'the check\'s query was refused (line 2, column 8 of the query). Postgres: column "x" does not exist.'
  for (const kind of [always, sometimes]) {
    expect(judged(kind('a', sql`select x`), refusing)).toEqual({
      judged: false,
      held: false,
      witness: { event: 99, because },
      count: 0,
    })
  }
})

test('sql checks: values stand in the query as they would be written there', () => {
  const { sql: written } = sql`select * from t where id = ${"o'1"} and n > ${3} and s = '\\d'`
  expect(written).toBe("select * from t where id = 'o''1' and n > 3 and s = '\\d'")
})

test('sql checks: what is neither a function nor a query is refused where it is written', () => {
  expect(() => always('a', 'select 1' as never)).toThrow(
    "always('a') needs a function or a query: sql`select …`",
  )
})
