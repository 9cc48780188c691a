/** Tests which requests count as failed and how many an answer may fail. */
import { expect, test } from 'vitest'
import type { Run } from '../../../model/sdk/orrery.d.ts'
import { compareFailedRequests, type RequestTally, tallyRequests } from './failed-requests.ts'

test('counts errors, 4xx responses, and overdue requests, and notes those that a crash interrupted', () => {
  const requests = [
    { outcome: 'ok', sentMs: 0, endMs: 5 },
    { outcome: 'ok', sentMs: 0, endMs: 5, http: { status: 302 } },
    { outcome: 'lost', sentMs: 90, endMs: 100 },
    { outcome: 'refused', sentMs: 100, endMs: 100, event: 7, endEvent: 8 },
    { outcome: 'ok', sentMs: 200, endMs: 205, http: { status: 429 } },
    { outcome: 'pending', sentMs: 300 },
    { outcome: 'pending', sentMs: 9_500 },
  ]
  const run = { endMs: 10_000, requests: () => requests, events: () => [{ atMs: 100 }] }
  expect(tallyRequests(run as unknown as Run, true)).toEqual({
    ...{ total: 6, failed: 4, interrupted: 1 },
    ...{ firstEvent: 8, crashes: 1, hasFaults: true },
  })
})

const calm = {
  total: 1_000,
  failed: 0,
  interrupted: 0,
  firstEvent: 0,
  crashes: 0,
  hasFaults: false,
}
const crashed = { crashes: 1, hasFaults: true }

test.each<[string, Partial<RequestTally>, Partial<RequestTally>, number]>([
  ['the reference fails none', {}, {}, 0],
  ['the reference sheds load', {}, { failed: 100 }, 120],
  ['a closed loop sends more requests', { total: 4_000 }, { failed: 100 }, 440],
  ['a crash interrupts a batch', { ...crashed, interrupted: 30 }, { ...crashed, failed: 4 }, 40],
  ['only the answer crashes', { crashes: 1, interrupted: 1 }, {}, 0],
  ['the reference serves only a few', {}, { failed: 990 }, 999],
])('sets the limit when %s', (_, answer, reference, limit) => {
  const compare = (failed: number) =>
    compareFailedRequests({ ...calm, ...answer, failed }, { ...calm, ...reference })
  expect(compare(limit)).toBeNull()
  expect(compare(limit + 1)?.because).toContain(`The limit is ${limit}.`)
})
