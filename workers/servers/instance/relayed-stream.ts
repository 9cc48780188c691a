/** The stream that replaces a TCP socket under `ws`. Its bytes travel through the coordinator. */
import { Duplex } from 'node:stream'
import { httpProtocol } from '../../../app/model/trace/http-message-payloads.ts'
import { type FrameType, getFrameCallName } from '../../../app/model/trace/websocket-frames.ts'
import type {
  SocketCause,
  TracedHandshake,
} from '../../../app/simulation/platform/modules/websocket/real-sockets.ts'
import type { SocketSegment } from '../../../app/simulation/servers/socket-relay.ts'

export type SendSegment = (id: number, segment: SocketSegment, cause: SocketCause) => void

const controlTypes: Readonly<Record<number, FrameType>> = { 8: 'close', 9: 'ping', 10: 'pong' }

/** Decodes a complete frame of RFC 6455 for the trace. */
function describeFrame(frame: Buffer): { name: string; payload: object } {
  const [opcode, length, isMasked] = [frame[0]! & 0x0f, frame[1]! & 0x7f, frame[1]! > 0x7f]
  const start = length < 126 ? 2 : length === 126 ? 4 : 10
  const body = isMasked
    ? Buffer.from(frame.subarray(start + 4).map((byte, i) => byte ^ frame[start + (i % 4)]!))
    : frame.subarray(start)
  const type = controlTypes[opcode] ?? 'message'
  const data = type === 'close' ? body.subarray(2) : body
  const content = opcode === 2 ? { base64: data.toString('base64') } : { text: String(data) }
  const payload = {
    ...(type === 'close' && { code: body.length > 0 ? body.readUInt16BE() : 1005 }),
    ...((type === 'message' || data.length > 0) && content),
  }
  return { name: getFrameCallName(type), payload }
}

export class RelayedStream extends Duplex {
  readonly id: number
  readonly handshake: TracedHandshake
  /** The cause of the next write or event. */
  cause: SocketCause
  /** The arrivals of the frames that `ws` has not emitted yet. */
  readonly frameCauses: SocketCause[] = []
  readonly #send: SendSegment
  readonly #unread: Buffer[] = []
  #hasSentHandshake = false

  constructor(id: number, handshake: TracedHandshake, cause: SocketCause, send: SendSegment) {
    super()
    this.id = id
    this.handshake = handshake
    this.cause = cause
    this.#send = send
    this.on('error', () => {})
  }

  /** The segments that arrive in one iteration of the event loop form one read. */
  receive(segment: SocketSegment, cause: SocketCause): void {
    if (segment.type === 'frame') this.frameCauses.push(cause)
    if ('bytes' in segment && this.#unread.push(Buffer.from(segment.bytes, 'base64')) > 1) return
    setImmediate(() => {
      this.cause = cause
      if ('bytes' in segment) this.push(Buffer.concat(this.#unread.splice(0)))
      else if (segment.type === 'end') this.push(null)
      else {
        const error = new Error(`connect ECONNREFUSED ${this.handshake.target}`)
        this.destroy(Object.assign(error, { code: 'ECONNREFUSED' }))
      }
    })
  }

  refuse(): void {
    this.#send(this.id, { type: 'refuse' }, this.cause)
    this.destroy()
  }

  override _read(): void {}

  /** `ws` writes the parts of each frame together, and each frame separately. */
  override _writev(parts: { chunk: Buffer }[], done: () => void): void {
    const data = Buffer.concat(parts.map(({ chunk }) => chunk))
    if (data.length > 0) this.#send(this.id, this.#toSegment(data), this.cause)
    done()
  }

  override _final(done: () => void): void {
    this.#send(this.id, { type: 'end' }, this.cause)
    done()
  }

  /** A TCP socket also closes in a later iteration of the event loop. */
  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#send(this.id, { type: 'destroy' }, this.cause)
    setImmediate(done, error)
  }

  #toSegment(data: Buffer): SocketSegment {
    const bytes = data.toString('base64')
    if (this.#hasSentHandshake) return { type: 'frame', bytes, ...describeFrame(data) }
    this.#hasSentHandshake = true
    if (this.id > 0) return { type: 'request', bytes, handshake: this.handshake }
    const status = Number(String(data).split(' ')[1])
    return { type: 'response', bytes, payload: { protocol: httpProtocol, status, headers: {} } }
  }
}
