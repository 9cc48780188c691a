/** Converts between the frames of AMQP 0-9-1 and commands, which are methods with their content. */
import { FieldReader, type FieldTypes, FieldWriter } from './field-codec.ts'
import {
  type AmqpContent,
  type AmqpMethod,
  type AmqpMethodName,
  amqpMethodTable,
  type MessageProperties,
  messagePropertyTypes,
  type PartialAmqpMethod,
} from './methods.ts'

export interface AmqpCommand {
  readonly channel: number
  readonly method: AmqpMethod | { readonly name: 'protocol-header' | 'heartbeat' | 'unknown' }
  readonly content: AmqpContent | null
  readonly bytes: Uint8Array
}

const frameTypes = { method: 1, header: 2, body: 3, heartbeat: 8 } as const
/** A frame starts with its type (1 byte), channel (2), and size (4), and ends with one byte. */
const frameHeaderBytes = 7
const frameEnd = 0xce
/** The protocol header starts with `AMQP`, and it is as long as an empty frame. */
const protocolHeaderStart = 0x41
const minFrameBytes = 8
const basicClassId = 60
export const defaultFrameMax = 131_072

type FieldList = readonly (readonly [string, keyof FieldTypes])[]
const emptyValues = { bit: false, shortstr: '', longstr: '', table: {} } as Partial<FieldTypes>
const methodsWithContent = ['basic.publish', 'basic.return', 'basic.deliver', 'basic.get-ok']
const propertyFields: FieldList = Object.entries(messagePropertyTypes)
const fieldsByMethod = new Map<string, FieldList>()
const methodsById = new Map<number, AmqpMethodName>()
for (const [name, [classId, methodId, fields]] of Object.entries(amqpMethodTable)) {
  fieldsByMethod.set(name, Object.entries(fields))
  methodsById.set((classId << 16) | methodId, name as AmqpMethodName)
}

export const createHeartbeatFrame = (): Uint8Array =>
  Uint8Array.of(frameTypes.heartbeat, 0, 0, 0, 0, 0, 0, frameEnd)

function readMethod(reader: FieldReader): AmqpCommand['method'] {
  const name = methodsById.get(reader.long())
  if (name === undefined) return { name: 'unknown' }
  const method: Record<string, unknown> = { name }
  // Consecutive bits share one byte.
  let bits = 0
  let mask = 0
  for (const [field, type] of fieldsByMethod.get(name)!) {
    if (type === 'bit' && mask === 0) bits = reader.octet()
    mask = type === 'bit' ? mask << 1 || 1 : 0
    method[field] = type === 'bit' ? (bits & mask) !== 0 : reader[type]()
  }
  return method as AmqpMethod
}

function writeMethod(writer: FieldWriter, method: PartialAmqpMethod): void {
  const [classId, methodId] = amqpMethodTable[method.name]
  writer.short(classId)
  writer.short(methodId)
  let bits = 0
  let mask = 0
  for (const [field, type] of fieldsByMethod.get(method.name)!) {
    const value = (method as Record<string, unknown>)[field] ?? emptyValues[type] ?? 0
    if (type !== 'bit') {
      writer[type](value as never)
      bits = 0
      mask = 0
      continue
    }
    if (mask !== 0) writer.length--
    mask = mask << 1 || 1
    if (value) bits |= mask
    writer.octet(bits)
  }
}

function readProperties(reader: FieldReader): MessageProperties {
  const flags = reader.short()
  const properties: Record<string, unknown> = {}
  for (const [index, [name, type]] of propertyFields.entries())
    if (flags & (0x8000 >> index) && type !== 'bit') properties[name] = reader[type]()
  return properties
}

function writeProperties(writer: FieldWriter, properties: Record<string, unknown>): void {
  let flags = 0
  for (const [index, [name]] of propertyFields.entries())
    if (properties[name] !== undefined) flags |= 0x8000 >> index
  writer.short(flags)
  for (const [name, type] of propertyFields)
    if (properties[name] !== undefined && type !== 'bit') writer[type](properties[name] as never)
}

