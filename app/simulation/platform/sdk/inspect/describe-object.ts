/** Decides what `util.inspect` shows for each kind of object. */
import { Blob, File } from '../../globals/blob.ts'
import { FormData } from '../../globals/form-data.ts'
import { Headers, listHeaderNames } from '../../globals/headers.ts'
import { urlPartNames } from '../../globals/host-functions.ts'
import { Request } from '../../globals/request.ts'
import { Response } from '../../globals/response.ts'
import { URLSearchParams } from '../../globals/url-search-params.ts'
import { formatCount, formatPrimitive, quote } from './format-primitive.ts'

export type Key = string | symbol

export interface ObjectDescription {
  /** The name that replaces the object below the depth limit. */
  readonly name: string
  /** The text of an object that needs no braces unless it has properties, such as a date. */
  readonly base?: string
  /** The text before the opening brace or bracket. */
  readonly prefix?: string
  readonly list?: ArrayLike<unknown>
  readonly items?: Iterable<unknown>
  readonly pairs?: Iterable<readonly [unknown, unknown]>
  /** Replaces contents that are not values, or that JavaScript cannot read. */
  readonly placeholder?: string
  /** The object that has the properties, if it is not the described one. */
  readonly owner?: object
  readonly keys: readonly Key[]
}

/** The classes whose state is in getters, and the getters to show. */
const shownGetters: Readonly<Record<string, readonly string[]>> = {
  URL: [...urlPartNames.slice(0, -1), 'searchParams', 'hash'],
  AbortController: ['signal'],
  AbortSignal: ['aborted'],
}

function listShownGetters(value: object, tag: string): readonly string[] | undefined {
  if (value instanceof File) return ['size', 'type', 'name', 'lastModified']
  if (value instanceof Blob) return ['size', 'type']
  if (value instanceof Request) return ['method', 'url', 'headers', 'redirect']
  if (value instanceof Response)
    return ['status', 'statusText', 'headers', 'bodyUsed', 'ok', 'redirected', 'type', 'url']
  return Object.hasOwn(shownGetters, tag) ? shownGetters[tag] : undefined
}

/** Returns a plain object with the state of a web class, or null for any other object. */
function readWebState(value: object, tag: string): object | null {
  if (value instanceof Headers)
    return Object.fromEntries(listHeaderNames(value).map((name) => [name, value.get(name)]))
  if (value instanceof FormData) {
    const fields = [...value.keys()].map((name) => [name, value.getAll(name)] as const)
    return Object.fromEntries(fields.map(([name, all]) => [name, all.length > 1 ? all : all[0]]))
  }
  const names = listShownGetters(value, tag)
  return names ? Object.fromEntries(names.map((name) => [name, Reflect.get(value, name)])) : null
}

/** Returns null for an object without a prototype. */
function findClassName(value: object): string | null {
  for (let at = Object.getPrototypeOf(value); at !== null; at = Object.getPrototypeOf(at)) {
    const owner: unknown = Object.getOwnPropertyDescriptor(at, 'constructor')?.value
    if (typeof owner === 'function' && owner.name !== '') return owner.name
  }
  return null
}

export const isEnumerable = (value: object, key: Key): boolean =>
  Object.prototype.propertyIsEnumerable.call(value, key)

function describeBytes(bytes: Uint8Array): string {
  const shown = Array.from(bytes.subarray(0, 100), (byte) => byte.toString(16).padStart(2, '0'))
  const omitted = bytes.length - shown.length
  if (omitted > 0) shown.push(`... ${formatCount(omitted, 'more byte')}`)
  return `[Uint8Contents]: <${shown.join(' ')}>, [byteLength]: ${bytes.length}`
}

function describeFunction(value: { name: string }, className: string | null): string {
  if (!/^class\b(?!\s*\()/.test(Function.prototype.toString.call(value)))
    return `[${className ?? 'Function'}${value.name ? `: ${value.name}` : ' (anonymous)'}]`
  const parent = Object.getPrototypeOf(value)?.name
  return `[class ${value.name || '(anonymous)'}${parent ? ` extends ${parent}` : ''}]`
}

function describeError(error: Error, className: string, keys: Key[]): ObjectDescription {
  const name = String(error.name)
  let stack = String(error.stack || Error.prototype.toString.call(error))
  const shown = keys.filter(
    (key) =>
      (key !== 'name' && key !== 'message' && key !== 'stack') || !stack.includes(`${error[key]}`),
  )
  if ('cause' in error && !keys.includes('cause')) shown.push('cause')
  if (Array.isArray(Reflect.get(error, 'errors')) && !keys.includes('errors')) shown.push('errors')
  if (name.endsWith('Error') && name !== className && stack.split(/[:\n]/, 1)[0] === name)
    stack = stack.replace(name, className.includes(name) ? className : `${className} [${name}]`)
  // A stack omits the frames of libraries, but in Node.js it has at least one.
  const base = stack.includes('\n    at ') ? stack : `${stack}\n    at <anonymous>`
  return { name: className, base, keys: shown }
}

export function describeObject(value: object): ObjectDescription {
  const className = findClassName(value)
  const ownTag: unknown = Reflect.get(value, Symbol.toStringTag)
  const tag = typeof ownTag === 'string' && !isEnumerable(value, Symbol.toStringTag) ? ownTag : ''
  const suffix = tag === '' || className?.includes(tag) ? '' : ` [${tag}]`
  const isTemporal = tag === `Temporal.${className}`
  const name = isTemporal ? tag : (className ?? '[Object: null prototype]') + suffix
  const keys = Reflect.ownKeys(value).filter((key) => isEnumerable(value, key))
  const withSize = (size: number): string => `${className}(${size})${suffix} `

  if (Array.isArray(value) || (ArrayBuffer.isView(value) && 'length' in value)) {
    const list = value as ArrayLike<unknown>
    const named = keys.filter((key) => typeof key === 'symbol' || !/^(0|[1-9]\d*)$/.test(key))
    return { name, prefix: name === 'Array' ? '' : withSize(list.length), list, keys: named }
  }
  if (value instanceof Map) return { name, prefix: withSize(value.size), pairs: value, keys }
  if (value instanceof Set) return { name, prefix: withSize(value.size), items: value, keys }
  if (typeof value === 'function') return { name, base: describeFunction(value, className), keys }
  if (value instanceof Error) return describeError(value, className ?? 'Error', keys)
  if (value instanceof RegExp) return { name, base: String(value), keys }
  if (value instanceof Date)
    return { name, base: Number.isNaN(+value) ? 'Invalid Date' : value.toISOString(), keys }
  if (value instanceof String)
    return { name, base: `[String: ${quote(value.valueOf())}]`, keys: [] }
  if (value instanceof Number || value instanceof Boolean)
    return { name, base: `[${name}: ${formatPrimitive(value.valueOf(), 0, 0)}]`, keys }
  const prefix = name === 'Object' ? '' : `${name} `
  if (value instanceof URLSearchParams) return { name, prefix, pairs: value, keys }
  if (value instanceof WeakMap || value instanceof WeakSet)
    return { name, prefix, placeholder: '<items unknown>', keys }
  if (value instanceof ArrayBuffer)
    return { name, prefix, placeholder: describeBytes(new Uint8Array(value)), keys }
  if (tag.endsWith(' Iterator'))
    return { name, prefix: `[${tag}] `, placeholder: '<items unknown>', keys }
  if (value instanceof Promise) return { name, prefix, placeholder: '<state unknown>', keys }
  const owner = readWebState(value, tag)
  return owner === null ? { name, prefix, keys } : { name, prefix, owner, keys: Object.keys(owner) }
}
