/** Compares values by the rules of `assert.deepStrictEqual` and `assert.deepEqual` in Node.js. */

type Properties = Record<PropertyKey, unknown>
type Compare = (a: unknown, b: unknown) => boolean

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
const getTag = (value: object): string => Object.prototype.toString.call(value)
const wrapperClasses = [Date, Number, String, Boolean, BigInt, Symbol]

export function isLooselyEqual(a: unknown, b: unknown): boolean {
  // biome-ignore lint/suspicious/noDoubleEquals: The legacy assertions convert their operands.
  return a == b || Object.is(a, b)
}

export function isDeepEqual(actual: unknown, expected: unknown, isStrict: boolean): boolean {
  /** The pairs that are being compared. A pair that recurs is part of a cycle. */
  const ancestors: [object, object][] = []
  const listKeys = (value: object): PropertyKey[] =>
    Reflect.ownKeys(value).filter(
      (key) =>
        (isStrict || typeof key === 'string') &&
        Object.prototype.propertyIsEnumerable.call(value, key),
    )
  const haveEqualProperties = (a: object, b: object): boolean => {
    const [keys, otherKeys] = [listKeys(a), new Set(listKeys(b))]
    return (
      keys.length === otherKeys.size &&
      keys.every(
        (key) => otherKeys.has(key) && compare((a as Properties)[key], (b as Properties)[key]),
      )
    )
  }
  const compare: Compare = (a, b) => {
    if (isObject(a) !== isObject(b)) return false
    if (!isObject(a) || !isObject(b)) return isStrict ? Object.is(a, b) : isLooselyEqual(a, b)
    if (a === b || ancestors.some((pair) => pair[0] === a && pair[1] === b)) return true
    if (getTag(a) !== getTag(b)) return false
    if (isStrict && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false
    ancestors.push([a, b])
    const isEqual = haveEqualContents(a, b, compare) && haveEqualProperties(a, b)
    ancestors.pop()
    return isEqual
  }
  return compare(actual, expected)
}

/** Compares the state that is not stored in enumerable properties. Both values have one type. */
function haveEqualContents(a: object, b: object, compare: Compare): boolean {
  if (Array.isArray(a)) return a.length === (b as unknown[]).length
  if (a instanceof Error) {
    const keys = ['name', 'message', 'cause', 'errors']
    return keys.every((key) => compare(Reflect.get(a, key), Reflect.get(b, key)))
  }
  if (a instanceof Map || a instanceof Set) {
    const unmatched = [...(b as Iterable<unknown>)]
    if (a.size !== unmatched.length) return false
    return [...a].every((entry) => {
      const index = unmatched.findIndex((other) => compare(entry, other))
      return index >= 0 && unmatched.splice(index, 1).length === 1
    })
  }
  if (a instanceof ArrayBuffer) return compare(new Uint8Array(a), new Uint8Array(b as ArrayBuffer))
  const { URL } = globalThis as unknown as { URL: new () => object }
  if (a instanceof RegExp || a instanceof URL) return String(a) === String(b)
  if (wrapperClasses.some((type) => a instanceof type)) return Object.is(a.valueOf(), b.valueOf())
  return true
}
