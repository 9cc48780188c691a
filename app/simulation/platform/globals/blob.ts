/** Implements the standard `Blob` and `File` classes, whose bytes are in memory. */
import { encodeUtf8, installedGlobals } from './installed-globals.ts'
import { createNodeArgumentTypeError } from './node-errors.ts'
import { toUint8Array } from './text-encoding.ts'

interface BlobOptions {
  readonly type?: unknown
  readonly lastModified?: unknown
}

/** Returns the bytes without copying them. */
export let getBlobBytes: (blob: Blob) => Uint8Array

function toBytes(part: unknown): Uint8Array {
  if (part instanceof Blob) return getBlobBytes(part)
  const isBinary = part instanceof ArrayBuffer || ArrayBuffer.isView(part)
  return isBinary ? toUint8Array(part) : encodeUtf8(String(part))
}

export function concatenateParts(parts: Iterable<unknown>): Uint8Array {
  const chunks = Array.from(parts, toBytes)
  const bytes = new Uint8Array(chunks.reduce((size, { length }) => size + length, 0))
  let offset = 0
  for (const chunk of chunks) {
    bytes.set(chunk, offset)
    offset += chunk.length
  }
  return bytes
}

export class Blob {
  readonly #bytes: Uint8Array
  readonly #type: string

  constructor(parts: Iterable<unknown> = [], options?: BlobOptions | null) {
    if (typeof parts !== 'object' || parts?.[Symbol.iterator] === undefined)
      throw createNodeArgumentTypeError('sources', 'a sequence', parts)
    const type = String(options?.type ?? '')
    this.#bytes = concatenateParts(parts)
    this.#type = /[^ -~]/.test(type) ? '' : type.toLowerCase()
  }
  static {
    getBlobBytes = (blob) => blob.#bytes
  }
  get size(): number {
    return this.#bytes.length
  }
  get type(): string {
    return this.#type
  }
  slice(start?: number, end?: number, type?: string): Blob {
    return new Blob([this.#bytes.subarray(start, end)], { type })
  }
  async text(): Promise<string> {
    return new installedGlobals.TextDecoder().decode(this.#bytes)
  }
  async bytes(): Promise<Uint8Array> {
    return this.#bytes.slice()
  }
  async arrayBuffer(): Promise<ArrayBufferLike> {
    return this.#bytes.slice().buffer
  }
  stream(): unknown {
    return new installedGlobals.Response(this).body
  }
  textStream(): unknown {
    return new installedGlobals.Response(this).textStream()
  }
}

export class File extends Blob {
  readonly #name: string
  readonly #lastModified: number

  constructor(parts: Iterable<unknown>, name: unknown, options?: BlobOptions | null) {
    super(parts, options)
    this.#name = String(name)
    this.#lastModified = Number(options?.lastModified ?? Date.now())
  }
  get name(): string {
    return this.#name
  }
  get lastModified(): number {
    return this.#lastModified
  }
}
