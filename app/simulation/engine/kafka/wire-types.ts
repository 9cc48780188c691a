/** The primitive types of Kafka's protocol, and the arrays and structures that combine them. */
import { fromUtf8, toByteString, toUtf8 } from '../sockets/utf8.ts'

export class ByteReader {
  /** The version of the API whose message is read. */
  readonly version: number
  readonly #bytes: Uint8Array
  #position = 0

  constructor(bytes: Uint8Array, version = 0) {
    this.#bytes = bytes
    this.version = version
  }

  get remainingBytes(): number {
    return this.#bytes.length - this.#position
  }

  readByte(): number {
    return this.#bytes[this.#advance(1)]!
  }

  readBytes(length: number): Uint8Array {
    return this.#bytes.subarray(this.#advance(length), this.#position)
  }

  /** Returns the previous position. */
  #advance(length: number): number {
    if (!(length <= this.remainingBytes)) throw new RangeError('The message ends inside a field.')
    this.#position += length
    return this.#position - length
  }
}

export class ByteWriter {
  /** The version of the API whose message is written. */
  readonly version: number
  #bytes = new Uint8Array(128)
  #length = 0

  constructor(version = 0) {
    this.version = version
  }

  writeByte(value: number): void {
    this.#reserve(1)
    this.#bytes[this.#length++] = value
  }

  writeBytes(bytes: Uint8Array): void {
    this.#reserve(bytes.length)
    this.#bytes.set(bytes, this.#length)
    this.#length += bytes.length
  }

  finish(): Uint8Array {
    return this.#bytes.subarray(0, this.#length)
  }

  #reserve(length: number): void {
    if (this.#length + length <= this.#bytes.length) return
    const larger = new Uint8Array(2 * (this.#length + length))
    larger.set(this.#bytes)
    this.#bytes = larger
  }
}

export interface WireType<Value> {
  read(reader: ByteReader): Value
  write(writer: ByteWriter, value: Value): void
}
export type WireValue<Type> = Type extends WireType<infer Value> ? Value : never

/** Throws a RangeError if the bytes end too early. */
export const decode = <Value>(type: WireType<Value>, bytes: Uint8Array, version = 0): Value =>
  type.read(new ByteReader(bytes, version))

export function encode<Value>(type: WireType<Value>, value: NoInfer<Value>): Uint8Array {
  const writer = new ByteWriter()
  type.write(writer, value)
  return writer.finish()
}

/** A signed big-endian integer of at most four bytes. */
const defineInteger = (size: number): WireType<number> => ({
  read(reader) {
    let value = (reader.readByte() << 24) >> 24
    for (let i = 1; i < size; i++) value = (value << 8) | reader.readByte()
    return value
  },
  write(writer, value) {
    for (let i = size - 1; i >= 0; i--) writer.writeByte(value >> (8 * i))
  },
})

export const int8 = defineInteger(1)
export const int16 = defineInteger(2)
export const int32 = defineInteger(4)

/** Offsets and timestamps are small enough to be exact as numbers. */
export const int64: WireType<number> = {
  read: (reader) => int32.read(reader) * 0x1_0000_0000 + (int32.read(reader) >>> 0),
  write(writer, value) {
    int32.write(writer, Math.floor(value / 0x1_0000_0000))
    int32.write(writer, value)
  },
}

/** A zigzag-encoded integer of variable length, which is both `varint` and `varlong`. */
export const varint: WireType<number> = {
  read(reader) {
    let zigzag = 0
    for (let scale = 1, byte = 0x80; byte >= 0x80; scale *= 0x80) {
      byte = reader.readByte()
      zigzag += (byte & 0x7f) * scale
    }
    return zigzag % 2 === 0 ? zigzag / 2 : -(zigzag + 1) / 2
  },
  write(writer, value) {
    let zigzag = value < 0 ? -2 * value - 1 : 2 * value
    for (; zigzag >= 0x80; zigzag = Math.floor(zigzag / 0x80))
      writer.writeByte(0x80 | (zigzag % 0x80))
    writer.writeByte(zigzag)
  },
}

/** Bytes that follow their length, which is -1 for null. */
export const defineNullableBytes = (lengthType: WireType<number>): WireType<Uint8Array | null> => ({
  read(reader) {
    const length = lengthType.read(reader)
    return length < 0 ? null : reader.readBytes(length)
  },
  write(writer, value) {
    lengthType.write(writer, value?.length ?? -1)
    if (value !== null) writer.writeBytes(value)
  },
})

/** A type that is stored as another one. */
export const convert = <Stored, Value>(
  type: WireType<Stored>,
  fromStored: (stored: Stored) => Value,
  toStored: (value: Value) => Stored,
): WireType<Value> => ({
  read: (reader) => fromStored(type.read(reader)),
  write: (writer, value) => type.write(writer, toStored(value)),
})

/** A field that earlier versions of its API lack. In those, it is read as `fallback`. */
export const since = <Value>(
  version: number,
  type: WireType<Value>,
  fallback: NoInfer<Value>,
): WireType<Value> => ({
  read: (reader) => (reader.version < version ? fallback : type.read(reader)),
  write(writer, value) {
    if (writer.version >= version) type.write(writer, value)
  },
})

/** A field whose value is ignored when it is read, and always the same when it is written. */
export const constant = <Value>(
  type: WireType<Value>,
  value: NoInfer<Value>,
  firstVersion = 0,
): WireType<undefined> =>
  convert(
    since(firstVersion, type, value),
    () => undefined,
    () => value,
  )

/** Bytes that are not UTF-8 become one character each. */
export const toText = (value: Uint8Array): string => fromUtf8(value) ?? toByteString(value)

export const boolean = convert(int8, Boolean, Number)
export const bytes = convert(
  defineNullableBytes(int32),
  (stored) => stored ?? new Uint8Array(0),
  (value) => value,
)
export const nullableString = convert(
  defineNullableBytes(int16),
  (stored) => stored && toText(stored),
  (value) => (value === null ? null : toUtf8(value)),
)
export const string = convert(nullableString, (stored) => stored ?? '', String)

export const nullableArray = <Item>(
  item: WireType<Item>,
  lengthType = int32,
): WireType<Item[] | null> => ({
  read(reader) {
    const length = lengthType.read(reader)
    if (length < 0) return null
    const items: Item[] = []
    while (items.length < length) items.push(item.read(reader))
    return items
  },
  write(writer, items) {
    lengthType.write(writer, items?.length ?? -1)
    for (const value of items ?? []) item.write(writer, value)
  },
})

/** A null array is read as an empty one. */
export const array = <Item>(item: WireType<Item>, lengthType = int32): WireType<Item[]> =>
  convert(
    nullableArray(item, lengthType),
    (stored) => stored ?? [],
    (items) => items,
  )

/** The values of a structure's fields, except for the constant ones. */
export type StructValue<Fields> = {
  [Name in keyof Fields as WireValue<Fields[Name]> extends undefined ? never : Name]: WireValue<
    Fields[Name]
  >
}

export function struct<Fields extends Record<string, WireType<unknown>>>(
  fields: Fields,
): WireType<StructValue<Fields>> {
  const entries = Object.entries(fields)
  return {
    read(reader) {
      const value: Record<string, unknown> = {}
      for (const [name, type] of entries) value[name] = type.read(reader)
      return value as never
    },
    write(writer, value) {
      for (const [name, type] of entries) type.write(writer, value[name as never])
    },
  }
}
