/** Implements `orrery/storage`, the clients of the object store and the CDN. */

import { readClockMs } from '../components/component-host.ts'
import {
  defaultContentType,
  defaultTimeoutMs,
  formatObjectPath,
  maxBodyBytes,
  maxKeyLength,
  type StoredObject,
  signRequest,
} from '../components/objects.ts'
import { decodeBase64, installedGlobals } from '../globals/installed-globals.ts'
import { reportRefusal } from '../report-refusal.ts'
import { describeValue } from '../sdk/call-site.ts'
import type { CallError } from '../sdk/errors.ts'
import { countBytes } from '../sdk/http-messages.ts'
import { callComponent, findComponent, readOptions } from './component-connection.ts'
import type { BuiltinModuleContext } from './module-context.ts'
import { refuseUnknownMethods } from './refuse-unknown-methods.ts'

const optionalTexts = ['cacheControl', 'ifMatch', 'ifNoneMatch']
const maxListLimit = 1_000
const maxExpirySeconds = 7 * 24 * 3600

function rejectArgument(caller: string, name: string, expected: string, value: unknown): never {
  const actual = describeValue(value)
  throw reportRefusal(
    new TypeError(`${caller}(): ${name} must be ${expected}, but received ${actual}.`),
  )
}

const checkString = (caller: string, name: string, value: unknown): string =>
  typeof value === 'string' ? value : rejectArgument(caller, name, 'a string', value)

function checkNumber(caller: string, name: string, value: unknown, min: number, max: number) {
  if (typeof value === 'number' && value >= min && value <= max) return value
  return rejectArgument(caller, name, `a number from ${min} to ${max}`, value)
}

/** URLs resolve the segments `.` and `..`, so a key with one could not be downloaded. */
function checkKey(caller: string, key: unknown): string {
  const text = checkString(caller, 'key', key)
  if (text !== '' && text.length <= maxKeyLength && !/(^|\/)\.\.?(\/|$)/.test(text)) return text
  const expected = `1 to ${maxKeyLength} characters without the segments . and ..`
  return rejectArgument(caller, 'key', expected, key)
}

function readTimeoutMs(caller: string, options: unknown): number {
  const { timeoutMs = defaultTimeoutMs } = readOptions(caller, options, ['timeoutMs'])
  return checkNumber(caller, 'timeoutMs', timeoutMs, 1, 3_600_000)
}

function decodeObject(stored: unknown): object | null {
  if (stored === null) return null
  const { body, bodyBase64, ...metadata } = stored as StoredObject
  const text = body ?? new installedGlobals.TextDecoder().decode(decodeBase64(bodyBase64!))
  return { ...metadata, body: text }
}

function createObjectStoreClient(context: BuiltinModuleContext, store: unknown, settings: unknown) {
  const { name } = findComponent(context, 'createObjectStoreClient', 'object-store', store)
  const timeoutMs = readTimeoutMs('createObjectStoreClient', settings)
  const send = (method: string, payload: unknown) =>
    callComponent(context, name, method, payload, timeoutMs)
  return {
    put(key: unknown, content: unknown, options?: unknown) {
      const body = checkString('put', 'body', content)
      const bodyBytes = countBytes(body)
      if (bodyBytes > maxBodyBytes) {
        const problem = `the body exceeds the limit of ${maxBodyBytes} bytes`
        throw reportRefusal(
          new TypeError(`put(): ${problem}. Pass a short body, and set the option sizeBytes.`),
        )
      }
      const given = readOptions('put', options, ['sizeBytes', 'contentType', ...optionalTexts])
      const { sizeBytes = bodyBytes, contentType = defaultContentType } = given
      const texts = optionalTexts.filter((option) => given[option] !== undefined)
      return send('PutObject', {
        key: checkKey('put', key),
        sizeBytes: Math.ceil(checkNumber('put', 'sizeBytes', sizeBytes, bodyBytes, 1e12)),
        contentType: checkString('put', 'contentType', contentType),
        ...Object.fromEntries(texts.map((it) => [it, checkString('put', it, given[it])])),
        body,
      })
    },
    get: (key: unknown) => send('GetObject', checkKey('get', key)).then(decodeObject),
    head: (key: unknown) => send('HeadObject', checkKey('head', key)),
    delete: (key: unknown) => send('DeleteObject', checkKey('delete', key)),
    list(options?: unknown) {
      const given = readOptions('list', options, ['prefix', 'startAfter', 'limit'])
      const { prefix = '', startAfter = '', limit = maxListLimit } = given
      return send('ListObjects', {
        prefix: checkString('list', 'prefix', prefix),
        startAfter: checkString('list', 'startAfter', startAfter),
        limit: Math.floor(checkNumber('list', 'limit', limit, 1, maxListLimit)),
      })
    },
    getSignedUrl(method: unknown, objectKey: unknown, options?: unknown) {
      const caller = 'getSignedUrl'
      if (method !== 'GET' && method !== 'PUT') {
        return rejectArgument(caller, 'method', "'GET' or 'PUT'", method)
      }
      const key = checkKey(caller, objectKey)
      const { expiresInSeconds = 900 } = readOptions(caller, options, ['expiresInSeconds'])
      const seconds = checkNumber(caller, 'expiresInSeconds', expiresInSeconds, 0, maxExpirySeconds)
      const expires = readClockMs(context) + Math.round(seconds * 1000)
      const signature = signRequest(name, method, key, expires)
      return `http://${name}${formatObjectPath(key)}?expires=${expires}&signature=${signature}`
    },
  }
}

function createCdnClient(context: BuiltinModuleContext, cdn: unknown, settings: unknown) {
  const { name, allReplicas } = findComponent(context, 'createCdnClient', 'cdn', cdn)
  const timeoutMs = readTimeoutMs('createCdnClient', settings)
  // An edge that is down has already lost its cache.
  const ignoreRefusal = (error: CallError): void => {
    if (error.code !== 'refused') throw error
  }
  const purge = (selection: object): Promise<void> => {
    const purges = allReplicas.map((edge) =>
      callComponent(context, edge.name, 'Purge', selection, timeoutMs).catch(ignoreRefusal),
    )
    return Promise.all(purges).then(() => {})
  }
  return {
    getUrl: (key: unknown) => `http://${name}${formatObjectPath(checkKey('getUrl', key))}`,
    purge: (key: unknown) => purge({ key: checkKey('purge', key) }),
    purgePrefix: (prefix: unknown) =>
      purge({ prefix: checkString('purgePrefix', 'prefix', prefix) }),
  }
}

/** Reports the methods and the options that a client does not have. */
function guardClient(methods: Record<string, (...args: unknown[]) => unknown>): object {
  const guarded = Object.entries(methods).map(([name, method]) => [
    name,
    (...args: unknown[]) => {
      // As the callback of `map`, a method receives an index, which is not an option.
      if (typeof args[method.length] === 'object') {
        throw reportRefusal(
          new TypeError(`${name}(): there is no argument ${method.length + 1}. Remove it.`),
        )
      }
      return method(...args)
    },
  ])
  const advice = `Available methods: ${Object.keys(methods).join(', ')}.`
  const explain = (name: string) => `${name}() is not available in the simulation. ${advice}`
  return refuseUnknownMethods(Object.fromEntries(guarded), explain)
}

export function createStorageModule(context: BuiltinModuleContext): object {
  return {
    createObjectStoreClient: (name: unknown, options?: unknown) =>
      guardClient(createObjectStoreClient(context, name, options)),
    createCdnClient: (name: unknown, options?: unknown) =>
      guardClient(createCdnClient(context, name, options)),
  }
}
