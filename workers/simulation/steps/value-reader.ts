/**
 * Reads the values of lab code from outside the realm. It never runs a getter, a proxy's trap, an
 * iterator, or a conversion that lab code has defined.
 */
import { types } from 'node:util'

/** Stands for a value that cannot be read. */
export class Unreadable {
  readonly #text: string
  constructor(text: string) {
    this.#text = text
  }
  /** Unlike `instanceof`, the test for a private field runs no trap. */
  static describe(value: object): string | undefined {
    return #text in value ? value.#text : undefined
  }
}
export const missingValue = new Unreadable('(not initialized)')
const emptySlot = new Unreadable('(empty)')
const getterValue = new Unreadable('(getter)')

export const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null

export interface ObjectContents {
  readonly kind: 'array' | 'map' | 'set' | 'object'
  readonly size: number
  readonly entries: readonly (readonly [key: unknown, value: unknown])[]
}

const { getOwnPropertyDescriptor, getPrototypeOf } = Object
const bindGetter = (owner: object, name: string): ((value: object) => number) =>
  Function.prototype.call.bind(getOwnPropertyDescriptor(owner, name)!.get!)
const getMapSize = bindGetter(Map.prototype, 'size')
const getSetSize = bindGetter(Set.prototype, 'size')
const getTypedLength = bindGetter(getPrototypeOf(Uint8Array.prototype), 'length')
/** Listing the keys of a larger object at every step would dominate the recording. */
const maxListedKeys = 500

function readOwn(object: object, key: PropertyKey): unknown {
  const descriptor = getOwnPropertyDescriptor(object, key)
  if (descriptor === undefined) return missingValue
  return 'value' in descriptor ? descriptor.value : getterValue
}

export class ValueReader {
  readonly #reveal: (value: object, prototype: object | null) => object | undefined
  readonly #fields = new WeakMap<object, Map<string, (instance: object) => unknown>>()
  readonly #largeKeys = new WeakMap<object, string[]>()
  readonly #classNames = new WeakMap<object, string>()

  /** `reveal` returns the data behind one of Orrery's own objects, such as `state`. */
  constructor(reveal: (value: object, prototype: object | null) => object | undefined) {
    this.#reveal = reveal
  }

  addField(prototype: object, name: string, read: (instance: object) => unknown): void {
    this.#fields.set(prototype, (this.#fields.get(prototype) ?? new Map()).set(name, read))
  }

  /** Returns the object itself or the target of `state`, and null for any other proxy. */
  unwrap(value: object): object | null {
    return types.isProxy(value) ? (this.#reveal(value, null) ?? null) : value
  }

  /** Returns an empty string for a plain object or array. `object` must be unwrapped. */
  getClassName(object: object): string {
    const prototype: object | null = getPrototypeOf(object)
    if (prototype === null) return ''
    let name = this.#classNames.get(prototype)
    if (name === undefined) {
      name = this.getFunctionName(this.readProperty(prototype, 'constructor'))
      // An iterator has no constructor, but it or its prototype has a tag.
      for (
        let at: object | null = prototype;
        !name && at && !types.isProxy(at);
        at = getPrototypeOf(at)
      ) {
        const tag = readOwn(at, Symbol.toStringTag)
        if (typeof tag === 'string') name = tag
      }
      name ||= '(anonymous)'
      if (name === 'Object' || name === 'Array') name = ''
      this.#classNames.set(prototype, name)
    }
    return name
  }

  getFunctionName(value: unknown): string {
    const name = typeof value === 'function' && !types.isProxy(value) && readOwn(value, 'name')
    return typeof name === 'string' ? name : ''
  }

  /** Reads an own property or a private field. Returns {@link missingValue} if there is none. */
  readProperty(value: unknown, key: string): unknown {
    const object = isObject(value) || typeof value === 'function' ? this.unwrap(value) : null
    // Reading the stack of an error would call `Error.prepareStackTrace`.
    if (object === null || (key === 'stack' && types.isNativeError(object))) return missingValue
    const field = key[0] === '#' && this.#listFields(object).find(([name]) => name === key)
    return field ? field[1] : readOwn(object, key)
  }

  /**
   * Lists a range of the contents of an unwrapped object. Unless `isExact` is set, a very large
   * plain object keeps the keys that it had when it was last listed, with their current values.
   */
  list(object: object, offset: number, limit: number, isExact = false): ObjectContents {
    const entries: (readonly [unknown, unknown])[] = []
    if (Array.isArray(object) || ArrayBuffer.isView(object)) {
      let size = Array.isArray(object) ? object.length : 0
      if (!Array.isArray(object) && types.isTypedArray(object)) size = getTypedLength(object)
      for (let index = offset; index < Math.min(size, offset + limit); index++) {
        const item = readOwn(object, index)
        entries.push([index, item === missingValue ? emptySlot : item])
      }
      return { kind: 'array', size, entries }
    }
    const hasClass = this.getClassName(object) !== ''
    if (hasClass && (types.isMap(object) || types.isSet(object))) {
      const isMap = types.isMap(object)
      let index = 0
      const items = isMap ? Map.prototype.entries.call(object) : Set.prototype.entries.call(object)
      for (const [key, value] of items) {
        if (entries.length >= limit) break
        if (index >= offset) entries.push([isMap ? key : index, value])
        index++
      }
      return {
        kind: isMap ? 'map' : 'set',
        size: (isMap ? getMapSize : getSetSize)(object),
        entries,
      }
    }
    const source = (hasClass && this.#reveal(object, getPrototypeOf(object))) || object
    let keys = (isExact ? undefined : this.#largeKeys.get(source)) ?? Object.keys(source)
    if (keys.length > maxListedKeys) this.#largeKeys.set(source, keys)
    // The SDK's objects have a second variant of each method, which the compiler calls.
    else if (keys.includes('$query')) keys = keys.filter((key) => key[0] !== '$')
    if (hasClass && types.isNativeError(object))
      keys = [...new Set(['message', ...keys, 'cause'])].filter((key) => Object.hasOwn(object, key))
    const fields = hasClass ? this.#listFields(object) : []
    const size = keys.length + fields.length
    for (let index = offset; index < Math.min(size, offset + limit); index++) {
      const key = keys[index]
      const entry = key === undefined ? fields[index - keys.length]! : [key, readOwn(source, key)]
      if (entry[1] === missingValue && this.#largeKeys.delete(source))
        return this.list(object, offset, limit)
      entries.push(entry as [unknown, unknown])
    }
    return { kind: 'object', size, entries }
  }

  /** Lists the properties of an array, a map, a set, or an error that are not its items. */
  listAddedFields(object: object): [string, unknown][] {
    const isArray = Array.isArray(object)
    if (isArray && object.length > maxListedKeys) return []
    const keys = Object.keys(object).filter((key) => !isArray || !/^\d+$/.test(key))
    const own = keys.map((key): [string, unknown] => [key, this.readProperty(object, key)])
    return [...own, ...this.#listFields(object)]
  }

  #listFields(object: object): [string, unknown][] {
    const fields: [string, unknown][] = []
    for (let at = getPrototypeOf(object); at && !types.isProxy(at); at = getPrototypeOf(at)) {
      for (const [name, read] of this.#fields.get(at) ?? []) {
        try {
          fields.push([name, read(object)])
        } catch {
          // The constructor has not reached this field yet.
        }
      }
    }
    return fields
  }
}
