import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { clonePayload } from './clone-payload.ts'

test('returns an equal copy that shares no objects with the original', async () => {
  const leaf = fc.oneof(
    fc.string(),
    fc.double(),
    fc.bigInt(),
    fc.boolean(),
    fc.constant(null),
    fc.constant(undefined),
    fc.date(),
  )
  const { tree } = fc.letrec((tie) => ({
    tree: fc.oneof(
      { maxDepth: 4 },
      leaf,
      fc.array(tie('tree'), { maxLength: 4 }),
      fc.dictionary(fc.string(), tie('tree'), { maxKeys: 4, noNullPrototype: true }),
    ),
  }))
  await fc.assert(
    fc.property(tree, (value) => {
      const before = structuredClone(value)
      const copied = clonePayload(value)
      expect(copied).toEqual(value)
      mutateDeeply(copied)
      expect(value).toEqual(before)
    }),
    { numRuns: 300, seed: 1 },
  )
})

/** Mutates every mutable part of a value. */
function mutateDeeply(value: unknown): void {
  if (value === null || typeof value !== 'object') return
  if (value instanceof Date) value.setTime(0)
  for (const [key, part] of Object.entries(value)) {
    mutateDeeply(part)
    ;(value as Record<string, unknown>)[key] = 'spoilt'
  }
}

const getCloneError = (value: unknown) => {
  try {
    clonePayload(value)
  } catch (error) {
    return (error as TypeError).message
  }
  return 'copied'
}

test('rejects a value that is not plain data and reports its path', () => {
  class Order {}
  const invalid = {
    function: () => {},
    method: { id: 1, send() {} },
    deep: { lines: [{ price: 1 }, { price: Symbol('x') }] },
    map: new Map(),
    instance: { order: new Order() },
    promise: [Promise.resolve()],
    bytes: { body: new Uint8Array(2) },
  }
  const messages = Object.entries(invalid).map(
    ([name, value]) => `${name}: ${getCloneError(value)}`,
  )
  expect(
    messages.map((line) => line.replace(/(A message cannot contain|\. Send only plain.*)/g, '')),
  ).toEqual([
    'function:  a function',
    "method:  a function (at 'send')",
    "deep:  a symbol (at 'lines[1].price')",
    'map:  a Map',
    "instance:  an Order (at 'order')",
    "promise:  a Promise (at '[0]')",
    "bytes:  a Uint8Array (at 'body')",
  ])
})

test('rejects a circular or too deeply nested value', () => {
  const order: { self?: unknown } = {}
  order.self = order
  expect(getCloneError(order)).toBe('A message cannot contain a circular reference.')
  const list: unknown[] = []
  list.push([list])
  expect(getCloneError(list)).toMatch(/circular/)
  let deep: unknown = 1
  for (let i = 0; i < 1e5; i++) deep = [deep]
  expect(getCloneError(deep)).toBe('A message cannot be nested more than 100 levels deep.')
})

test('ignores a __proto__ key instead of changing a prototype', () => {
  const copied = clonePayload(JSON.parse('{ "__proto__": { "polluted": true }, "a": 1 }')) as object
  expect(Object.keys(copied)).toEqual(['a'])
  expect((copied as { polluted?: true }).polluted).toBeUndefined()
})
