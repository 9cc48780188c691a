/** Polyfills for JavaScript features that the oldest supported Node.js version lacks. */

type Callback = (value: unknown, index: number) => unknown
interface SetLike {
  readonly size: number
  has(value: unknown): boolean
  keys(): Iterator<unknown>
}

export function installPolyfills(realm: Record<string, unknown>): void {
  defineMissing(Object, {
    groupBy: (items: Iterable<unknown>, keyOf: Callback) => {
      const groups = Object.create(null) as Record<string, unknown[]>
      let index = 0
      for (const item of items) {
        const key = keyOf(item, index++) as string
        if (groups[key] === undefined) groups[key] = []
        groups[key].push(item)
      }
      return groups
    },
  })
  defineMissing(Map, {
    groupBy: (items: Iterable<unknown>, keyOf: Callback) => {
      const groups = new Map<unknown, unknown[]>()
      let index = 0
      for (const item of items) {
        const key = keyOf(item, index++)
        const group = groups.get(key)
        if (group === undefined) groups.set(key, [item])
        else group.push(item)
      }
      return groups
    },
  })
  defineMissing(Promise, { withResolvers, try: attempt })
  // Always use the polyfill, because implementations take different numbers of microtasks to
  // settle.
  defineMissing(Array, { fromAsync }, true)
  defineMissing(Symbol, {
    dispose: Symbol('Symbol.dispose'),
    asyncDispose: Symbol('Symbol.asyncDispose'),
  })
  defineMissing(RegExp, { escape: escapeRegExp })
  defineMissing(Error, { isError })
  defineMissing(Set.prototype, setMethods)
  const iterators = Object.getPrototypeOf(Object.getPrototypeOf([][Symbol.iterator]()))
  defineMissing(iterators, iteratorMethods)
  if (realm.Iterator === undefined)
    defineMissing(realm, { Iterator: createIteratorClass(iterators) })
}

function defineMissing(target: object, members: object, overwrite = false): void {
  for (const [name, value] of Object.entries(members)) {
    if (!overwrite && name in target) continue
    Object.defineProperty(target, name, { value, writable: true, configurable: true })
  }
}

const controlEscapes = new Map([
  ['\t', 't'],
  ['\n', 'n'],
  ['\v', 'v'],
  ['\f', 'f'],
  ['\r', 'r'],
])

