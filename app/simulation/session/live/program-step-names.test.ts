import { expect, test } from 'vitest'
import { describeWrite, ProgramStepNames } from './program-step-names.ts'

test.each([
  ['INSERT INTO "public"."Credits" ("id") VALUES ($1)', 'insert into public.Credits'],
  ["/* update x */ update only jobs set note = 'delete from y'", 'update only jobs'],
  ['with due as (select 1 from jobs for update) delete from jobs using due', 'delete from jobs'],
  [
    'with due as (select 1 from a for no key update) merge into b using due on true',
    'merge into b',
  ],
])('%s is named after its table', (sql, title) => {
  expect(describeWrite(sql).title).toBe(title)
})

test('writes have the same name exactly if they differ only in their values', () => {
  const names = new ProgramStepNames()
  const statements = [
    "update jobs set owner = 'a' where id = 1",
    "update jobs set is_done = true where id = 'x'",
    'update jobs set owner = null where id = $1',
    "insert into bills values (1, 'a')",
    "insert into bills values (2.5, 'b'), (3, default)",
  ]
  expect(statements.map((sql) => names.nameStatement(describeWrite(sql)))).toEqual([
    'update jobs',
    'update jobs #2',
    'update jobs',
    'insert into bills',
    'insert into bills',
  ])
  const nameTransaction = (from: number, to: number) =>
    names.nameTransaction(statements.slice(from, to).map(describeWrite))
  expect([nameTransaction(0, 1), nameTransaction(1, 2), nameTransaction(2, 5)]).toEqual([
    'transaction on jobs',
    'transaction on jobs #2',
    'transaction on jobs, bills',
  ])
})
