import { expect, test } from 'vitest'
import { parseTestTrace } from '../../tests/fixtures/trace.ts'
import { locateStalledHandler } from './locate-stalled-handler.ts'

const order = { name: 'order', service: 'order', kind: 'service' } as const

test('finds the handler that resumed last, not the one that started last', () => {
  const trace = parseTestTrace(`
    load shop
    1000  order  query    "create" :3
    1000  order  ready
    1000  shop   arrive   →order place #3
    1000  order  query    "insert" <3 #3 :8
    1100  shop   arrive   →order cancel #5
    1100  order  query    "delete" <5 #5 :20
    1200  order  execute  <4 #3
    1300  order  rows     <7 #3
  `)
  expect(locateStalledHandler(trace, order)).toEqual({ handler: 'place', line: 8 })
})

test('locates a new handler, a timer, and top-level code, and returns null for an unknown lane', () => {
  const started = parseTestTrace(
    'load shop\n1000 order query "a" :3\n1000 shop arrive →order place #2',
  )
  expect(locateStalledHandler(started, order)).toEqual({ handler: 'place', line: 0 })
  const timer = parseTestTrace('1000 order timer :12 =10\n1010 order fire <1')
  expect(locateStalledHandler(timer, order)).toEqual({ handler: 'timer', line: 12 })
  const top = parseTestTrace('1000 order query "a" :3\n1100 order execute <1\n1200 order rows <2')
  expect(locateStalledHandler(top, order)).toEqual({ handler: '', line: 3 })
  expect(locateStalledHandler(top, { ...order, name: 'pay' })).toBeNull()
})
