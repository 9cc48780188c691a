/**
 * Isolates changes to JavaScript built-ins, such as `Object` and `BigInt.prototype`, between
 * instances. All code in a realm shares one set of built-ins, but each instance must behave like a
 * separate process. An instance's changes are therefore reverted when other code runs and reapplied
 * when the instance resumes.
 *
 * The compiler marks the target of each assignment (`$b(target).key = value`), and functions that
 * write without an assignment mark their target themselves. Objects that are never written to are
 * not tracked.
 */

type Key = string | symbol
/** An object's own properties, plus its prototype under {@link prototypeKey}. */
type Snapshot = Map<Key, PropertyDescriptor>
/** One owner's changed properties, by object. An undefined descriptor means a deleted property. */
type Changes = Map<object, Map<Key, PropertyDescriptor | undefined>>

const prototypeKey = Symbol('prototype')
const { defineProperty, deleteProperty, getPrototypeOf, ownKeys, setPrototypeOf } = Reflect
const { getOwnPropertyDescriptor } = Reflect

const builtins = new Set<unknown>()
const changes = new WeakMap<object, Changes>()
/** The original state of each object that the current owner might have changed. */
const snapshots = new Map<object, Snapshot>()
let owner: object | null = null
let getCurrentOwner: () => object | null = () => null
/** The built-ins that the engine also uses and that have not been written to yet. */
const engineBuiltins = new Set<object>()

/** Returns values that lead to the built-ins that have no global name. */
const createUnnamedBuiltinRoots = (): unknown[] => [
  // Every error has the same accessors for `stack`.
  new Error(),
  function* () {},
  async () => {},
  async function* () {},
  [].values(),
  [].values().drop(0),
  Iterator.from({ next: () => ({ value: null }) }),
  new Map().values(),
  new Set().values(),
  ''[Symbol.iterator](),
  ''.matchAll(/./g),
]

/** Registers the unnamed built-ins and every object that is reachable from `roots`. */
export function registerBuiltinObjects(roots: readonly unknown[]): void {
  const pending = [...roots, ...createUnnamedBuiltinRoots()]
  while (pending.length > 0) {
    const builtin = pending.pop()
    if (builtin === null || (typeof builtin !== 'object' && typeof builtin !== 'function')) continue
    if (builtins.has(builtin)) continue
    builtins.add(builtin)
    pending.push(getPrototypeOf(builtin))
    for (const key of ownKeys(builtin)) {
      const { value, get, set } = getOwnPropertyDescriptor(builtin, key)!
      for (const part of [value, get, set]) if (part !== undefined) pending.push(part)
    }
  }
}

export const isBuiltinObject = (object: object): boolean => builtins.has(object)

/**
 * Marks an object that is about to be written to, and returns it. An owner's first write identifies
 * the owner through the callback that was passed to {@link installBuiltinIsolation}.
 */
export function trackBuiltinWrite<T>(target: T): T {
  if (builtins.has(target) && !snapshots.has(target as object)) {
    if (snapshots.size === 0) owner = getCurrentOwner()
    if (engineBuiltins.delete(target as object)) lockMethods(target as object)
    snapshots.set(target as object, takeSnapshot(target as object))
  }
  return target
}

/** Methods that real code replaces and that the engine does not depend on. */
const replaceable = new Set<Key>(
  'constructor toString toLocaleString valueOf toJSON random now'.split(' '),
)

/**
 * Prevents replacement of the methods that the engine depends on. New properties can still be
 * added. This is deferred until the first write, because V8 does not inline the methods of an
 * object that was locked in this way.
 */
function lockMethods(target: object): void {
  for (const key of ownKeys(target)) {
    if (replaceable.has(key) || typeof key === 'symbol') continue
    const { value, writable } = getOwnPropertyDescriptor(target, key)!
    if (!writable || typeof value !== 'function') continue
    defineProperty(target, key, { writable: false, configurable: false })
  }
}

/** Switches the built-ins to the given owner's version. Null restores the original built-ins. */
export function switchBuiltinPatchesToInstance(next: object | null): void {
  if (next === owner) return
  if (snapshots.size > 0) revertChanges()
  owner = next
  const ownerChanges = next === null ? undefined : changes.get(next)
  if (ownerChanges === undefined) return
  for (const [target, changed] of ownerChanges) {
    snapshots.set(target, takeSnapshot(target))
    applyChanges(target, changed)
  }
}

/** Returns whether the owner has changes that must be hidden from other owners. */
export const hasModifiedBuiltins = (candidate: object): boolean => changes.has(candidate)

function revertChanges(): void {
  const ownerChanges: Changes = new Map()
  for (const [target, before] of snapshots) {
    const after = takeSnapshot(target)
    const changed = diffSnapshots(before, after)
    if (changed.size === 0) continue
    ownerChanges.set(target, changed)
    applyChanges(target, diffSnapshots(after, before))
  }
  snapshots.clear()
  if (owner === null) return
  if (ownerChanges.size > 0) changes.set(owner, ownerChanges)
  else changes.delete(owner)
}

