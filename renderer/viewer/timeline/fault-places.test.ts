import { expect, test } from 'vitest'
import type { Fault } from '../../../app/sdk/orrery.d.ts'
import { isTimed, movedBy, stepped } from './fault-places.ts'

const crash: Fault = { kind: 'crash', target: 'order', when: { atMs: 100 } }
const pause: Fault = { kind: 'pause', target: 'order', fromMs: 100, untilMs: 250 }
const lost: Fault = { kind: 'drop', from: 'order', to: 'broker', nth: 2 }

test('fault places: a time moves, and not before the start', () => {
  expect(movedBy(crash, 20.04)).toEqual({ ...crash, when: { atMs: 120 } })
  expect(movedBy(crash, -500)).toEqual({ ...crash, when: { atMs: 0 } })
  expect([crash, pause, lost].map(isTimed)).toEqual([true, true, false])
})

test('fault places: a window moves as a whole, or by its end, and never ends before it begins', () => {
  expect(movedBy(pause, 50)).toEqual({ ...pause, fromMs: 150, untilMs: 300 })
  expect(movedBy(pause, -200)).toEqual({ ...pause, fromMs: 0, untilMs: 150 })
  const odd = { ...pause, fromMs: 6410.239, untilMs: 7410.239 }
  expect(movedBy(odd, 2586.8)).toEqual({ ...pause, fromMs: 8997, untilMs: 9997 })
  expect(movedBy(pause, 50, true)).toEqual({ ...pause, untilMs: 300 })
  expect(movedBy(pause, -500, true)).toEqual({ ...pause, untilMs: 100.1 })
})

test('fault places: the n-th becomes the next, and never the zeroth', () => {
  expect(stepped(lost, 1)).toEqual({ ...lost, nth: 3 })
  expect(stepped(lost, -5)).toEqual({ ...lost, nth: 1 })
  const point: Fault = {
    kind: 'crash',
    target: 'order',
    when: { side: 'after', point: 'commit', nth: 1 },
  }
  expect(stepped(point, 1)).toMatchObject({ when: { nth: 2 } })
  expect(stepped(crash, 1)).toEqual(crash)
})
