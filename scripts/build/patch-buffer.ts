/** Makes the source of the `buffer` package behave as the module of Node.js does. */

const encodeCase = `case 'base64url':
  return base64Slice(this, start, end).replace(/[+]/g, '-').replace(/[/]/g, '_').replace(/=/g, '')`

/** The decoder of the package already accepts both alphabets, with or without padding. */
function addBase64UrlEncoding(source: string): string {
  let count = 0
  const patched = source.replace(/case 'base64':(\s+return base64Slice)?/g, (match, isEncoder) => {
    count++
    return `${isEncoder ? encodeCase : "case 'base64url':"}\n${match}`
  })
  if (count === 4) return patched
  throw new Error(`Cannot patch the buffer package: expected 4 base64 cases, but found ${count}.`)
}

const argumentErrorPattern =
  /new TypeError\(\s+'The (first argument must be one of[^;]+?\(typeof value\)|"value" argument must not be of type number.*)\s+\)/g
const argumentErrorSource = `
function createArgumentError (value, argument = 'first',
  expected = 'of type string or an instance of Buffer, ArrayBuffer, or Array or an Array-like Object') {
  const received = value == null ? value
    : typeof value === 'object' ? 'an instance of ' + value.constructor?.name
    : 'type ' + typeof value + ' (' + (typeof value === 'string' ? "'" + value + "'" : String(value)) + ')'
  const error = new TypeError('The ' + argument + ' argument must be ' + expected + '. Received ' + received)
  return Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' })
}
exports.Blob = Blob
exports.File = File
for (const name of ['readBigUInt64BE', 'readBigUInt64LE', 'writeBigUInt64BE', 'writeBigUInt64LE'])
  Buffer.prototype[name.replace('UInt', 'Uint')] = Buffer.prototype[name]
for (const name of ['copyBytesFrom', 'stringLength'])
  Buffer[name] = () => require('orrery:warnings').refuse('Buffer.' + name + '()', 'Use Buffer.from().')
exports.atob = atob
exports.btoa = btoa
exports.kStringMaxLength = 536870888
exports.constants = { MAX_LENGTH: Number.MAX_SAFE_INTEGER, MAX_STRING_LENGTH: exports.kStringMaxLength }`

const otherArgumentErrors: readonly (readonly [pattern: RegExp, args: string])[] = [
  [
    /new TypeError\(\s+'The "string" argument must be one[^)]+\)/,
    `string, '"string"', 'of type string or an instance of Buffer or ArrayBuffer'`,
  ],
  [
    /(?<=isBuffer\(buf\)\) \{\s+throw )new TypeError\('"list"[^)]+\)/,
    `buf, '"list[' + i + ']"', 'an instance of Buffer or Uint8Array'`,
  ],
]

/** `Buffer.from` of a missing header is a common failure, and handlers test its code. */
function addArgumentErrorCode(source: string): string {
  if (source.match(argumentErrorPattern)?.length !== 3)
    throw new Error('Cannot patch the buffer package: expected 3 errors about the first argument.')
  let patched = source.replace(argumentErrorPattern, 'createArgumentError(value)')
  for (const [pattern, args] of otherArgumentErrors) {
    if (!pattern.test(patched)) throw new Error(`Cannot patch the buffer package: no ${pattern}.`)
    patched = patched.replace(pattern, `createArgumentError(${args})`)
  }
  return patched + argumentErrorSource
}

const subclassSource = `
const BufferArray = class Buffer extends Uint8Array {}
BufferArray.prototype.constructor = Buffer
Buffer.prototype = BufferArray.prototype
`

/** As in Node.js, buffers come from a subclass, because changing each prototype is slow. */
function createBuffersFromSubclass(source: string): string {
  if (source.match(/buf = new Uint8Array/g)?.length !== 4)
    throw new Error('Cannot patch the buffer package: expected 4 places that create a buffer.')
  return source
    .replace('exports.Buffer = Buffer', (line) => line + subclassSource)
    .replaceAll('buf = new Uint8Array', 'buf = new BufferArray')
    .replaceAll('Object.setPrototypeOf(buf, Buffer.prototype)', '')
}

/** For a shorter text, a call to the host takes longer than the package's own loop. */
const minNativeLength = 256

/** Each function first tries a shortcut. Invalid text and truncated writes take the usual path. */
const shortcuts: readonly (readonly [start: string, shortcut: string])[] = [
  [
    'function utf8ToBytes (string, units) {\n  units = units || Infinity',
    `if (string.length >= ${minNativeLength} && string.isWellFormed()) {
      const encoded = new NativeEncoder().encode(string)
      if (encoded.length <= units) return encoded
    }`,
  ],
  [
    'function utf8Slice (buf, start, end) {',
    `if (end - start >= ${minNativeLength}) {
      const decoder = new NativeDecoder('utf-8', { fatal: true, ignoreBOM: true })
      try {
        return decoder.decode(buf.subarray(start, end))
      } catch {}
    }`,
  ],
  [
    'function blitBuffer (src, dst, offset, length) {',
    `if (src instanceof Uint8Array) {
      const copied = src.subarray(0, Math.min(length, dst.length - offset))
      dst.set(copied, offset)
      return copied.length
    }`,
  ],
]

const nativeCodecSource = `
const NativeEncoder = TextEncoder
const NativeDecoder = TextDecoder`

/** The package converts UTF-8 one character at a time, which is slow in instrumented code. */
function convertLongTextsNatively(source: string): string {
  let patched = source
  for (const [start, shortcut] of shortcuts) {
    if (!patched.includes(start)) throw new Error(`Cannot patch the buffer package: no ${start}.`)
    patched = patched.replace(start, `${start}\n${shortcut}`)
  }
  return patched + nativeCodecSource
}

export const patchBuffer = (source: string): string =>
  convertLongTextsNatively(
    createBuffersFromSubclass(addArgumentErrorCode(addBase64UrlEncoding(source))),
  )
