import { expect, test } from 'vitest'
import type { BoundaryRequest } from '../../../../app/sdk/orrery.d.ts'
import { groupOutcomes } from './boundaries-state.ts'

test('counts equal outcomes together and keeps a violation if space is short', () => {
  const request = { event: 1, path: ['client', 'api'], label: 'valid' }
  const ended: BoundaryRequest[] = [
    { ...request, status: '200' },
    { ...request, status: '200' },
    { ...request, status: '404', verdict: 'blocked' },
    { ...request, status: '409', verdict: 'blocked' },
    { ...request, status: '204', verdict: 'violation' },
    { ...request, path: ['api', 'other'] },
  ]
  const { shown, omitted } = groupOutcomes(ended, 'api', 3)
  expect(shown.map(({ requests }) => requests.map(({ status }) => status))).toEqual([
    ['200', '200'],
    ['204'],
  ])
  expect(omitted).toBe(2)
})
