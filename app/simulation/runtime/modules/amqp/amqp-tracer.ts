/**
 * Records the commands of one amqplib connection as the rows that the SDK's messages have. A
 * message or an acknowledgment gets its row, and is a crash point, when it leaves the process.
 */
import { EventKind } from '../../../../model/trace/format.ts'
import {
  type DeliveryDetail,
  getMessageHeaders,
  getMessageName,
} from '../../../engine/amqp/amqp-message.ts'
import { type AmqpCommand, AmqpCommandParser } from '../../../engine/amqp/frames.ts'
import type { AmqpContent, AmqpMethod } from '../../../engine/amqp/methods.ts'
import { asyncContext } from '../../../engine/async-context.ts'
import { decodeMessageBody } from '../../../engine/sockets/message-body.ts'
import type { ClientSocket, Packet, SocketCloseCode } from '../../../engine/sockets/socket-types.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { createSocketModule, type ProtocolTracer } from '../sockets/socket-module.ts'
import { describeDeclaration } from './describe-declaration.ts'

/** The row that sent or delivered a message. */
interface MessageRow {
  readonly name: string
  readonly row: number
  readonly request: number
  readonly atUs: number
}

class ChannelTrace {
  /** The number of messages since `confirm.select`, or null if the channel does not confirm. */
  publishedCount: number | null = null
  readonly unconfirmed = new Map<number, MessageRow>()
  readonly unacknowledged = new Map<number, MessageRow>()
  /** The lines that started the consumers, by consumer tag. */
  readonly consumerLines = new Map<string, number>()
  /** The method that waits for its response. amqplib sends one at a time on each channel. */
  pending: { method: AmqpCommand['method']; line: number } | null = null
}

/** The `disconnect` row of an instance's last lost connection, or 0 after it has reconnected. */
interface ConnectionHistory {
  lostAt: number
}

const closeDescriptions: Readonly<Record<SocketCloseCode, string>> = {
  EOF: 'the broker closed the connection',
  ECONNREFUSED: 'the broker refused the connection',
  ECONNRESET: 'the broker reset the connection',
  ETIMEDOUT: 'the connection timed out',
}

const describeRejection = (requeue: boolean) => ({
  name: 'Nack',
  message: requeue ? 'rejected, will be redelivered' : 'rejected without requeuing',
  requeue,
})

/** Removes and returns the messages that an acknowledgment or a confirmation refers to. */
function takeMessages(
  messages: Map<number, MessageRow>,
  method: AmqpMethod<'basic.ack' | 'basic.nack' | 'basic.reject'>,
): MessageRow[] {
  const { deliveryTag } = method
  const isMultiple = 'multiple' in method && method.multiple
  const tags = isMultiple
    ? [...messages.keys()].filter((tag) => deliveryTag === 0 || tag <= deliveryTag)
    : [deliveryTag]
  const taken = tags.flatMap((tag) => messages.get(tag) ?? [])
  for (const tag of tags) messages.delete(tag)
  return taken
}

export function createAmqpSocketModule(context: BuiltinModuleContext): object {
  const history = { lostAt: 0 }
  return createSocketModule(context, 'amqp', (socket) => new AmqpTracer(context, socket, history))
}

class AmqpTracer implements ProtocolTracer {
  readonly #context: BuiltinModuleContext
  readonly #socket: ClientSocket
  readonly #history: ConnectionHistory
  readonly #brokerLane: number
  readonly #outgoing = new AmqpCommandParser()
  readonly #incoming = new AmqpCommandParser()
  readonly #channels = new Map<number, ChannelTrace>()
  /** The line that opened the connection. */
  readonly #line = asyncContext.line
  /** False during the handshakes that open and close the connection. */
  #isOpen = false

  constructor(context: BuiltinModuleContext, socket: ClientSocket, history: ConnectionHistory) {
    this.#context = context
    this.#socket = socket
    this.#history = history
    this.#brokerLane = context.sim.recorder.lanes.findIndex(({ kind }) => kind === 'broker')
  }

