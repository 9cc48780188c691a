import { expect, test } from 'vitest'
import { retargetSqlQueryToCursor } from './query-store.ts'

test('repeats a query only when the event or the run changes', () => {
  const current = { lab: 'a', run: 1, scope: '', at: 5 }
  const lastQuery = { ...current, sql: 'select 1' }
  expect(retargetSqlQueryToCursor(lastQuery, current)).toBeNull()
  expect(retargetSqlQueryToCursor(lastQuery, { ...current, at: 6 })).toEqual({
    ...lastQuery,
    at: 6,
  })
  expect(retargetSqlQueryToCursor(lastQuery, { ...current, run: 2 })).toEqual({
    ...lastQuery,
    run: 2,
  })
})
