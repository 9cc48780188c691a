import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { decodeMessageFrame, encodeMessageFrame } from './message-codec.ts'

/** Generates nested data of every type that the contract can carry, including unusual keys. */
const plainData = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.constant(null),
    fc.constant(undefined),
    fc.boolean(),
    fc.double(),
    fc.bigInt(),
    fc.string({ unit: 'binary' }),
    fc.date({ noInvalidDate: false }),
    fc.uint8Array(),
    fc.array(tie('value')),
    fc.dictionary(
      fc.oneof(fc.string(), fc.constantFrom('__proto__', 'constructor', '0')),
      tie('value'),
      { noNullPrototype: true },
    ),
  ),
})).value

test('round-trips 1,000 random values', async () => {
  await fc.assert(
    fc.property(plainData, (value) => {
      // `toStrictEqual` would treat a key named `__proto__` as the prototype.
      expect(isDeepStrictEqual(decodeMessageFrame(encodeMessageFrame(value)), value)).toBe(true)
    }),
    { numRuns: 1_000, seed: 1 },
  )
})

test('preserves the bytes of a trace part and does not modify the input', () => {
  const part = {
    event: 'trace',
    payload: {
      columns: new Uint8Array([1, 2, 3]),
      payloads: [
        { at: 8, bytes: new Uint8Array([4]) },
        { at: 9, bytes: new Uint8Array() },
      ],
    },
  }
  const before = structuredClone(part)
  expect(decodeMessageFrame(encodeMessageFrame(part))).toStrictEqual(before)
  expect(part).toStrictEqual(before)
})

test('rejects data that cannot be encoded', () => {
  expect(() => encodeMessageFrame({ run: () => 1 })).toThrow('cannot contain a function (at run)')
  let deep: unknown = []
  for (let i = 0; i < 2_000; i++) deep = [deep]
  expect(() => encodeMessageFrame(deep)).toThrow('deeper than 1000')
})

/** Builds a frame with an arbitrary header. */
function buildFrame(header: unknown, attached: readonly number[] = []): Uint8Array {
  const bytes = new TextEncoder().encode(JSON.stringify(header))
  const frame = new Uint8Array(4 + bytes.length + attached.length)
  new DataView(frame.buffer).setUint32(0, bytes.length, true)
  frame.set(bytes, 4)
  frame.set(attached, 4 + bytes.length)
  return frame
}

test.each([
  ['no bytes', new Uint8Array()],
  ['a header that is longer than the frame', new Uint8Array([255, 255, 255, 255, 1])],
  ['a header that is not JSON', new Uint8Array([1, 0, 0, 0, 123])],
  ['a header that is not UTF-8', new Uint8Array([1, 0, 0, 0, 255])],
  ['a header without patches', buildFrame({})],
  ['a patch without a path', buildFrame([null, [7]])],
  ['a patch that overwrites', buildFrame([{ a: 1 }, [[['a'], 'number', '2']]])],
  ['a patch through a prototype', buildFrame([{}, [[['constructor', 'x'], 'number', '2']]])],
  ['a patch for a missing property', buildFrame([{}, [[['__proto__'], 'undefined', '']]])],
  ['a patch of an unknown kind', buildFrame([null, [[[], 'code', '1']]])],
  ['an attachment longer than the frame', buildFrame([null, [[[], 'bytes', 9]]], [1])],
  ['an attachment of negative length', buildFrame([null, [[[], 'bytes', -1]]], [1])],
  ['trailing bytes', buildFrame([null, []], [1])],
])('rejects a frame with %s', (_, frame) => {
  expect(() => decodeMessageFrame(frame)).toThrow()
})
