import { expect, test } from 'vitest'
import type { HistoryOperation, SequentialModel } from '../../../model/sdk/orrery.d.ts'
import { SeededRandom } from '../../engine/random.ts'
import { checkLinearizability } from './check-linearizability.ts'
import { encodeState } from './encode-state.ts'

const register: SequentialModel = {
  initial: 0,
  step(state, input, output) {
    if (input.op === 'read') return { valid: output === undefined || output === state, state }
    if (input.op === 'write') return { valid: true, state: input.value }
    const matches = state === input.expected
    return { valid: (output ?? matches) === matches, state: matches ? input.value : state }
  },
}
const write = (value: number, startMs: number, endMs?: number, key = 'x') => {
  return { input: { op: 'write', value, key }, startMs, endMs }
}
const read = (output: number, startMs: number, endMs?: number, key = 'x') => {
  return { input: { op: 'read', key }, output, startMs, endMs }
}

/** Tries every order, without a cache. */
function isLinearizable(remaining: HistoryOperation[], state: number): boolean {
  if (remaining.every(({ endMs }) => endMs === undefined)) return true
  return remaining.some((operation) => {
    if (remaining.some(({ endMs }) => endMs! < operation.startMs)) return false
    const output = operation.endMs === undefined ? undefined : operation.output
    const result = register.step(state, operation.input, output)
    const others = remaining.filter((other) => other !== operation)
    return result.valid && isLinearizable(others, result.state)
  })
}

function createRandomHistory(random: SeededRandom) {
  return Array.from({ length: 1 + random.below(7) }, () => {
    const op = ['read', 'write', 'cas'][random.below(3)]
    const input = { op, value: random.below(3), expected: random.below(3) }
    const startMs = random.below(10)
    const endMs = random.chance(0.25) ? undefined : startMs + random.below(6)
    return { input, output: op === 'read' ? random.below(3) : random.chance(0.5), startMs, endMs }
  })
}

test('agrees with brute force on small random histories, and reports a valid partial order', () => {
  const random = new SeededRandom(1, 1)
  let violations = 0
  for (let round = 0; round < 3_000; round++) {
    const history = createRandomHistory(random)
    const { linearizable, violation } = checkLinearizability(history, register)
    expect(linearizable, JSON.stringify(history)).toBe(isLinearizable(history, 0))
    if (violation === undefined) continue
    violations++
    let state = 0
    for (const { input, output, endMs } of violation.placed.map((index) => history[index]!)) {
      const result = register.step(state, input, endMs === undefined ? undefined : output)
      expect(result.valid).toBe(true)
      state = result.state
    }
    expect(state).toBe(violation.state)
    const { endMs } = history[violation.index]!
    const earlier = history.flatMap((other, index) => (other.endMs! < endMs! ? [index] : []))
    expect(violation.placed).toEqual(expect.arrayContaining(earlier))
    expect(violation.placed).not.toContain(violation.index)
  }
  expect(violations).toBeGreaterThan(600)
  expect(violations).toBeLessThan(2_400)
})

test('names a stale read that follows a fresh one', () => {
  const history = [write(1, 0, 100), read(1, 10, 20), read(0, 30, 40), read(1, 110, 120)]
  expect(checkLinearizability(history, register)).toEqual({
    linearizable: false,
    violation: { index: 2, key: undefined, placed: [0, 1], state: 1 },
  })
})

test('lets an operation with an unknown outcome take effect at any later time, or never', () => {
  const check = (...reads: HistoryOperation[]) =>
    checkLinearizability([write(1, 10), ...reads], register).linearizable
  expect(check(read(0, 20, 30), read(1, 900, 910))).toBe(true)
  expect(check(read(0, 20, 30), read(0, 900, 910))).toBe(true)
  expect(check(read(1, 0, 5))).toBe(false)
  expect(check(read(1, 20, 30), read(0, 900, 910))).toBe(false)
})

test('checks each key separately and reports positions in the whole history', () => {
  const options = { key: (input: { key: string }) => input.key }
  const history = [write(1, 0, 1, 'a'), write(2, 2, 3, 'b'), read(1, 4, 5, 'a')]
  expect(checkLinearizability(history, register).linearizable).toBe(false)
  expect(checkLinearizability(history, register, options)).toEqual({ linearizable: true })
  const { violation } = checkLinearizability([...history, read(0, 6, 7, 'b')], register, options)
  expect(violation).toEqual({ index: 3, key: 'b', placed: [1], state: 2 })
})

test('gives no verdict once the step limit is reached', () => {
  const history = [...Array.from({ length: 20 }, (_, n) => write(n, 0, 10)), read(-1, 20, 30)]
  const result = checkLinearizability(history, register, { maxSteps: 1_000 })
  expect(result).toEqual({ linearizable: undefined })
})

test('checks a long history with many timeouts within the step limit', () => {
  const history = Array.from({ length: 1_000 }, (_, n) => [
    write(n, 10 * n, 10 * n + 4),
    read(n, 10 * n + 5, 10 * n + 9),
    ...(n % 100 === 0 ? [write(-n - 1, 10 * n)] : []),
  ]).flat()
  expect(checkLinearizability(history, register, { maxSteps: 30_000 }).linearizable).toBe(true)
  const stale = [...history, read(7, 60_000, 60_001)]
  expect(checkLinearizability(stale, register).violation?.index).toBe(history.length)
})

test('encodes different states differently', () => {
  const states = [
    ...[0, -0, '0', 0n, null, undefined, 'null', Number.NaN, true, new Date(0), [], [[]], [0], {}],
    ...[[undefined], ['a,b'], ['a', 'b'], { a: 1 }, { a: '1' }, new Set([0]), new Map([[0, 0]])],
  ]
  expect(new Set(states.map(encodeState)).size).toBe(states.length)
  expect(encodeState({ a: 1, b: 2 })).toBe(encodeState({ b: 2, a: 1 }))
})

test.each([
  [[{ input: 1 }], register, {}, /operations\[0\]\.startMs must be a finite number/],
  [[write(1, 5, 4)], register, {}, /operations\[0\]\.endMs .* Omit it/],
  [[write(1, 5, null as never)], register, {}, /operations\[0\]\.endMs/],
  [[], {}, {}, /must have a step function/],
  [[write(1, 0, 1)], register, { key: () => undefined }, /key must return a string or a number/],
  [[write(1, 0, 1)], { initial: 0, step: () => true }, {}, /must return \{ valid, state \}/],
  [[write(1, 0, 1)], { initial: new (class {})(), step() {} }, {}, /contains a class instance/],
  [
    [write(1, 0, 1)],
    { initial: [], step: (state: number[]) => ({ valid: state.push(1) > 0, state }) },
    {},
    /modified its state argument/,
  ],
])('explains invalid arguments (%#)', (history, model, options, message) => {
  const check = () => checkLinearizability(history as never, model as never, options as never)
  expect(check).toThrow(message)
})
