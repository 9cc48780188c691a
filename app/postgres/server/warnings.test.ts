/** What a run on a server says of itself. */
import { expect, test } from 'vitest'
import { type Job, Session } from '../job.ts'
import { Remarks } from './warnings.ts'

const job: Job = {
  session: new Session('shop', 'shop#1'),
  transaction: null,
  control: 'none',
  sql: 'update t set v = 1',
  params: null,
  line: 7,
  result: null,
  error: null,
  costUs: 0,
}

test('remarks: where nobody can be stopped, a run in which somebody waited may not repeat', () => {
  const said = (isRepeatable: boolean, waits: boolean) => {
    const remarks = new Remarks<Job>(isRepeatable)
    if (waits) remarks.waits(job)
    return remarks.list([], 0, () => null).map(({ message, line }) => `${line} ${message}`)
  }
  expect(said(true, true)).toEqual([])
  expect(said(false, false)).toEqual([])
  expect(said(false, true)).toEqual([
    '7 Statements waited here for one another. On Windows the machine chooses who is next, so this run is not repeatable.',
  ])
})
