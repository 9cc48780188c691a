/**
 * The language's own objects (`Object`, `BigInt.prototype`, …) are one set for all code of a realm,
 * and yet each instance has its own, as processes do: what one writes to them is taken back when
 * another's code runs, and put in place again when its own does.
 *
 * The compiler marks what is written to (`$b(target).key = value`); the functions that write
 * without an assignment mark it themselves. So nothing is watched where nobody writes.
 */

type Key = string | symbol
/** Own properties, and the prototype under {@link above}. */
type State = Map<Key, PropertyDescriptor>
/** Object → what somebody has otherwise there; undefined: taken away. */
type Changes = Map<object, Map<Key, PropertyDescriptor | undefined>>

const above = Symbol('prototype')
const { defineProperty, deleteProperty, getPrototypeOf, ownKeys, setPrototypeOf } = Reflect
const { getOwnPropertyDescriptor } = Reflect

const builtins = new Set<unknown>()
const changes = new WeakMap<object, Changes>()
/** What the present owner may have changed, as it was before. */
const touched = new Map<object, State>()
let owner: object | null = null
let whose: () => object | null = () => null
/** What the engine uses too, and nobody has written to yet. */
const relied = new Set<object>()

/** Makes everything that can be reached from `roots` part of the language. */
export function addBuiltins(roots: readonly unknown[]): void {
  const found = [...roots]
  while (found.length > 0) {
    const one = found.pop()
    if (one === null || (typeof one !== 'object' && typeof one !== 'function')) continue
    if (builtins.has(one)) continue
    builtins.add(one)
    found.push(getPrototypeOf(one))
    for (const key of ownKeys(one)) {
      const { value, get, set } = getOwnPropertyDescriptor(one, key)!
      for (const part of [value, get, set]) if (part !== undefined) found.push(part)
    }
  }
}

/**
 * Marks what is about to be written to, and hands it back. The first mark of an owner asks
 * `installBuiltins`' host who that is.
 */
export function written<T>(target: T): T {
  if (builtins.has(target) && !touched.has(target as object)) {
    if (touched.size === 0) owner = whose()
    if (relied.delete(target as object)) fix(target as object)
    touched.set(target as object, stateOf(target as object))
  }
  return target
}

/** Methods that code replaces in earnest, and the engine does not need. */
const replaceable = new Set<Key>(
  'constructor toString toLocaleString valueOf toJSON random now'.split(' '),
)

/**
 * What the engine relies on cannot be replaced, only added to. Done when somebody first writes to
 * it: V8 inlines no method of an object that was ever changed in this way.
 */
function fix(target: object): void {
  for (const key of ownKeys(target)) {
    if (replaceable.has(key) || typeof key === 'symbol') continue
    const { value, writable } = getOwnPropertyDescriptor(target, key)!
    if (!writable || typeof value !== 'function') continue
    defineProperty(target, key, { writable: false, configurable: false })
  }
}

/** Says whose code runs next; null: nobody's, and the language is as it was. */
export function turnTo(next: object | null): void {
  if (next === owner) return
  if (touched.size > 0) takeBack()
  owner = next
  const own = next === null ? undefined : changes.get(next)
  if (own === undefined) return
  for (const [target, changed] of own) {
    touched.set(target, stateOf(target))
    put(target, changed)
  }
}

/** Whether somebody has changes that others must not see. */
export const isChanged = (who: object): boolean => changes.has(who)

function takeBack(): void {
  const own: Changes = new Map()
  for (const [target, before] of touched) {
    const after = stateOf(target)
    const changed = difference(before, after)
    if (changed.size === 0) continue
    own.set(target, changed)
    put(target, difference(after, before))
  }
  touched.clear()
  if (owner === null) return
  if (own.size > 0) changes.set(owner, own)
  else changes.delete(owner)
}

function stateOf(target: object): State {
  const state: State = new Map()
  for (const key of ownKeys(target)) state.set(key, getOwnPropertyDescriptor(target, key)!)
  state.set(above, { value: getPrototypeOf(target) })
  return state
}

