/** `structuredClone`: a deep copy of everything that is data, cycles and all. */
import { DOMException } from './events.ts'

/** Throws a `DataCloneError` for functions, symbols and what has no data to copy. */
export function structuredClone(value: unknown): unknown {
  return copied(value, new Map())
}

function copied(value: unknown, known: Map<object, unknown>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw refusal(String(value))
  if (value === null || typeof value !== 'object') return value
  const before = known.get(value)
  if (before !== undefined) return before
  const keep = <T extends object>(copy: T): T => {
    known.set(value, copy)
    return copy
  }
  if (Array.isArray(value)) {
    const copy = keep(new Array(value.length))
    return Object.assign(copy, fields(value, known))
  }
  if (value instanceof Map) {
    const copy = keep(new Map())
    for (const [key, item] of [...value]) copy.set(copied(key, known), copied(item, known))
    return copy
  }
  if (value instanceof Set) {
    const copy = keep(new Set())
    for (const item of [...value]) copy.add(copied(item, known))
    return copy
  }
  if (value instanceof Date) return keep(new Date(value.getTime()))
  if (value instanceof RegExp) return keep(new RegExp(value.source, value.flags))
  if (value instanceof ArrayBuffer) return keep(value.slice(0))
  if (ArrayBuffer.isView(value)) return keep(viewOf(value, known))
  if (value instanceof Error) return keep(errorOf(value, known))
  if (/^(Promise|WeakMap|WeakSet)$/.test(Object.prototype.toString.call(value).slice(8, -1))) {
    throw refusal(Object.prototype.toString.call(value))
  }
  return Object.assign(keep({}), fields(value, known))
}

const fields = (value: object, known: Map<object, unknown>) =>
  Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copied(item, known)]))

function viewOf(view: ArrayBufferView, known: Map<object, unknown>): ArrayBufferView {
  const { buffer, byteOffset, byteLength } = view
  const bytes = copied(buffer, known) as ArrayBuffer
  const Kind = view.constructor as new (...how: unknown[]) => ArrayBufferView
  const length = (view as Uint8Array).length ?? byteLength
  return new Kind(bytes, byteOffset, length)
}

const classes = { EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError }

/** The standard classes stay what they are, all others become plain errors. */
function errorOf(error: Error, known: Map<object, unknown>): Error {
  const Kind = classes[error.name as keyof typeof classes] ?? Error
  const cause = 'cause' in error ? { cause: copied(error.cause, known) } : undefined
  const copy = new Kind(error.message, cause)
  const { stack } = error
  return Object.defineProperty(copy, 'stack', { value: stack, writable: true, configurable: true })
}

const refusal = (what: string) =>
  new DOMException(`${what.slice(0, 100)} could not be cloned.`, 'DataCloneError')
