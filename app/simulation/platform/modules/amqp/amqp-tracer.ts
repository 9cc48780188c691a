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
import {
  describeSocketClose,
  type MessageRow,
  MessageRowRecorder,
} from '../sockets/message-row-recorder.ts'
import { createSocketModule, type ProtocolTracer } from '../sockets/socket-module.ts'
import { describeDeclaration } from './describe-declaration.ts'

class ChannelTrace {
  /** The number of messages since `confirm.select`, or null if the channel does not confirm. */
  publishedCount: number | null = null
  readonly unconfirmed = new Map<number, MessageRow>()
  readonly unacknowledged = new Map<number, MessageRow & { atUs: number }>()
  /** The lines that started the consumers, by consumer tag. */
  readonly consumerLines = new Map<string, number>()
  /** The method that waits for its response. amqplib sends one at a time on each channel. */
  pending: { method: AmqpCommand['method']; line: number } | null = null
}

const describeRejection = (requeue: boolean) => ({
  name: 'Nack',
  message: requeue ? 'rejected, will be redelivered' : 'rejected without requeuing',
  requeue,
})

/** Removes and returns the messages that an acknowledgment or a confirmation refers to. */
function takeMessages<Row>(
  messages: Map<number, Row>,
  method: AmqpMethod<'basic.ack' | 'basic.nack' | 'basic.reject'>,
): Row[] {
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
  const rows = new MessageRowRecorder(context)
  return createSocketModule(context, 'amqp', (socket) => new AmqpTracer(context, socket, rows))
}

export class AmqpTracer implements ProtocolTracer {
  readonly #context: BuiltinModuleContext
  readonly #socket: ClientSocket
  readonly #rows: MessageRowRecorder
  readonly #outgoing = new AmqpCommandParser()
  readonly #incoming = new AmqpCommandParser()
  readonly #channels = new Map<number, ChannelTrace>()
  /** The line that opened the connection. */
  readonly #line = asyncContext.line
  /** False during the handshakes that open and close the connection. */
  #isOpen = false

  constructor(context: BuiltinModuleContext, socket: ClientSocket, rows: MessageRowRecorder) {
    this.#context = context
    this.#socket = socket
    this.#rows = rows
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
        this.#rows.recordOutcome(message, packet.row, method.name === 'basic.ack' ? null : failure)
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
    this.#disconnect(code === null ? 'the broker missed its heartbeats' : describeSocketClose(code))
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
    this.#rows.sendAtCrashPoints('publish', [name], () => {
      const isUnconfirmed = Number(channel.publishedCount === null)
      const row = this.#rows.record(
        EventKind.publish,
        name,
        line,
        packet.row,
        request,
        isUnconfirmed,
      )
      sim.payload(decodeMessageBody(body))
      if (channel.publishedCount !== null)
        channel.unconfirmed.set(++channel.publishedCount, { name, row, request })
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
    this.#rows.sendAtCrashPoints(isRejection ? 'nack' : 'ack', [name], () => {
      let origin = packet
      for (const { name: queue, row: deliverRow, request, atUs } of messages) {
        const row = this.#rows.record(
          kind,
          queue,
          asyncContext.line,
          packet.row,
          request,
          deliverRow,
        )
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
    const { sim, instance } = this.#context
    const { request, name = '' } = packet
    const { id, attempt, needsAck, cpuCostMs } = packet.detail as DeliveryDetail
    const payload = decodeMessageBody(body)
    const line =
      ('consumerTag' in method
        ? channel.consumerLines.get(method.consumerTag)
        : channel.pending?.line) ?? 0
    const row = this.#rows.record(EventKind.deliver, name, 0, packet.row, request, attempt)
    sim.payload({ id, payload })
    sim.span = row
    if (needsAck)
      channel.unacknowledged.set(method.deliveryTag, { name, row, request, atUs: sim.now })
    else {
      this.#rows.record(EventKind.ack, name, 0, row, request, row)
      sim.payload('acknowledged on delivery, because of noAck')
    }
    const run = (): void => {
      sim.request = request
      asyncContext.line = line
      sim.reportHandlerStart(sim.recorder.nameOf(name), line)
      if (instance.alive) deliver()
    }
    const headers = getMessageHeaders(properties)
    const result = this.#rows.runConsumer({ name, line, run }, cpuCostMs, payload, headers)
    return result as Promise<unknown> | undefined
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
    this.#rows.record(EventKind.declare, name, line, sim.span, 0)
    sim.payload(refused === undefined ? payload : { ...payload, refused })
  }

  #receiveOnConnection(method: AmqpCommand['method']): void {
    if (method.name === 'connection.close') this.#disconnect(`${method.code} ${method.text}`)
    if (method.name !== 'connection.open-ok') return
    this.#isOpen = true
    this.#rows.recordConnection(this.#line)
  }

  #closeChannel(number: number, reason: string): void {
    const { span } = this.#context.sim
    const failure = { code: 'lost', message: reason }
    for (const message of this.#channels.get(number)!.unconfirmed.values())
      this.#rows.recordOutcome(message, span, failure)
    this.#channels.delete(number)
  }

  #disconnect(reason: string): void {
    if (this.#isOpen) this.#rows.recordDisconnection(reason)
    for (const number of this.#channels.keys())
      this.#closeChannel(number, this.#isOpen ? reason : 'the connection was closed')
    this.#isOpen = false
  }
}