/** What makes `to` of `from`. */
function difference(from: State, to: State): Map<Key, PropertyDescriptor | undefined> {
  const changed = new Map<Key, PropertyDescriptor | undefined>()
  for (const key of from.keys()) if (!to.has(key)) changed.set(key, undefined)
  for (const [key, is] of to) {
    const was = from.get(key)
    const isSame =
      was !== undefined &&
      Object.is(was.value, is.value) &&
      was.get === is.get &&
      was.set === is.set &&
      was.writable === is.writable &&
      was.enumerable === is.enumerable
    if (!isSame) changed.set(key, is)
  }
  return changed
}

function put(target: object, changed: ReadonlyMap<Key, PropertyDescriptor | undefined>): void {
  for (const [key, is] of changed) {
    if (key === above) setPrototypeOf(target, is!.value)
    else if (is === undefined) deleteProperty(target, key)
    else defineProperty(target, key, is)
  }
}

/**
 * Takes everything the realm has by now for the language, and has the functions that write mark
 * what they write to. Nothing of it can be fixed for good: the next owner finds it as it was.
 * `who` tells whose code is running; `shared` are the classes that the engine uses too.
 */
export function installBuiltins(who: () => object | null, shared: readonly object[]): void {
  whose = who
  for (const one of shared) {
    relied.add(one)
    const { prototype } = one as { prototype?: object }
    if (prototype !== undefined) relied.add(prototype)
  }
  const ofObject = { ...methodsOf(Object) }
  replace(Object, {
    assign: (target: object, ...from: unknown[]) => ofObject.assign!(written(target), ...from),
    setPrototypeOf: (target: object, to: object | null) =>
      ofObject.setPrototypeOf!(written(target), to),
    defineProperty: (target: object, key: Key, how: PropertyDescriptor) =>
      ofObject.defineProperty!(written(target), key, loose(target, how)),
    defineProperties(target: object, all: Record<Key, PropertyDescriptor>) {
      if (!builtins.has(target)) return ofObject.defineProperties!(target, all)
      for (const key of ownKeys(all)) {
        if (getOwnPropertyDescriptor(all, key)!.enumerable) {
          ofObject.defineProperty!(written(target), key, loose(target, all[key]!))
        }
      }
      return target
    },
    freeze: (target: object) => (builtins.has(target) ? target : ofObject.freeze!(target)),
    seal: (target: object) => (builtins.has(target) ? target : ofObject.seal!(target)),
    preventExtensions: (target: object) =>
      builtins.has(target) ? target : ofObject.preventExtensions!(target),
  })
  const { set, preventExtensions } = Reflect
  replace(Reflect, {
    set: (target: object, key: Key, value: unknown, ...receiver: unknown[]) => {
      written(receiver.length > 0 ? receiver[0] : target)
      return (set as (...all: unknown[]) => boolean)(target, key, value, ...receiver)
    },
    setPrototypeOf: (target: object, to: object | null) => setPrototypeOf(written(target), to),
    deleteProperty: (target: object, key: Key) => deleteProperty(written(target), key),
    defineProperty: (target: object, key: Key, how: PropertyDescriptor) =>
      defineProperty(written(target), key, loose(target, how)),
    preventExtensions: (target: object) => builtins.has(target) || preventExtensions(target),
  })
  const { __defineGetter__, __defineSetter__ } = methodsOf(Object.prototype)
  replace(Object.prototype, {
    __defineGetter__(this: unknown, key: Key, get: unknown) {
      __defineGetter__!.call(written(this), key, get)
    },
    __defineSetter__(this: unknown, key: Key, set: unknown) {
      __defineSetter__!.call(written(this), key, set)
    },
  })
}

/** A property as asked for, but for one thing: it can be taken back. */
function loose(target: object, how: PropertyDescriptor): PropertyDescriptor {
  if (!builtins.has(target) || how === null || typeof how !== 'object') return how
  return Object.create(how, { configurable: { value: true } })
}

type Methods = Record<string, (...args: unknown[]) => unknown>
const methodsOf = (target: object) =>
  Object.fromEntries(
    ownKeys(target).map((key) => [key, getOwnPropertyDescriptor(target, key)!.value]),
  ) as Methods

function replace(target: object, methods: object): void {
  for (const key of ownKeys(methods)) {
    const value = getOwnPropertyDescriptor(methods, key)!.value
    defineProperty(target, key, { value, writable: true, enumerable: false, configurable: true })
  }
}