function escapeRegExp(text: unknown): string {
  if (typeof text !== 'string') throw new TypeError('input argument must be a string')
  const special = /^[\da-zA-Z]|[\^$\\.*+?()[\]{}|/,\-=<>#&!%:;@~'`"\s\p{Surrogate}]/gu
  return text.replace(special, (char) => {
    if ('^$\\.*+?()[]{}|/'.includes(char)) return `\\${char}`
    if (controlEscapes.has(char)) return `\\${controlEscapes.get(char)}`
    const hex = char.charCodeAt(0).toString(16)
    return hex.length <= 2 ? `\\x${hex.padStart(2, '0')}` : `\\u${hex.padStart(4, '0')}`
  })
}

const objectToString = Object.prototype.toString

/** `toString` reveals the internal error slot, unless the object has a tag that hides it. */
function isError(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  if (Symbol.toStringTag in value) return value instanceof Error
  return objectToString.call(value) === '[object Error]'
}

function withResolvers(this: PromiseConstructor) {
  let resolve: unknown
  let reject: unknown
  const promise = new this((...both) => {
    ;[resolve, reject] = both
  })
  return { promise, resolve, reject }
}

function attempt(
  this: PromiseConstructor,
  task: (...all: unknown[]) => unknown,
  ...all: unknown[]
) {
  return new this((resolve) => resolve(task(...all)))
}

async function fromAsync(items: Iterable<unknown> | ArrayLike<unknown>, change?: Callback) {
  const all: unknown[] = []
  const isIterable = Symbol.iterator in items || Symbol.asyncIterator in items
  for await (const item of isIterable ? (items as Iterable<unknown>) : Array.from(items)) {
    all.push(change === undefined ? item : await change(item, all.length))
  }
  return all
}

/** Iterates over the values of a set or a set-like object. */
const valuesOf = (other: SetLike): Iterable<unknown> => ({ [Symbol.iterator]: () => other.keys() })

const setMethods = {
  union(this: Set<unknown>, other: SetLike) {
    const all = new Set(this)
    for (const value of valuesOf(other)) all.add(value)
    return all
  },
  intersection(this: Set<unknown>, other: SetLike) {
    const [few, many]: [Iterable<unknown>, SetLike] =
      this.size <= other.size ? [this, other] : [valuesOf(other), this]
    const both = new Set()
    for (const value of few) if (many.has(value)) both.add(value)
    return both
  },
  difference(this: Set<unknown>, other: SetLike) {
    const rest = new Set()
    for (const value of this) if (!other.has(value)) rest.add(value)
    return rest
  },
  symmetricDifference(this: Set<unknown>, other: SetLike) {
    const either = new Set(this)
    for (const value of valuesOf(other)) {
      if (this.has(value)) either.delete(value)
      else either.add(value)
    }
    return either
  },
  isSubsetOf(this: Set<unknown>, other: SetLike) {
    for (const value of this) if (!other.has(value)) return false
    return true
  },
  isSupersetOf(this: Set<unknown>, other: SetLike) {
    for (const value of valuesOf(other)) if (!this.has(value)) return false
    return true
  },
  isDisjointFrom(this: Set<unknown>, other: SetLike) {
    for (const value of this) if (other.has(value)) return false
    return true
  },
}

type Values = Iterator<unknown>
/** Wraps an iterator for `for … of`, which also closes it on an early exit. */
const each = (values: Values): Iterable<unknown> => ({ [Symbol.iterator]: () => values })

function assertCallable(callback: unknown): void {
  if (typeof callback !== 'function') throw new TypeError(`${String(callback)} is not a function`)
}

function parseLimit(limit: unknown): number {
  const whole = Math.trunc(Number(limit))
  if (whole >= 0) return whole
  throw new RangeError(`${String(limit)} must be positive`)
}

const iteratorMethods = {
  map(this: Values, change: Callback) {
    assertCallable(change)
    return (function* (values) {
      let index = 0
      for (const value of each(values)) yield change(value, index++)
    })(this)
  },
  filter(this: Values, test: Callback) {
    assertCallable(test)
    return (function* (values) {
      let index = 0
      for (const value of each(values)) if (test(value, index++)) yield value
    })(this)
  },
  flatMap(this: Values, change: Callback) {
    assertCallable(change)
    return (function* (values) {
      let index = 0
      for (const value of each(values)) yield* change(value, index++) as Iterable<unknown>
    })(this)
  },
  take(this: Values, limit: number) {
    let left = parseLimit(limit)
    return (function* (values) {
      if (left === 0) return void values.return?.()
      for (const value of each(values)) {
        yield value
        if (--left === 0) return
      }
    })(this)
  },
  drop(this: Values, limit: number) {
    let left = parseLimit(limit)
    return (function* (values) {
      for (const value of each(values))
        if (left > 0) left--
        else yield value
    })(this)
  },
  reduce(
    this: Values,
    add: (sum: unknown, value: unknown, index: number) => unknown,
    ...from: unknown[]
  ) {
    assertCallable(add)
    let index = 0
    let sum = from[0]
    for (const value of each(this)) {
      sum = index === 0 && from.length === 0 ? value : add(sum, value, index)
      index++
    }
    if (index === 0 && from.length === 0) {
      throw new TypeError('Reduce of a done iterator with no initial value')
    }
    return sum
  },
  toArray(this: Values) {
    return [...each(this)]
  },
  forEach(this: Values, task: Callback) {
    assertCallable(task)
    let index = 0
    for (const value of each(this)) task(value, index++)
  },
  some(this: Values, test: Callback) {
    assertCallable(test)
    let index = 0
    for (const value of each(this)) if (test(value, index++)) return true
    return false
  },
  every(this: Values, test: Callback) {
    assertCallable(test)
    let index = 0
    for (const value of each(this)) if (!test(value, index++)) return false
    return true
  },
  find(this: Values, test: Callback) {
    assertCallable(test)
    let index = 0
    for (const value of each(this)) if (test(value, index++)) return value
    return undefined
  },
}

/** Creates the abstract `Iterator` class, including `Iterator.from`. */
function createIteratorClass(prototype: object): unknown {
  function Iterator(this: object) {
    if (new.target === undefined || new.target === Iterator) {
      throw new TypeError('Abstract class Iterator not directly constructable')
    }
  }
  Object.defineProperty(Iterator, 'prototype', { value: prototype, writable: false })
  defineMissing(Iterator, {
    from: (items: Iterable<unknown> | Values) => {
      const values = Symbol.iterator in items ? items[Symbol.iterator]() : items
      if (values instanceof (Iterator as unknown as new () => object)) return values
      return (function* () {
        yield* each(values)
      })()
    },
  })
  return Iterator
}
