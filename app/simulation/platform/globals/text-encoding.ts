/** Implements `TextEncoder` and `TextDecoder` with host functions, as well as `atob` and `btoa`. */
import { DOMException } from './event-target.ts'
import type { HostFunctions, HostTextDecoderOptions } from './host-functions.ts'

const base64Alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

export function createEncodingGlobals(platform: HostFunctions): Record<string, unknown> {
  class TextEncoder {
    get encoding(): string {
      return 'utf-8'
    }
    encode(text: unknown = ''): Uint8Array {
      // Each UTF-16 code unit needs at most three bytes.
      const bytes = new Uint8Array(String(text).length * 3)
      return bytes.slice(0, platform.encode(String(text), bytes))
    }
    encodeInto(text: string, into: Uint8Array): { read: number; written: number } {
      let read = 0
      let written = 0
      for (const character of text) {
        const size = platform.encode(character, into.subarray(written))
        if (size === 0) break
        read += character.length
        written += size
      }
      return { read, written }
    }
  }

  class TextDecoder {
    readonly #decoder: NonNullable<ReturnType<HostFunctions['decoder']>>
    readonly #options: HostTextDecoderOptions

    constructor(encoding: unknown = 'utf-8', options: HostTextDecoderOptions = {}) {
      const decoder = platform.decoder(String(encoding), { ...options })
      if (decoder === null) {
        throw new RangeError(`The "${String(encoding)}" encoding is not supported`)
      }
      this.#decoder = decoder
      this.#options = options
    }
    get encoding(): string {
      return this.#decoder.encoding
    }
    get fatal(): boolean {
      return this.#options.fatal === true
    }
    get ignoreBOM(): boolean {
      return this.#options.ignoreBOM === true
    }
    decode(bytes?: ArrayBuffer | ArrayBufferView, options: { stream?: boolean } = {}): string {
      const text = this.#decoder.decode(
        bytes === undefined ? undefined : toUint8Array(bytes),
        options.stream === true,
      )
      if (text !== null) return text
      const error = new TypeError(`The encoded data was not valid for encoding ${this.encoding}`)
      throw Object.assign(error, { code: 'ERR_ENCODING_INVALID_ENCODED_DATA' })
    }
  }
  return { TextEncoder, TextDecoder, atob, btoa }
}

/** Returns the bytes of a buffer or a view, without copying them. */
export function toUint8Array(data: ArrayBuffer | ArrayBufferView): Uint8Array {
  if (!ArrayBuffer.isView(data)) return new Uint8Array(data)
  return new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
}

function btoa(text: unknown): string {
  const bytes = String(text)
  let encoded = ''
  for (let i = 0; i < bytes.length; i += 3) {
    const [a, b, c] = [0, 1, 2].map((at) => bytes.charCodeAt(i + at))
    if (a! > 255 || b! > 255 || c! > 255) {
      const advice =
        'btoa accepts only characters up to U+00FF. Encode the string with TextEncoder first.'
      throw new RangeError(advice)
    }
    const bits = (a! << 16) | (b! << 8) | c!
    const group = [18, 12, 6, 0].map((shift) => base64Alphabet[(bits >> shift) & 63]!)
    const remaining = bytes.length - i
    encoded +=
      remaining >= 3
        ? group.join('')
        : group
            .slice(0, remaining + 1)
            .join('')
            .padEnd(4, '=')
  }
  return encoded
}

function atob(text: unknown): string {
  const compact = String(text).replace(/[\t\n\f\r ]/g, '')
  const unpadded = compact.length % 4 === 0 ? compact.replace(/==?$/, '') : compact
  if (/[^A-Za-z\d+/]/.test(unpadded))
    throw new DOMException('Invalid character', 'InvalidCharacterError')
  if (unpadded.length % 4 === 1) {
    const message = 'The string to be decoded is not correctly encoded.'
    throw new DOMException(message, 'InvalidCharacterError')
  }
  let bytes = ''
  let bits = 0
  let count = 0
  for (const letter of unpadded) {
    bits = (bits << 6) | base64Alphabet.indexOf(letter)
    count += 6
    if (count < 8) continue
    count -= 8
    bytes += String.fromCharCode((bits >> count) & 255)
  }
  return bytes
}
