import { expect, test } from 'vitest'
import { findTargetAt, orderTargets } from './figure-targets.ts'

const dot = (subject: number, x: number) => ({ subject, x, y: 20, width: 6, height: 6 })
const targets = [
  dot(9, 20),
  dot(4, 30),
  { subject: 'api', x: 0, y: 0, width: 100, height: 50 },
  dot(9, 200),
]

test('selects the nearest dot before the machine around it', () => {
  const found = [16, 27, 29, 70, 150].map((x) => findTargetAt(targets, { x, y: 23 })?.subject)
  expect(found).toEqual([9, 9, 4, 'api', undefined])
})

test('the keyboard visits the machines and then each event once', () => {
  expect(orderTargets(targets).map(({ subject }) => subject)).toEqual(['api', 4, 9])
})
