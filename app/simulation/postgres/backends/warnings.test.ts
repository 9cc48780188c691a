import { expect, test } from 'vitest'
import { type DatabaseJob, DbSession } from '../session-types.ts'
import { PgServerWarningCollector } from './warnings.ts'

const job: DatabaseJob = {
  session: new DbSession('shop', 'shop#1'),
  transaction: null,
  control: 'none',
  sql: 'update t set v = 1',
  params: null,
  line: 7,
  result: null,
  error: null,
  costUs: 0,
}

test('warns that a run with lock waits is not reproducible if backends cannot be suspended', () => {
  const collectWarnings = (isRepeatable: boolean, waits: boolean) => {
    const collector = new PgServerWarningCollector<DatabaseJob>(isRepeatable)
    if (waits) collector.recordLockWait(job)
    return collector.list([], 0, () => null).map(({ message, line }) => `${line} ${message}`)
  }
  expect(collectWarnings(true, true)).toEqual([])
  expect(collectWarnings(false, false)).toEqual([])
  expect(collectWarnings(false, true)).toEqual([
    '7 This statement waited for a lock. On Windows, the operating system decides which blocked statement resumes first, so this run may not be reproducible.',
  ])
})
