import { expect, test } from 'vitest'
import {
  always,
  burst,
  closedLoop,
  compare,
  constant,
  crash,
  delay,
  drop,
  partition,
  pause,
  poisson,
  ramp,
  restart,
  slow,
  start,
} from '../../../tests/engine/lab-builders.ts'

const target = { to: 'shop', method: 'buy' }

test('builds loads as plain data with a shape', () => {
  expect([
    constant({ ...target, rate: 5 }),
    poisson({ ...target, rate: 5 }),
    burst({ ...target, size: 3 }),
    ramp({ ...target, fromRate: 0, toRate: 9 }),
    closedLoop({ ...target, users: 2, thinkMs: 10 }),
  ]).toEqual([
    { ...target, shape: 'constant', rate: 5 },
    { ...target, shape: 'poisson', rate: 5 },
    { ...target, shape: 'burst', size: 3 },
    { ...target, shape: 'ramp', fromRate: 0, toRate: 9 },
    { ...target, shape: 'closed', users: 2, thinkMs: 10 },
  ])
})

test('names the missing or invalid option of a load', () => {
  expect(() => constant({ ...target } as never)).toThrow(
    "The constant load for 'buy' is invalid: rate must be a finite, non-negative number, but is undefined.",
  )
  expect(() => poisson({ ...target, rate: 0 })).toThrow(
    "The poisson load for 'buy' is invalid: rate must be greater than 0.",
  )
  expect(() => closedLoop({ ...target, users: 1, thinkMs: -1 })).toThrow(
    "The closed load for 'buy' is invalid: thinkMs must be a finite, non-negative number, but is -1.",
  )
})

test('names the missing option of a comparison', () => {
  const valid = { runs: { a: {}, b: {} }, measure: () => 1, holds: () => true }
  expect(compare('faster', valid)).toEqual({ kind: 'compare', name: 'faster', ...valid })
  expect(() => compare('faster', { ...valid, runs: { a: {} } })).toThrow(
    "compare('faster') requires at least two runs, such as runs: { pattern: {}, naive: { variant: 'naive' } }",
  )
  expect(() => compare('faster', { runs: valid.runs } as never)).toThrow(
    "compare('faster') requires a measure function that returns the number to compare.",
  )
})

test('builds faults as plain data', () => {
  expect([
    crash('a').at(5, { restartAfterMs: 2 }),
    crash('a').before('commit'),
    crash('a').after('publish', 3),
    restart('a').at(9),
    start('a').at(9),
    pause('a').from(1).until(2),
    slow('a', 4).from(1).until(2),
    partition('a', 'b').from(1).until(2),
    drop('a', 'b', 3),
    delay('a', 'b', 3, 50),
  ]).toEqual([
    { kind: 'crash', target: 'a', when: { atMs: 5 }, restartAfterMs: 2 },
    { kind: 'crash', target: 'a', when: { side: 'before', point: 'commit', nth: 1 } },
    { kind: 'crash', target: 'a', when: { side: 'after', point: 'publish', nth: 3 } },
    { kind: 'restart', target: 'a', atMs: 9 },
    { kind: 'start', service: 'a', atMs: 9 },
    { kind: 'pause', target: 'a', fromMs: 1, untilMs: 2 },
    { kind: 'slow', target: 'a', factor: 4, fromMs: 1, untilMs: 2 },
    { kind: 'partition', a: 'a', b: 'b', fromMs: 1, untilMs: 2 },
    { kind: 'drop', from: 'a', to: 'b', nth: 3 },
    { kind: 'delay', from: 'a', to: 'b', nth: 3, byMs: 50 },
  ])
})

test('rejects a check without a test function', () => {
  expect(() => always('nothing is lost', undefined as never)).toThrow(
    "always('nothing is lost') requires a function",
  )
})
