/** Splits an AMQP 0-9-1 byte stream into commands, so that the proxy can act on whole messages. */

/** A method frame together with its content frames, or any other frame. */
export interface AmqpCommand {
  /** The class ID in the upper 16 bits and the method ID in the lower ones, or 0 for none. */
  readonly method: number
  readonly channel: number
  readonly bytes: Buffer
  /** The message body of a command that has content. */
  readonly body: Buffer
}

const basic = (methodId: number): number => (60 << 16) | methodId
export const amqpMethods = {
  connectionClose: (10 << 16) | 50,
  connectionBlocked: (10 << 16) | 60,
  channelOpen: (20 << 16) | 10,
  channelClose: (20 << 16) | 40,
  cancel: basic(30),
  publish: basic(40),
  return: basic(50),
  deliver: basic(60),
  ack: basic(80),
  nack: basic(120),
} as const
const methodsWithContent: readonly number[] = [
  amqpMethods.publish,
  amqpMethods.return,
  amqpMethods.deliver,
]

const frameTypes = { method: 1, header: 2, body: 3 } as const
/** A frame starts with its type (1 byte), channel (2), and size (4), and ends with one byte. */
const frameHeaderBytes = 7
const protocolHeaderBytes = 8
/** The arguments of a method follow its class ID and method ID. */
export const methodArgumentsOffset = frameHeaderBytes + 4
/** The position of the delivery tag in an `ack` or `nack` frame, which its flags follow. */
const deliveryTagOffset = methodArgumentsOffset

const noBody = Buffer.alloc(0)

interface PartialCommand {
  readonly method: number
  readonly frames: Buffer[]
  readonly bodyParts: Buffer[]
  remainingBytes: number
}

export class AmqpCommandParser {
  #buffer: Buffer = noBody
  #expectsProtocolHeader: boolean
  /** The commands whose content is incomplete, by channel. */
  readonly #partial = new Map<number, PartialCommand>()

  /** Only the stream from the client starts with a protocol header. */
  constructor(sender: 'client' | 'broker') {
    this.#expectsProtocolHeader = sender === 'client'
  }

  /** Returns the commands that these bytes complete. */
  push(bytes: Buffer): AmqpCommand[] {
    this.#buffer = Buffer.concat([this.#buffer, bytes])
    const commands: AmqpCommand[] = []
    while (this.#buffer.length >= protocolHeaderBytes) {
      const length = this.#expectsProtocolHeader
        ? protocolHeaderBytes
        : frameHeaderBytes + this.#buffer.readUInt32BE(3) + 1
      if (this.#buffer.length < length) break
      const frame = this.#buffer.subarray(0, length)
      this.#buffer = this.#buffer.subarray(length)
      this.#expectsProtocolHeader = false
      const command = this.#addFrame(frame)
      if (command !== null) commands.push(command)
    }
    return commands
  }

  #addFrame(frame: Buffer): AmqpCommand | null {
    const [type] = frame
    const channel = frame.readUInt16BE(1)
    const payload = frame.subarray(frameHeaderBytes, -1)
    const partial = this.#partial.get(channel)
    if (partial === undefined) {
      const method = type === frameTypes.method && payload.length >= 4 ? payload.readUInt32BE() : 0
      if (!methodsWithContent.includes(method))
        return { method, channel, bytes: frame, body: noBody }
      this.#partial.set(channel, { method, frames: [frame], bodyParts: [], remainingBytes: 0 })
      return null
    }
    partial.frames.push(frame)
    if (type === frameTypes.header) partial.remainingBytes = Number(payload.readBigUInt64BE(4))
    else if (type === frameTypes.body) {
      partial.bodyParts.push(payload)
      partial.remainingBytes -= payload.length
    }
    if (partial.remainingBytes > 0) return null
    this.#partial.delete(channel)
    const { method, frames, bodyParts } = partial
    return { method, channel, bytes: Buffer.concat(frames), body: Buffer.concat(bodyParts) }
  }
}

/**
 * Keeps publisher confirms correct when the proxy duplicates a message. The broker numbers every
 * message that it receives on a channel, including duplicates that the client does not know about.
 */
export class ConfirmRenumbering {
  readonly #channels = new Map<number, { published: number; duplicateTags: number[] }>()

  /** Observes a command on its way to the broker. */
  addClientCommand({ method, channel }: AmqpCommand, isDuplicate: boolean): void {
    if (method === amqpMethods.channelOpen)
      this.#channels.set(channel, { published: 0, duplicateTags: [] })
    const state = this.#channels.get(channel)
    if (method !== amqpMethods.publish || state === undefined) return
    state.published++
    if (isDuplicate) state.duplicateTags.push(state.published)
  }

  /** Returns the bytes to send to the client, or null if they confirm only a duplicate. */
  translate({ method, channel, bytes }: AmqpCommand): Buffer | null {
    const duplicateTags = this.#channels.get(channel)?.duplicateTags ?? []
    const isConfirm = method === amqpMethods.ack || method === amqpMethods.nack
    if (!isConfirm || duplicateTags.length === 0) return bytes
    const tag = Number(bytes.readBigUInt64BE(deliveryTagOffset))
    const isMultiple = (bytes[deliveryTagOffset + 8]! & 1) === 1
    if (!isMultiple && duplicateTags.includes(tag)) return null
    const renumbered = Buffer.from(bytes)
    const clientTag = tag - duplicateTags.filter((duplicate) => duplicate <= tag).length
    renumbered.writeBigUInt64BE(BigInt(clientTag), deliveryTagOffset)
    return renumbered
  }
}
