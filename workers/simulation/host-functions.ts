/** Implements web platform APIs with Node.js for the realm, which has no access to Node.js. */
import { createHash, pbkdf2Sync, scryptSync } from 'node:crypto'
import { types } from 'node:util'
import {
  type HostFunctions,
  type KeyDerivation,
  urlPartNames,
} from '../../app/simulation/platform/globals/host-functions.ts'
import { matchUrlPattern } from './match-url-pattern.ts'

const encoder = new TextEncoder()
const hashNamePattern = /^(MD5|SHA-(1|256|384|512))$/i

/**
 * Lab code can pass its own objects as byte arrays. Node.js would inspect such an object to build
 * an error message, and would pass host objects to its custom inspection method.
 */
const isBytes = (value: unknown): boolean => types.isUint8Array(value)

/** Reports invalid input as null, so that the realm can throw an error of its own. */
function attempt<T>(operation: () => T): T | null {
  try {
    return operation()
  } catch {
    return null
  }
}

export const nodeHostFunctions: Omit<HostFunctions, 'runLua'> = {
  nextTick: (task) => process.nextTick(task),
  url: (text, base, changed) =>
    attempt(() => {
      const url = new URL(text, base)
      if (changed !== undefined) Reflect.set(url, changed[0], changed[1])
      return urlPartNames.map((part) => url[part]).join('\n')
    }),
  urlPattern: matchUrlPattern,
  encode: (text, into) =>
    typeof text === 'string' && isBytes(into)
      ? (attempt(() => encoder.encodeInto(text, into).written) ?? 0)
      : 0,
  decoder: (encoding, { fatal = false, ignoreBOM = false }) =>
    attempt(() => {
      const decoder = new TextDecoder(encoding, { fatal: !!fatal, ignoreBOM: !!ignoreBOM })
      const decode = (bytes: Uint8Array | undefined, stream: boolean) =>
        bytes === undefined || isBytes(bytes)
          ? attempt(() => decoder.decode(bytes, { stream }))
          : null
      return { encoding: decoder.encoding, decode }
    }),
  digest: (name, bytes, into) =>
    attempt(() => {
      if (typeof name !== 'string' || !hashNamePattern.test(name) || !isBytes(bytes)) return 0
      const digest = createHash(name.replace('-', '')).update(bytes).digest()
      // Lab code can replace `into.set`, which would then receive the host's buffer.
      Uint8Array.prototype.set.call(into, digest)
      return digest.length
    }) ?? 0,
  deriveKey(method, password, salt, into) {
    try {
      if (![password, salt, into].every(isBytes)) return 'ERR_INVALID_ARG_TYPE\nExpected bytes'
      const how = JSON.parse(method) as KeyDerivation
      // The getter of the host ignores a `length` that lab code has defined.
      const size = Reflect.get(Uint8Array.prototype, 'length', into)
      const key =
        'scrypt' in how
          ? scryptSync(password, salt, size, how.scrypt)
          : pbkdf2Sync(password, salt, how.iterations, size, how.digest.replace('-', ''))
      Uint8Array.prototype.set.call(into, key)
      return null
    } catch (error) {
      // The details that OpenSSL appends depend on its version.
      const { code, message } = error as NodeJS.ErrnoException
      return `${code}\n${message.split(':')[0]}`
    }
  },
}
