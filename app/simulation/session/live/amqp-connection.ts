/** The broker connection of an outside program. The parent has already checked its password. */
import { type AmqpCommand, AmqpCommandParser } from '../../engine/amqp/frames.ts'
import { AmqpTracer } from '../../platform/modules/amqp/amqp-tracer.ts'
import {
  describeSocketClose,
  MessageRowRecorder,
} from '../../platform/modules/sockets/message-row-recorder.ts'
import {
  type ConnectionContext,
  createVisitor,
  type OutsideConnection,
} from './outside-connection.ts'

const deliveryMethods = ['basic.deliver', 'basic.get-ok']
const answerMethods = ['basic.ack', 'basic.nack', 'basic.reject']

/** Returns a line for the activity list if the broker delivers a message or refuses a command. */
function describeAnswer({ method }: AmqpCommand): string | undefined {
  if (method.name === 'basic.deliver' || method.name === 'basic.get-ok')
    return `Your program received ${method.redelivered ? 'a redelivered' : 'a'} message with the routing key "${method.routingKey}".`
  if (method.name === 'channel.close' || method.name === 'connection.close')
    return `The broker closed your program's ${method.name.split('.')[0]}: ${method.text}`
  return undefined
}

export function openAmqpConnection(context: ConnectionContext): OutsideConnection {
  const { sim, process } = context
  const instance = process?.instance ?? createVisitor(context)
  const moduleContext = { sim, instance } as ConstructorParameters<typeof MessageRowRecorder>[0]
  const parser = new AmqpCommandParser()
  const answers = new AmqpCommandParser()
  let tracer: AmqpTracer | undefined
  let isClosing = false
  sim.enter(instance, 0, 0)
  const socket = sim.openSocket(instance, 'amqp', {
    onOpen() {},
    onPacket(packet) {
      const bytes = Array.from(packet.bytes, (byte) => String.fromCharCode(byte)).join('')
      void tracer!.receive(packet, () => context.emit({ bytes }))
      for (const answer of answers.push(packet.bytes)) {
        if (deliveryMethods.includes(answer.method.name)) process?.activity.noteReceivedWork()
        if (answer.method.name === 'connection.close')
          process?.activity.noteLostConnection(instance, 'amqp')
        const text = describeAnswer(answer)
        if (text !== undefined) context.notify(text)
      }
    },
    onClose(code) {
      tracer?.onClose(code)
      // The connection of a program that has asked to close it is not lost.
      context.hangUp(isClosing && process ? '' : describeSocketClose(code))
    },
  })
  tracer = new AmqpTracer(moduleContext, socket, new MessageRowRecorder(moduleContext))
  return {
    write({ bytes: text = '' }) {
      const bytes = Uint8Array.from(text, (character) => character.charCodeAt(0))
      sim.enter(instance, 0, 0)
      for (const { method } of parser.push(bytes)) {
        isClosing ||= method.name === 'connection.close'
        if (answerMethods.includes(method.name)) process?.activity.noteAnswer()
        if (method.name === 'basic.publish') process?.activity.noteWork()
        if (method.name === 'basic.consume')
          context.notify(`Your program asked to consume the queue ${method.queue}.`)
        if (method.name === 'basic.publish')
          context.begin({ topic: method.exchange, key: method.routingKey })('sent')
      }
      tracer.write(bytes)
    },
    close() {
      if (instance.alive) socket.end()
    },
  }
}
