/** Implements `node:crypto`. Hashes are real, and random values derive from the run's seed. */
import { completeOnThreadPool, getHostFunctions } from '../globals/install-globals.ts'
import {
  assertCallbackArgument,
  assertUint32Argument,
  createNodeArgumentTypeError,
} from '../globals/node-errors.ts'
import { toUint8Array } from '../globals/text-encoding.ts'
import { refuseMissingMembers } from '../report-refusal.ts'
import { createKeyDerivations } from './key-derivation.ts'
import type { BuiltinModuleContext } from './module-context.ts'
import { createUnsupportedError, createUnsupportedExports } from './unsupported-api-errors.ts'

interface NodeBuffer extends Uint8Array {
  toString(encoding?: string): string
}
interface BufferClass {
  from(data: string | Uint8Array, encoding?: string): NodeBuffer
  alloc(size: number): NodeBuffer
}
interface WebCrypto {
  readonly subtle: object
  randomUUID(): string
  getRandomValues<T extends ArrayBufferView>(into: T): T
}
interface HashAlgorithm {
  readonly hostName: string
  readonly blockBytes: number
}
type Callback = (error: null, value: unknown) => unknown

const hashAlgorithms: ReadonlyMap<string, HashAlgorithm> = new Map([
  ['md5', { hostName: 'MD5', blockBytes: 64 }],
  ['sha1', { hostName: 'SHA-1', blockBytes: 64 }],
  ['sha256', { hostName: 'SHA-256', blockBytes: 64 }],
  ['sha384', { hostName: 'SHA-384', blockBytes: 128 }],
  ['sha512', { hostName: 'SHA-512', blockBytes: 128 }],
])
const maxDigestBytes = 64
/** `randomInt` draws six bytes, as it does in Node.js. */
const randomIntRange = 2 ** 48

const unsupportedNames = `createCipheriv createDecipheriv createDiffieHellman createECDH
  createPrivateKey createPublicKey createSecretKey createSign createVerify generateKey
  generateKeyPair generateKeyPairSync generateKeySync getCiphers getHashes hkdf hkdfSync
  privateDecrypt privateEncrypt publicDecrypt publicEncrypt randomFill sign verify`.split(/\s+/)

function findHashAlgorithm(name: unknown): HashAlgorithm {
  if (typeof name !== 'string') {
    throw createNodeArgumentTypeError('algorithm', 'of type string', name)
  }
  const algorithm = hashAlgorithms.get(name.toLowerCase().replace('sha-', 'sha'))
  if (algorithm !== undefined) return algorithm
  const advice = `Use one of: ${[...hashAlgorithms.keys()].join(', ')}`
  throw createUnsupportedError(`The hash algorithm '${name}'`, advice)
}

function computeHash({ hostName }: HashAlgorithm, parts: readonly Uint8Array[]): Uint8Array {
  const input = new Uint8Array(parts.reduce((size, part) => size + part.length, 0))
  let offset = 0
  for (const part of parts) {
    input.set(part, offset)
    offset += part.length
  }
  const digest = new Uint8Array(maxDigestBytes)
  return digest.subarray(0, getHostFunctions().digest(hostName, input, digest))
}

/** Follows RFC 2104. */
function computeHmac(
  algorithm: HashAlgorithm,
  secret: Uint8Array,
  parts: readonly Uint8Array[],
): Uint8Array {
  const key = new Uint8Array(algorithm.blockBytes)
  key.set(secret.length > key.length ? computeHash(algorithm, [secret]) : secret)
  const inner = computeHash(algorithm, [key.map((byte) => byte ^ 0x36), ...parts])
  return computeHash(algorithm, [key.map((byte) => byte ^ 0x5c), inner])
}

/** The arguments for which Node.js lists other types than usual in its error. */
const acceptedTypes: Readonly<Record<string, string>> = {
  data: 'Buffer, TypedArray, or DataView',
  key: 'ArrayBuffer, Buffer, TypedArray, DataView, KeyObject, or CryptoKey',
}

function viewBytes(
  argument: string,
  value: unknown,
  expected = 'an instance of ArrayBuffer, Buffer, TypedArray, or DataView',
): Uint8Array {
  if (value instanceof ArrayBuffer || ArrayBuffer.isView(value)) return toUint8Array(value)
  throw createNodeArgumentTypeError(argument, expected, value)
}

function createRangeError(argument: string, expected: string, value: number): RangeError {
  const problem = `The value of "${argument}" is out of range. It must be ${expected}.`
  return Object.assign(new RangeError(`${problem} Received ${value}`), { code: 'ERR_OUT_OF_RANGE' })
}

function areBytesEqual(first: unknown, second: unknown): boolean {
  const [a, b] = [viewBytes('buf1', first), viewBytes('buf2', second)]
  if (a.length === b.length) return a.every((byte, index) => byte === b[index])
  const error = new RangeError('Input buffers must have the same byte length')
  throw Object.assign(error, { code: 'ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH' })
}

