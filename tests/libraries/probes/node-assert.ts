import assert from 'node:assert'
import strict from 'node:assert/strict'
import { catchCode, fail, settle } from './support.ts'

class Point {
  x = 1
}

function createCycle(value: number): object {
  const node: Record<string, unknown> = { value }
  node.self = node
  return node
}

const key = Symbol('key')
const pairs: [unknown, unknown][] = [
  [1, 1],
  [1, '1'],
  [0, -0],
  [Number.NaN, Number.NaN],
  [null, undefined],
  [{ a: [1, { b: 2 }] }, { a: [1, { b: 2 }] }],
  [{ a: 1 }, { a: '1' }],
  [{ a: undefined }, { b: undefined }],
  [{ a: 1 }, { a: 1, b: 2 }],
  [{ [key]: 1 }, { [key]: 2 }],
  [[], {}],
  [[], new Array(2)],
  [new Point(), { x: 1 }],
  [new Date(1), new Date(1)],
  [new Date(1), new Date(2)],
  [/a/g, /a/i],
  [new Error('a'), new Error('a')],
  [new Error('a'), new Error('b')],
  [new Set([{ a: 1 }, 2]), new Set([2, { a: 1 }])],
  [new Set([{}, {}]), new Set([{}, 1])],
  [new Map([['a', [1]]]), new Map([['a', [1]]])],
  [new Map([['a', 1]]), new Map([['a', 2]])],
  [Buffer.from('a'), Buffer.from('a')],
  [Buffer.from('a'), new Uint8Array([97])],
  [new Uint8Array([1]).buffer, new Uint8Array([2]).buffer],
  [new URL('http://a/'), new URL('http://b/')],
  [Object(1), Object(2)],
  [createCycle(1), createCycle(1)],
  [createCycle(1), createCycle(2)],
]

function describeFailure(task: () => void): unknown {
  try {
    task()
    return 'passed'
  } catch (error) {
    const { name, message, code, actual, expected, operator } = error as assert.AssertionError
    const isInstance = error instanceof assert.AssertionError
    return { name, message, code, actual, expected, operator, isInstance }
  }
}

function raise(): never {
  throw Object.assign(new RangeError('too large'), { limit: 3 })
}

export async function probe() {
  const comparisons = [
    ...[assert.equal, assert.notEqual, assert.strictEqual, assert.notStrictEqual],
    ...[assert.deepEqual, assert.notDeepEqual, assert.deepStrictEqual, assert.notDeepStrictEqual],
    ...[strict.equal, strict.deepEqual],
  ] as ((a: unknown, b: unknown) => void)[]
  const expectations = [
    ...[RangeError, TypeError, /large/, /small/, { limit: 3 }, { limit: 4 }, { message: /too/ }],
    ...[() => true, () => false, new RangeError('too large'), new Error('too large')],
  ]
  return {
    comparisons: pairs.map(([a, b]) =>
      comparisons.map((compare) => Number(catchCode(() => compare(a, b)) === 'no error')).join(''),
    ),
    expectations: expectations.map((expected) => catchCode(() => assert.throws(raise, expected))),
    failures: [
      () => assert(0, 'must be set'),
      () => assert.ok(1),
      () => assert.ok(false, new TypeError('custom')),
      () => assert.fail(),
      () => assert.equal(1, 2, 'must be equal'),
      () => assert.match('abc', /b/),
      () => assert.doesNotMatch('abc', /b/, 'must not match'),
      () => assert.ifError(new Error('lost')),
      () => assert.throws(() => {}, TypeError),
      () => assert.doesNotThrow(raise),
      () => assert.doesNotThrow(raise, TypeError),
    ].map(describeFailure),
    rejections: [
      await settle(assert.rejects(fail, /unavailable/)),
      await settle(assert.rejects(Promise.resolve())),
      await settle(assert.doesNotReject(fail())),
    ],
    isStrictShared: assert.strict === strict,
  }
}