function takeSnapshot(target: object): Snapshot {
  const state: Snapshot = new Map()
  for (const key of ownKeys(target)) state.set(key, getOwnPropertyDescriptor(target, key)!)
  state.set(prototypeKey, { value: getPrototypeOf(target) })
  return state
}

/** Returns the property changes that transform `from` into `to`. */
function diffSnapshots(from: Snapshot, to: Snapshot): Map<Key, PropertyDescriptor | undefined> {
  const changed = new Map<Key, PropertyDescriptor | undefined>()
  for (const key of from.keys()) if (!to.has(key)) changed.set(key, undefined)
  for (const [key, descriptor] of to) {
    const previous = from.get(key)
    const isSame =
      previous !== undefined &&
      Object.is(previous.value, descriptor.value) &&
      previous.get === descriptor.get &&
      previous.set === descriptor.set &&
      previous.writable === descriptor.writable &&
      previous.enumerable === descriptor.enumerable
    if (!isSame) changed.set(key, descriptor)
  }
  return changed
}

function applyChanges(
  target: object,
  changed: ReadonlyMap<Key, PropertyDescriptor | undefined>,
): void {
  for (const [key, descriptor] of changed) {
    if (key === prototypeKey) setPrototypeOf(target, descriptor!.value)
    else if (descriptor === undefined) deleteProperty(target, key)
    else defineProperty(target, key, descriptor)
  }
}

/**
 * Patches the reflective write functions so that they mark their targets. Built-ins cannot be
 * frozen or sealed, because every change must be reversible for the next owner. `getOwner`
 * identifies the running code, and `shared` lists the classes that the engine also uses.
 */
export function installBuiltinIsolation(
  getOwner: () => object | null,
  shared: readonly object[],
): void {
  getCurrentOwner = getOwner
  for (const builtin of shared) {
    engineBuiltins.add(builtin)
    const { prototype } = builtin as { prototype?: object }
    if (prototype !== undefined) engineBuiltins.add(prototype)
  }
  const ofObject = { ...getMethods(Object) }
  replaceMethods(Object, {
    assign: (target: object, ...from: unknown[]) =>
      ofObject.assign!(trackBuiltinWrite(target), ...from),
    setPrototypeOf: (target: object, to: object | null) =>
      ofObject.setPrototypeOf!(trackBuiltinWrite(target), to),
    defineProperty: (target: object, key: Key, descriptor: PropertyDescriptor) =>
      ofObject.defineProperty!(
        trackBuiltinWrite(target),
        key,
        makeConfigurable(target, descriptor),
      ),
    defineProperties(target: object, all: Record<Key, PropertyDescriptor>) {
      if (!builtins.has(target)) return ofObject.defineProperties!(target, all)
      for (const key of ownKeys(all)) {
        if (getOwnPropertyDescriptor(all, key)!.enumerable) {
          ofObject.defineProperty!(
            trackBuiltinWrite(target),
            key,
            makeConfigurable(target, all[key]!),
          )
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
  replaceMethods(Reflect, {
    set: (target: object, key: Key, value: unknown, ...receiver: unknown[]) => {
      trackBuiltinWrite(receiver.length > 0 ? receiver[0] : target)
      return (set as (...all: unknown[]) => boolean)(target, key, value, ...receiver)
    },
    setPrototypeOf: (target: object, to: object | null) =>
      setPrototypeOf(trackBuiltinWrite(target), to),
    deleteProperty: (target: object, key: Key) => deleteProperty(trackBuiltinWrite(target), key),
    defineProperty: (target: object, key: Key, descriptor: PropertyDescriptor) =>
      defineProperty(trackBuiltinWrite(target), key, makeConfigurable(target, descriptor)),
    preventExtensions: (target: object) => builtins.has(target) || preventExtensions(target),
  })
  const { __defineGetter__, __defineSetter__ } = getMethods(Object.prototype)
  replaceMethods(Object.prototype, {
    __defineGetter__(this: unknown, key: Key, get: unknown) {
      __defineGetter__!.call(trackBuiltinWrite(this), key, get)
    },
    __defineSetter__(this: unknown, key: Key, set: unknown) {
      __defineSetter__!.call(trackBuiltinWrite(this), key, set)
    },
  })
}

/** Makes a descriptor for a built-in configurable, so that the change can be reverted. */
function makeConfigurable(target: object, descriptor: PropertyDescriptor): PropertyDescriptor {
  if (!builtins.has(target) || descriptor === null || typeof descriptor !== 'object')
    return descriptor
  return Object.create(descriptor, { configurable: { value: true } })
}

type Methods = Record<string, (...args: unknown[]) => unknown>
const getMethods = (target: object) =>
  Object.fromEntries(
    ownKeys(target).map((key) => [key, getOwnPropertyDescriptor(target, key)!.value]),
  ) as Methods

function replaceMethods(target: object, methods: object): void {
  for (const key of ownKeys(methods)) {
    const value = getOwnPropertyDescriptor(methods, key)!.value
    defineProperty(target, key, { value, writable: true, enumerable: false, configurable: true })
  }
}
