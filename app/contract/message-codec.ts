/**
 * Encodes messages as binary WebSocket frames. Values that JSON cannot represent (bytes, bigint,
 * Date, undefined, NaN, −0) survive the round trip.
 *
 *     u32 header length │ header (UTF-8 JSON) │ first attachment │ next attachment …
 *
 * The header is `[value, patches]`. Special values are listed by path instead of tagged inline, so
 * user data cannot be mistaken for a tag and decoding needs only one `JSON.parse`.
 */

/** These globals exist on every host but are not in the ECMAScript type library. */
declare class TextEncoder {
  encode(decoder: string): Uint8Array
}
declare class TextDecoder {
  constructor(label: string, options: { fatal: boolean })
  decode(bytes: Uint8Array): string
}

type Path = readonly (string | number)[]
/** The path and type of a special value, followed by its byte length or its text. */
type Patch =
  | readonly [path: Path, kind: 'bytes', length: number]
  | readonly [path: Path, kind: 'bigint' | 'date' | 'number' | 'undefined', text: string]

const lengthBytes = 4
/** Deeper nesting could overflow the receiver's stack. */
const maxDepth = 1_000

const utf8 = new TextEncoder()
const decoder = new TextDecoder('utf-8', { fatal: true })

class Packer {
  readonly patches: Patch[] = []
  readonly attachments: Uint8Array[] = []
  readonly #path: (string | number)[] = []

  /** Replaces non-JSON values with null. Only containers that hold such values are copied. */
  lift(value: unknown): unknown {
    if (isJson(value)) return value
    switch (typeof value) {
      case 'number':
        return this.#patch('number', Object.is(value, -0) ? '-0' : String(value))
      case 'bigint':
        return this.#patch('bigint', String(value))
      case 'undefined':
        return this.#patch('undefined', '')
      case 'object':
        return this.#liftObject(value as object)
      default:
        throw new TypeError(
          `A message cannot contain a ${typeof value} (at ${this.#path.join('.')})`,
        )
    }
  }

  #liftObject(value: object): unknown {
    if (value instanceof Uint8Array) {
      this.attachments.push(value)
      this.patches.push([[...this.#path], 'bytes', value.length])
      return null
    }
    if (value instanceof Date) return this.#patch('date', String(value.getTime()))
    if (this.#path.length >= maxDepth) {
      throw new RangeError(`A message cannot be nested deeper than ${maxDepth} levels.`)
    }
    return Array.isArray(value) ? this.#liftArray(value) : this.#liftRecord(value)
  }

  #liftArray(array: readonly unknown[]): unknown {
    let copy: unknown[] | undefined
    for (let i = 0; i < array.length; i++) {
      const item = array[i]
      if (isJson(item)) continue
      const lifted = this.#liftAt(i, item)
      if (lifted !== item) {
        copy ??= array.slice()
        copy[i] = lifted
      }
    }
    return copy ?? array
  }

  #liftRecord(record: object): unknown {
    let copy: Record<string, unknown> | undefined
    for (const key of Object.keys(record)) {
      const item = (record as Record<string, unknown>)[key]
      if (isJson(item)) continue
      const lifted = this.#liftAt(key, item)
      if (lifted !== item) {
        copy ??= Object.fromEntries(Object.entries(record))
        define(copy, key, lifted)
      }
    }
    return copy ?? record
  }

  #liftAt(step: string | number, value: unknown): unknown {
    this.#path.push(step)
    const lifted = this.lift(value)
    this.#path.pop()
    return lifted
  }

  #patch(kind: Exclude<Patch[1], 'bytes'>, value: string): null {
    this.patches.push([[...this.#path], kind, value])
    return null
  }
}

/** The fast path for primitives, which make up most of a message. */
function isJson(value: unknown): boolean {
  const type = typeof value
  if (type === 'number') return Number.isFinite(value) && !Object.is(value, -0)
  return type === 'string' || type === 'boolean' || value === null
}

/** Uses `defineProperty` so that a key named `__proto__` stays an ordinary key. */
function define(holder: object, key: string | number, value: unknown): void {
  Object.defineProperty(holder, key, {
    value,
    writable: true,
    enumerable: true,
    configurable: true,
  })
}

/** Encodes plain data. Throws for a function, a symbol, or more than 1,000 levels of nesting. */
export function encodeMessageFrame(value: unknown): Uint8Array {
  const packer = new Packer()
  const lifted = packer.lift(value)
  const header = utf8.encode(JSON.stringify([lifted, packer.patches]))
  const sizeBytes = packer.attachments.reduce((sum, bytes) => sum + bytes.length, header.length)
  const frame = new Uint8Array(lengthBytes + sizeBytes)
  new DataView(frame.buffer).setUint32(0, header.length, true)
  frame.set(header, lengthBytes)
  let offset = lengthBytes + header.length
  for (const bytes of packer.attachments) {
    frame.set(bytes, offset)
    offset += bytes.length
  }
  return frame
}

/**
 * Decodes a frame from {@link encodeMessageFrame}. Attachments are views into `frame`. The frame is
 * untrusted, and any malformed content throws.
 */
export function decodeMessageFrame(frame: Uint8Array): unknown {
  const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength)
  const headerEnd = lengthBytes + view.getUint32(0, true)
  if (headerEnd > frame.length) throw new RangeError('The frame header is truncated.')
  const header: unknown = JSON.parse(decoder.decode(frame.subarray(lengthBytes, headerEnd)))
  if (!Array.isArray(header) || header.length !== 2 || !Array.isArray(header[1])) {
    throw new TypeError('The frame header must be a [value, patches] array.')
  }
  // Wrapping the value lets a patch of the root be handled like any other patch.
  const root: unknown[] = [header[0]]
  let offset = headerEnd
  for (const patch of header[1] as unknown[]) {
    const [path, kind, content] = Array.isArray(patch) ? patch : []
    if (!Array.isArray(path)) throw new TypeError('A patch has no path.')
    if (kind === 'bytes') {
      const end = offset + Number(content)
      if (!(end >= offset && end <= frame.length))
        throw new RangeError('An attachment is truncated.')
      applyPatch(root, path, frame.subarray(offset, end))
      offset = end
    } else applyPatch(root, path, decodeSpecialValue(kind, String(content)))
  }
  if (offset !== frame.length) throw new RangeError('The frame has unexpected trailing bytes.')
  return root[0]
}

function decodeSpecialValue(kind: unknown, content: string): unknown {
  if (kind === 'undefined') return undefined
  if (kind === 'bigint') return BigInt(content)
  if (kind === 'date') return new Date(Number(content))
  if (kind === 'number') return Number(content)
  throw new TypeError(`Unknown patch kind: ${String(kind)}`)
}

/**
 * Fills only own properties that are null, so a path cannot reach a prototype or overwrite data.
 */
function applyPatch(root: unknown[], path: readonly unknown[], value: unknown): void {
  let holder: object = root
  let step: string | number = 0
  for (const next of path) {
    const inner = getOwnValue(holder, step)
    if (typeof inner !== 'object' || inner === null)
      throw new TypeError('A patch path does not exist.')
    holder = inner
    if (typeof next !== 'string' && typeof next !== 'number')
      throw new TypeError('A patch path must contain only strings and numbers.')
    step = next
  }
  if (getOwnValue(holder, step) !== null)
    throw new TypeError('A patch would overwrite an existing value.')
  define(holder, step, value)
}

function getOwnValue(holder: object, step: string | number): unknown {
  return Object.getOwnPropertyDescriptor(holder, step)?.value
}