export function createCryptoModule(context: BuiltinModuleContext): object {
  const { sim, instance, loadModule } = context
  const webcrypto = (globalThis as unknown as { crypto: WebCrypto }).crypto
  const getBufferClass = (): BufferClass => loadModule('buffer').Buffer as BufferClass
  const copyBytes = (argument: string, value: unknown, encoding?: string): Uint8Array => {
    if (typeof value === 'string') return getBufferClass().from(value, encoding)
    const types = acceptedTypes[argument] ?? 'ArrayBuffer, Buffer, TypedArray, or DataView'
    return Uint8Array.from(viewBytes(argument, value, `of type string or an instance of ${types}`))
  }

  class Hash {
    readonly #compute: (parts: readonly Uint8Array[]) => Uint8Array
    /** The input so far, or null after `digest` was called. */
    #parts: Uint8Array[] | null

    constructor(compute: (parts: readonly Uint8Array[]) => Uint8Array, parts: Uint8Array[] = []) {
      this.#compute = compute
      this.#parts = parts
    }
    #getParts(): Uint8Array[] {
      if (this.#parts !== null) return this.#parts
      throw Object.assign(new Error('Digest already called'), { code: 'ERR_CRYPTO_HASH_FINALIZED' })
    }
    update(data: unknown, encoding?: string): this {
      this.#getParts().push(copyBytes('data', data, encoding))
      return this
    }
    copy(): Hash {
      return new Hash(this.#compute, [...this.#getParts()])
    }
    digest(encoding?: string): NodeBuffer | string {
      const digest = getBufferClass().from(this.#compute(this.#getParts()))
      this.#parts = null
      return encoding && encoding !== 'buffer' ? digest.toString(encoding) : digest
    }
  }

  refuseMissingMembers(
    Hash.prototype,
    'a hash',
    'end pipe read write',
    'Call update() for each chunk.',
  )

  /** Returns the value, or passes it to the callback on the next tick if there is one. */
  const deliver = (value: unknown, callback: unknown): unknown => {
    if (callback === undefined) return value
    assertCallbackArgument(callback)
    const { nextTick } = loadModule('process') as { nextTick(task: () => unknown): void }
    return nextTick(() => (callback as Callback)(null, value))
  }

  const randomFillSync = (target: unknown, offset = 0, size?: number): unknown => {
    const bytes = viewBytes('buf', target)
    const elementBytes = (target as { BYTES_PER_ELEMENT?: number }).BYTES_PER_ELEMENT ?? 1
    assertUint32Argument('offset', offset)
    if (size !== undefined) assertUint32Argument('size', size)
    const start = offset * elementBytes
    const end = size === undefined ? Math.max(start, bytes.length) : start + size * elementBytes
    if (end > bytes.length) throw createRangeError('size + offset', `<= ${bytes.length}`, end)
    webcrypto.getRandomValues(bytes.subarray(start, end))
    return target
  }

  const drawInteger = (min: number, max: number): number => {
    if (!Number.isSafeInteger(min)) throw createNodeArgumentTypeError('min', 'a safe integer', min)
    if (!Number.isSafeInteger(max)) throw createNodeArgumentTypeError('max', 'a safe integer', max)
    if (max <= min) throw createRangeError('max', `greater than the value of "min" (${min})`, max)
    const range = max - min
    if (range >= randomIntRange) throw createRangeError('max - min', `< ${randomIntRange}`, range)
    // Draws above the last multiple of the range are discarded, because they would cause a bias.
    for (;;) {
      const bytes = webcrypto.getRandomValues(new Uint8Array(6))
      const draw = bytes.reduce((value, byte) => value * 256 + byte, 0)
      if (draw < randomIntRange - (randomIntRange % range)) return min + (draw % range)
    }
  }

  const advice = 'Only hashes, HMAC, PBKDF2, scrypt, and random values are supported'
  return {
    ...createUnsupportedExports('crypto', unsupportedNames, advice),
    ...createKeyDerivations(context, {
      copyBytes,
      allocate: (size) => getBufferClass().alloc(size),
      findHashName: (name) => findHashAlgorithm(name).hostName,
    }),
    createHash(name: unknown): Hash {
      const algorithm = findHashAlgorithm(name)
      return new Hash((parts) => computeHash(algorithm, parts))
    },
    hash(name: unknown, data: unknown, encoding = 'hex'): NodeBuffer | string {
      const algorithm = findHashAlgorithm(name)
      return new Hash((parts) => computeHash(algorithm, parts)).update(data).digest(encoding)
    },
    createHmac(name: unknown, key: unknown): Hash {
      const algorithm = findHashAlgorithm(name)
      const secret = copyBytes('key', key)
      return new Hash((parts) => computeHmac(algorithm, secret, parts))
    },
    randomBytes(size: number, callback?: Callback): unknown {
      assertUint32Argument('size', size)
      const bytes = randomFillSync(getBufferClass().alloc(size))
      if (callback === undefined) return bytes
      assertCallbackArgument(callback)
      void Promise.resolve(completeOnThreadPool(bytes))
        .then(() => void callback(null, bytes))
        .catch((error) => sim.uncaught(error, instance, true))
      return undefined
    },
    randomInt: (first: number, second?: number | Callback, callback?: Callback): unknown =>
      second === undefined || typeof second === 'function'
        ? deliver(drawInteger(0, first), second)
        : deliver(drawInteger(first, second), callback),
    randomFillSync,
    randomUUID: (): string => webcrypto.randomUUID(),
    randomUUIDv7(): string {
      // The time replaces the first 48 bits of a random UUID, whose variant bits are the same.
      const time = Date.now().toString(16).padStart(12, '0')
      return `${time.slice(0, 8)}-${time.slice(8)}-7${webcrypto.randomUUID().slice(15)}`
    },
    getRandomValues: (into: ArrayBufferView): unknown => webcrypto.getRandomValues(into),
    // The wrapper keeps instances from sharing a function object.
    timingSafeEqual: (first: unknown, second: unknown): boolean => areBytesEqual(first, second),
    subtle: webcrypto.subtle,
    webcrypto,
  }
}