  write(chunk: Uint8Array): void {
    const { sim } = this.#context
    for (const { channel: number, method, content, bytes } of this.#outgoing.push(chunk)) {
      if (method.name === 'channel.open') this.#channels.set(number, new ChannelTrace())
      const channel = this.#channels.get(number)
      const { line } = asyncContext
      const packet = { bytes, row: sim.span, request: sim.request, detail: line }
      if (method.name === 'connection.close') this.#isOpen = false
      if (channel === undefined) this.#socket.write(packet)
      else if (method.name === 'basic.publish') this.#publish(channel, method, content!, packet)
      else if ('deliveryTag' in method)
        this.#acknowledge(channel, method as AmqpMethod<'basic.ack'>, packet)
      else {
        if (method.name === 'confirm.select') channel.publishedCount ??= 0
        if (!method.name.startsWith('channel.')) channel.pending = { method, line }
        this.#socket.write(packet)
      }
    }
  }

  receive(packet: Packet, deliver: () => void): Promise<unknown> | undefined {
    const [{ channel: number, method, content }] = this.#incoming.push(packet.bytes) as [
      AmqpCommand,
    ]
    const channel = this.#channels.get(number)
    asyncContext.line = this.#line
    if (channel === undefined) this.#receiveOnConnection(method)
    else if (method.name === 'basic.deliver' || method.name === 'basic.get-ok')
      return this.#deliver(channel, method, content!, packet, deliver)
    else if (method.name === 'basic.ack' || method.name === 'basic.nack') {
      const failure = { code: 'refused', message: 'the broker rejected the message' }
      for (const message of takeMessages(channel.unconfirmed, method))
        this.#settle(message, packet.row, method.name === 'basic.ack' ? null : failure)
    } else if (method.name === 'channel.close' || method.name === 'channel.close-ok') {
      const reason = 'text' in method ? `${method.code} ${method.text}` : undefined
      if (reason !== undefined) this.#finishMethod(channel, method, reason)
      this.#closeChannel(number, reason ?? 'the channel was closed')
    } else if (method.name.endsWith('-ok')) this.#finishMethod(channel, method)
    deliver()
    return undefined
  }

  /** amqplib ends a socket without the closing handshake only if it has missed heartbeats. */
  onClose(code: SocketCloseCode | null): void {
    this.#disconnect(code === null ? 'the broker missed its heartbeats' : closeDescriptions[code])
  }

  #record(kind: number, name: string, line: number, parent: number, request: number, value = 0) {
    const { sim, instance } = this.#context
    const nameId = sim.recorder.nameOf(name)
    return sim.record(kind, instance.lane, this.#brokerLane, nameId, line, parent, request, value)
  }

  /** Counts a crash point, and sends the command unless the instance crashes before it. */
  #sendAtCrashPoint(point: string, name: string, send: () => void): void {
    const { sim, instance } = this.#context
    const side = sim.crashPoints.countCall(instance, point, name, asyncContext.line)
    if (side !== 1) send()
    if (side === 2) sim.crashPoints.crashAfterCall(instance)
  }

  #publish(
    channel: ChannelTrace,
    method: AmqpMethod<'basic.publish'>,
    { body }: AmqpContent,
    packet: Packet,
  ): void {
    const { sim, instance } = this.#context
    const { line } = asyncContext
    const { request } = packet
    const name = getMessageName(method)
    this.#sendAtCrashPoint('publish', name, () => {
      const isUnconfirmed = Number(channel.publishedCount === null)
      const row = this.#record(EventKind.publish, name, line, packet.row, request, isUnconfirmed)
      sim.payload(decodeMessageBody(body))
      if (channel.publishedCount !== null)
        channel.unconfirmed.set(++channel.publishedCount, { name, row, request, atUs: sim.now })
      this.#socket.write({ ...packet, row, name })
      instance.meter?.chargeSend(body.length, line)
    })
  }

  #acknowledge(
    channel: ChannelTrace,
    method: AmqpMethod<'basic.ack' | 'basic.nack' | 'basic.reject'>,
    packet: Packet,
  ): void {
    const { sim } = this.#context
    const messages = takeMessages(channel.unacknowledged, method)
    const name = messages.at(-1)?.name
    // The broker closes the channel because of the unknown delivery tag.
    if (name === undefined) {
      this.#socket.write(packet)
      return
    }
    const isRejection = method.name !== 'basic.ack'
    const kind = isRejection ? EventKind.nack : EventKind.ack
    this.#sendAtCrashPoint(isRejection ? 'nack' : 'ack', name, () => {
      let origin = packet
      for (const { name: queue, row: deliverRow, request, atUs } of messages) {
        const row = this.#record(kind, queue, asyncContext.line, packet.row, request, deliverRow)
        if (isRejection) sim.payload(describeRejection(method.requeue))
        this.#socket.recordHandlingTime(queue, sim.now - atUs, request, isRejection)
        origin = { ...packet, row, request, name }
      }
      this.#socket.write(origin)
    })
  }

  #deliver(
    channel: ChannelTrace,
    method: AmqpMethod<'basic.deliver' | 'basic.get-ok'>,
    { properties, body }: AmqpContent,
    packet: Packet,
    deliver: () => void,
  ): Promise<unknown> | undefined {
    const { sim, instance, getBinding } = this.#context
    const { request, name = '' } = packet
    const { id, attempt, needsAck, cpuCostMs } = packet.detail as DeliveryDetail
    const payload = decodeMessageBody(body)
    const line =
      ('consumerTag' in method
        ? channel.consumerLines.get(method.consumerTag)
        : channel.pending?.line) ?? 0
    const row = this.#record(EventKind.deliver, name, 0, packet.row, request, attempt)
    sim.payload({ id, payload })
    sim.span = row
    if (needsAck)
      channel.unacknowledged.set(method.deliveryTag, { name, row, request, atUs: sim.now })
    else {
      this.#record(EventKind.ack, name, 0, row, request, row)
      sim.payload('acknowledged on delivery, because of noAck')
    }
    const run = (): void => {
      sim.request = request
      asyncContext.line = line
      sim.reportHandlerStart(sim.recorder.nameOf(name), line)
      if (instance.alive) deliver()
    }
    const metered = instance.meter?.wrapHandler({ name, line, run }, 'message') ?? run
    const start = () => metered(payload, { headers: getMessageHeaders(properties) })
    if (cpuCostMs === 0) return start() as Promise<unknown> | undefined
    const work = getBinding('$work') as (line: number, ms: number) => Promise<void>
    return sim.nativeThen.call(work(line, cpuCostMs), start)
  }

  #settle({ name, row, request }: MessageRow, cause: number, failure: object | null): void {
    const { sim } = this.#context
    const kind = failure === null ? EventKind.confirm : EventKind.reject
    sim.span = this.#record(kind, name, 0, cause, request, row)
    if (failure !== null) sim.payload(failure)
  }

  #finishMethod(channel: ChannelTrace, response: AmqpCommand['method'], refused?: string): void {
    const { sim } = this.#context
    if (channel.pending === null) return
    const { method, line } = channel.pending
    channel.pending = null
    asyncContext.line = line
    if (response.name === 'basic.consume-ok') channel.consumerLines.set(response.consumerTag, line)
    const declaration = describeDeclaration(method)
    if (declaration === null) return
    const { payload } = declaration
    const name = response.name === 'queue.declare-ok' ? response.queue : declaration.name
    this.#record(EventKind.declare, name, line, sim.span, 0)
    sim.payload(refused === undefined ? payload : { ...payload, refused })
  }

  #receiveOnConnection(method: AmqpCommand['method']): void {
    if (method.name === 'connection.close') this.#disconnect(`${method.code} ${method.text}`)
    if (method.name !== 'connection.open-ok') return
    this.#isOpen = true
    const { lostAt } = this.#history
    if (lostAt !== 0) this.#record(EventKind.connect, '', this.#line, lostAt, 0)
    this.#history.lostAt = 0
  }

  #closeChannel(number: number, reason: string): void {
    const { span } = this.#context.sim
    const failure = { code: 'lost', message: reason }
    for (const message of this.#channels.get(number)!.unconfirmed.values())
      this.#settle(message, span, failure)
    this.#channels.delete(number)
  }

  #disconnect(reason: string): void {
    const { sim } = this.#context
    if (this.#isOpen) {
      sim.span = this.#record(EventKind.disconnect, '', 0, sim.span, 0)
      sim.payload(reason)
      this.#history.lostAt = sim.span
    }
    for (const number of this.#channels.keys())
      this.#closeChannel(number, this.#isOpen ? reason : 'the connection was closed')
    this.#isOpen = false
  }
}
