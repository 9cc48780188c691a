/** Reads and writes the field types of AMQP 0-9-1, with RabbitMQ's type codes in tables. */
import { fromUtf8, toByteString, toUtf8 } from '../sockets/utf8.ts'

/** A value that JavaScript has no type for has a `!` property, as in amqplib. */
export type FieldValue = string | number | boolean | null | readonly FieldValue[] | FieldTable
export interface FieldTable {
  readonly [name: string]: FieldValue
}

export interface FieldTypes {
  bit: boolean
  octet: number
  short: number
  long: number
  longlong: number
  shortstr: string
  longstr: string
  table: FieldTable
}

const twoTo32 = 0x1_0000_0000
/** Converts floating-point numbers to and from their bytes. */
const floats = new DataView(new ArrayBuffer(8))

export class FieldReader {
  readonly #bytes: Uint8Array
  at: number

  constructor(bytes: Uint8Array, at: number) {
    this.#bytes = bytes
    this.at = at
  }

  octet(): number {
    return this.#bytes[this.at++]!
  }
  short(): number {
    return (this.octet() << 8) | this.octet()
  }
  long(): number {
    return this.short() * 65_536 + this.short()
  }
  longlong(): number {
    return (this.long() | 0) * twoTo32 + this.long()
  }
  shortstr(): string {
    return this.#text(this.octet())
  }
  longstr(): string {
    return this.#text(this.long())
  }
  table(): FieldTable {
    return Object.fromEntries(this.#list(() => [this.shortstr(), this.#value()]))
  }

  #take(length: number): Uint8Array {
    this.at += length
    return this.#bytes.subarray(this.at - length, this.at)
  }

  #text(length: number): string {
    if (length === 0) return ''
    const bytes = this.#take(length)
    return fromUtf8(bytes) ?? toByteString(bytes)
  }

  #list<Item>(read: () => Item): Item[] {
    const end = this.long() + this.at
    const items: Item[] = []
    while (this.at < end) items.push(read())
    return items
  }

  #value(): FieldValue {
    const type = String.fromCharCode(this.octet())
    switch (type) {
      case 't':
        return this.octet() !== 0
      case 'b':
        return (this.octet() << 24) >> 24
      case 'B':
        return this.octet()
      case 's':
        return (this.short() << 16) >> 16
      case 'u':
        return this.short()
      case 'I':
        return this.long() | 0
      case 'i':
        return this.long()
      case 'l':
        return this.longlong()
      case 'f':
        floats.setUint32(0, this.long())
        return floats.getFloat32(0)
      case 'd':
        floats.setUint32(0, this.long())
        floats.setUint32(4, this.long())
        return floats.getFloat64(0)
      case 'S':
        return this.longstr()
      case 'A':
        return this.#list(() => this.#value())
      case 'F':
        return this.table()
      case 'V':
        return null
      case 'T':
        return { '!': 'timestamp', value: this.longlong() }
      case 'D':
        return { '!': 'decimal', value: { places: this.octet(), digits: this.long() } }
      case 'x':
        return { '!': 'bytes', value: Array.from(this.#take(this.long())) }
      default:
        throw new Error(`An AMQP table has a field of the unknown type '${type}'.`)
    }
  }
}

export class FieldWriter {
  #bytes = new Uint8Array(256)
  length = 0

  /** Returns a copy of what was written, and starts again. */
  finish(): Uint8Array {
    const bytes = this.#bytes.slice(0, this.length)
    this.length = 0
    return bytes
  }

  octet(value: number): void {
    this.#reserve(1)
    this.#bytes[this.length++] = value
  }
  short(value: number): void {
    this.octet(value >> 8)
    this.octet(value)
  }
  long(value: number): void {
    this.short(value >>> 16)
    this.short(value & 0xffff)
  }
  longlong(value: number): void {
    this.long(Math.floor(value / twoTo32))
    this.long(value >>> 0)
  }
  /** RabbitMQ also truncates a text that is too long, such as that of an error. */
  shortstr(text: string): void {
    const bytes = toUtf8(text).subarray(0, 255)
    this.octet(bytes.length)
    this.raw(bytes)
  }
  longstr(text: string): void {
    this.sized(() => this.raw(toUtf8(text)))
  }
  table(table: FieldTable): void {
    this.sized(() => {
      for (const [name, value] of Object.entries(table)) {
        if (value === undefined) continue
        this.shortstr(name)
        this.#value(value)
      }
    })
  }

  raw(bytes: ArrayLike<number>): void {
    this.#reserve(bytes.length)
    this.#bytes.set(bytes, this.length)
    this.length += bytes.length
  }

  /** Precedes what `write` writes with its size. */
  sized(write: () => void): void {
    const start = this.length
    this.long(0)
    write()
    const end = this.length
    this.length = start
    this.long(end - start - 4)
    this.length = end
  }

  #reserve(count: number): void {
    if (this.length + count <= this.#bytes.length) return
    const larger = new Uint8Array(2 * (this.length + count))
    larger.set(this.#bytes)
    this.#bytes = larger
  }

  #type(code: string): this {
    this.octet(code.charCodeAt(0))
    return this
  }

  #value(value: FieldValue): void {
    if (value === null) this.#type('V')
    else if (typeof value === 'boolean') this.#type('t').octet(Number(value))
    else if (typeof value === 'number') this.#number(value)
    else if (typeof value !== 'object') this.#type('S').longstr(String(value))
    else if (!Array.isArray(value)) this.#object(value as FieldTable)
    else {
      this.#type('A').sized(() => {
        for (const item of value) this.#value(item)
      })
    }
  }

  #number(value: number): void {
    if (Number.isSafeInteger(value)) {
      this.#type('l').longlong(value)
      return
    }
    floats.setFloat64(0, value)
    this.#type('d').long(floats.getUint32(0))
    this.long(floats.getUint32(4))
  }

  #object(table: FieldTable): void {
    const { '!': type, value } = table
    if (type === 'timestamp') this.#type('T').longlong(value as number)
    else if (type === 'bytes') this.#type('x').sized(() => this.raw(value as number[]))
    else if (type === 'decimal') {
      const { places, digits } = value as { places: number; digits: number }
      this.#type('D').octet(places)
      this.long(digits)
    } else this.#type('F').table(table)
  }
}