const writer = new FieldWriter()

export function encodeAmqpCommand(
  channel: number,
  method: PartialAmqpMethod,
  content: AmqpContent | null = null,
  frameMax = defaultFrameMax,
): Uint8Array {
  const writeFrame = (type: number, writePayload: () => void): void => {
    writer.octet(type)
    writer.short(channel)
    writer.sized(writePayload)
    writer.octet(frameEnd)
  }
  writer.length = 0
  writeFrame(frameTypes.method, () => writeMethod(writer, method))
  if (content === null) return writer.finish()
  const { properties, body } = content
  writeFrame(frameTypes.header, () => {
    writer.long(basicClassId << 16)
    writer.longlong(body.length)
    writeProperties(writer, properties)
  })
  const maxBodyBytes = frameMax - minFrameBytes
  for (let at = 0; at < body.length; at += maxBodyBytes)
    writeFrame(frameTypes.body, () => writer.raw(body.subarray(at, at + maxBodyBytes)))
  return writer.finish()
}

function concatenate(parts: readonly Uint8Array[]): Uint8Array {
  if (parts.length === 1) return parts[0]!
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

interface PartialCommand {
  readonly method: AmqpCommand['method']
  readonly frames: Uint8Array[]
  readonly bodyParts: Uint8Array[]
  properties: MessageProperties
  remainingBytes: number
}

/** Splits a byte stream into commands. The frames of different channels can be interleaved. */
export class AmqpCommandParser {
  #unparsed: Uint8Array | null = null
  /** The commands whose content is incomplete, by channel. */
  readonly #partial = new Map<number, PartialCommand>()

  /** Returns the commands that these bytes complete. They share memory with the bytes. */
  push(chunk: Uint8Array): AmqpCommand[] {
    const bytes = this.#unparsed === null ? chunk : concatenate([this.#unparsed, chunk])
    const commands: AmqpCommand[] = []
    let at = 0
    while (bytes.length - at >= minFrameBytes) {
      const size = bytes[at] === protocolHeaderStart ? 0 : new FieldReader(bytes, at + 3).long()
      const end = at + minFrameBytes + size
      if (end > bytes.length) break
      const command = this.#addFrame(bytes.subarray(at, end))
      if (command !== null) commands.push(command)
      at = end
    }
    this.#unparsed = at === bytes.length ? null : bytes.subarray(at)
    return commands
  }

  #addFrame(frame: Uint8Array): AmqpCommand | null {
    const type = frame[0]
    if (type === protocolHeaderStart || type === frameTypes.heartbeat) {
      const name = type === frameTypes.heartbeat ? 'heartbeat' : 'protocol-header'
      return { channel: 0, method: { name }, content: null, bytes: frame }
    }
    const channel = (frame[1]! << 8) | frame[2]!
    const reader = new FieldReader(frame, frameHeaderBytes)
    const partial = this.#partial.get(channel)
    if (type === frameTypes.method || partial === undefined) {
      const method = type === frameTypes.method ? readMethod(reader) : { name: 'unknown' as const }
      if (!methodsWithContent.includes(method.name))
        return { channel, method, content: null, bytes: frame }
      const started = { method, frames: [frame], bodyParts: [], properties: {}, remainingBytes: 0 }
      this.#partial.set(channel, started)
      return null
    }
    partial.frames.push(frame)
    if (type === frameTypes.header) {
      reader.at += 4
      partial.remainingBytes = reader.longlong()
      partial.properties = readProperties(reader)
    } else {
      partial.bodyParts.push(frame.subarray(frameHeaderBytes, -1))
      partial.remainingBytes -= frame.length - minFrameBytes
    }
    if (partial.remainingBytes > 0) return null
    this.#partial.delete(channel)
    const { method, frames, bodyParts, properties } = partial
    const content = { properties, body: concatenate(bodyParts) }
    return { channel, method, content, bytes: concatenate(frames) }
  }
}
