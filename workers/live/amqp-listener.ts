/**
 * Serves the broker of a live run. The login stays here, so that it is not recorded. So do the
 * heartbeats, which lets a connection survive a pause.
 */
import type { Socket } from 'node:net'
import { capabilities, proposedLimits } from '../../app/simulation/engine/amqp/amqp-server.ts'
import {
  type AmqpCommand,
  AmqpCommandParser,
  createHeartbeatFrame,
  encodeAmqpCommand,
} from '../../app/simulation/engine/amqp/frames.ts'
import type { PartialAmqpMethod } from '../../app/simulation/engine/amqp/methods.ts'
import { sizeRefusal } from './input-budget.ts'
import type { InputGate, WriteData } from './input-gate.ts'
import { maxPendingBytes, readFrames } from './read-frames.ts'

const protocolHeader = Buffer.from('AMQP\0\0\x09\x01', 'latin1')

export function serveAmqp(socket: Socket, gate: InputGate): void {
  const parser = new AmqpCommandParser()
  let write: WriteData | undefined
  let [hasHeader, isClosing] = [false, false]
  let unparsedBytes = 0
  let heartbeat: NodeJS.Timeout | undefined
  const send = (method: PartialAmqpMethod): void => void socket.write(encodeAmqpCommand(0, method))
  const forward = (bytes: Uint8Array): void =>
    write!({ bytes: Buffer.from(bytes).toString('latin1') })
  socket.on('close', () => clearInterval(heartbeat))

  function close(code: number, text: string): void {
    if (!isClosing) send({ name: 'connection.close', code, text: text.slice(0, 200) })
    socket.end()
  }

  function logIn({ method }: AmqpCommand): void {
    const password =
      method.name === 'connection.start-ok' ? String(method.response).split('\0')[2] : ''
    if (!gate.isPassword(password ?? '')) {
      close(
        403,
        'ACCESS_REFUSED - The password is wrong. Use the URL that Orrery shows for this run.',
      )
      return
    }
    send({ name: 'connection.tune', ...proposedLimits })
    write = gate.connect(socket, 'amqp', 'broker', {
      onMessage: ({ bytes }: { bytes: string }) => socket.write(bytes, 'latin1'),
      onEnd: (reason) => close(320, `CONNECTION_FORCED - ${reason}`),
    }).write
  }

  function receive(command: AmqpCommand): void {
    const { method, bytes } = command
    if (write === undefined) logIn(command)
    else if (method.name === 'connection.tune-ok') {
      if (method.heartbeat > 0)
        heartbeat ??= setInterval(
          () => socket.write(createHeartbeatFrame()),
          method.heartbeat * 500,
        )
      forward(encodeAmqpCommand(0, { ...method, heartbeat: 0 }))
    } else if (method.name === 'connection.update-secret')
      send({ name: 'connection.update-secret-ok' })
    else if (method.name !== 'heartbeat') {
      isClosing ||= method.name.startsWith('connection.close')
      forward(bytes)
    }
  }

  function readHeader(bytes: Buffer): number {
    if (bytes.length < protocolHeader.length) return 0
    hasHeader = bytes.subarray(0, protocolHeader.length).equals(protocolHeader)
    if (hasHeader) {
      const properties = {
        product: 'Orrery',
        capabilities: { ...capabilities, authentication_failure_close: true },
      }
      send({
        name: 'connection.start',
        minor: 9,
        properties,
        mechanisms: 'PLAIN',
        locales: 'en_US',
      })
    } else {
      gate.notify(
        'A client of the broker was refused. This port accepts AMQP 0-9-1, but not AMQP 1.0, MQTT, or TLS. Kafka clients have another port.',
      )
      socket.end(protocolHeader)
    }
    return protocolHeader.length
  }

  function readCommands(bytes: Buffer): number {
    unparsedBytes += bytes.length
    for (const command of parser.push(bytes)) {
      unparsedBytes -= command.bytes.length
      if (socket.writable) receive(command)
    }
    if (unparsedBytes > maxPendingBytes) throw new Error(sizeRefusal.message)
    return bytes.length
  }
  readFrames(
    socket,
    (bytes) => (hasHeader ? readCommands(bytes) : readHeader(bytes)),
    (reason) => close(501, `FRAME_ERROR - ${reason}`),
  )
}
