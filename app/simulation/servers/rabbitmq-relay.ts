/**
 * Connects each amqplib socket of a service to RabbitMQ. The lab's links and faults apply on the
 * way here, and the relay then substitutes the run's login and names.
 */
import type { PacketOrigin } from '../engine/amqp/channel-context.ts'
import { type AmqpCommand, AmqpCommandParser, encodeAmqpCommand } from '../engine/amqp/frames.ts'
import type { AmqpContent, AmqpMethod, PartialAmqpMethod } from '../engine/amqp/methods.ts'
import type {
  Packet,
  ProtocolServer,
  ServerSocket,
  SocketSession,
} from '../engine/sockets/socket-types.ts'
import { fromByteString, toByteString } from '../engine/sockets/utf8.ts'
import { guardHostFunctions } from '../platform/globals/guard-host-functions.ts'
import type { ThreadCoordinator } from '../threads/coordinator.ts'
import { AmqpRenaming } from './amqp-renaming.ts'
import { BrokerNames } from './broker-names.ts'
import type { JournalImporter } from './journal-importer.ts'
import { createRowIdGenerator } from './journal-records.ts'
import { RelayedChannel } from './relayed-channel.ts'

/** The host's sockets. Data has one character for each byte, and arrives at `receive`. */
export interface RabbitMqTransport {
  readonly runId: string
  readonly timeScale: number
  readLogin(part: 'user' | 'password' | 'virtualHost'): string
  open(id: number): void
  write(id: number, data: string): void
  close(id: number): void
  /** Notes a resource before it is declared, so that it is removed after the run. */
  register(kind: 'queue' | 'exchange', name: string): void
  /** Whether a group of the SDK subscribes to a topic or an exchange. */
  hasGroups(name: string): boolean
  countRedelivery(key: string): number
}

interface RelayContext {
  readonly sim: ThreadCoordinator
  readonly importer: JournalImporter
  readonly transport: RabbitMqTransport
  readonly names: BrokerNames
  readonly renaming: AmqpRenaming
  readonly deadLetterExchanges: Map<string, string>
  nextRowId(): number
}

/** Instance processes have the writer numbers from 2. */
const relayRowWriter = 1

const hasFields = (method: AmqpCommand['method']): method is AmqpMethod => method.name.includes('.')

export class RabbitMqRelay implements ProtocolServer {
  readonly #context: RelayContext
  readonly #connections = new Map<number, RelayedConnection>()
  #lastId = 0

  constructor(sim: ThreadCoordinator, importer: JournalImporter, transport: RabbitMqTransport) {
    const names = new BrokerNames(transport.runId)
    this.#context = {
      sim,
      importer,
      names,
      transport: guardHostFunctions(transport),
      renaming: new AmqpRenaming(names, transport.timeScale),
      deadLetterExchanges: new Map(),
      nextRowId: createRowIdGenerator(relayRowWriter),
    }
  }

  accept(socket: ServerSocket): SocketSession {
    const id = ++this.#lastId
    const connection = new RelayedConnection(this.#context, id, socket)
    this.#connections.set(id, connection)
    this.#context.transport.open(id)
    return connection
  }

  /** `data` is null when RabbitMQ has closed the connection. */
  receive(id: number, data: string | null): void {
    const { sim } = this.#context
    if (!sim.finished) this.#connections.get(id)?.fromBroker(data)
    if (data === null) this.#connections.delete(id)
    sim.flush()
  }
}

class RelayedConnection implements SocketSession {
  readonly #context: RelayContext
  readonly #id: number
  readonly #socket: ServerSocket
  readonly #clientParser = new AmqpCommandParser()
  readonly #brokerParser = new AmqpCommandParser()
  readonly #channels = new Map<number, RelayedChannel>()
  #frameMax: number | undefined
  #isOpen = true

  constructor(context: RelayContext, id: number, socket: ServerSocket) {
    this.#context = context
    this.#id = id
    this.#socket = socket
  }

  receive(packet: Packet, isDuplicated: boolean): void {
    for (const { channel, method, content, bytes } of this.#clientParser.push(packet.bytes)) {
      if (!hasFields(method)) this.#write(bytes)
      else if (channel === 0) this.#toBroker(0, this.#logIn(method))
      else {
        if (method.name === 'channel.open') this.#openChannel(channel)
        this.#register(method)
        this.#channels.get(channel)?.fromClient(method, content, packet, isDuplicated)
      }
    }
  }

  onClose(): void {
    this.#isOpen = false
    this.#context.transport.close(this.#id)
  }

  fromBroker(data: string | null): void {
    if (!this.#isOpen) return
    const { renaming, transport } = this.#context
    if (data === null) this.#socket.close()
    for (const command of this.#brokerParser.push(fromByteString(data ?? ''))) {
      const { method, content, bytes } = command
      const channel = this.#channels.get(command.channel)
      if (channel === undefined || !hasFields(method)) {
        this.#socket.write({ bytes, row: 0, request: 0 })
        continue
      }
      if (method.name === 'queue.declare-ok' && method.queue.startsWith('amq.'))
        transport.register('queue', method.queue)
      channel.fromBroker(
        renaming.toLabMethod(method),
        content && { ...content, properties: renaming.toLabProperties(content.properties) },
      )
    }
  }

  #logIn(method: AmqpMethod): AmqpMethod {
    const { readLogin } = this.#context.transport
    if (method.name === 'connection.tune-ok') this.#frameMax = method.frameMax || undefined
    if (method.name === 'connection.open')
      return { ...method, virtualHost: readLogin('virtualHost') }
    if (method.name !== 'connection.start-ok') return method
    const response = `\0${readLogin('user')}\0${readLogin('password')}`
    return { ...method, mechanism: 'PLAIN', response }
  }

  #register(method: AmqpMethod): void {
    const { transport, deadLetterExchanges } = this.#context
    if (method.name === 'exchange.declare' && !method.passive && method.exchange !== '')
      transport.register('exchange', method.exchange)
    if (method.name !== 'queue.declare' || method.passive || method.queue === '') return
    transport.register('queue', method.queue)
    const exchange = method.args['x-dead-letter-exchange']
    if (typeof exchange === 'string') deadLetterExchanges.set(method.queue, exchange)
  }

  #openChannel(number: number): void {
    const { transport, names } = this.#context
    const copyToGroups = (topic: string, createContent: () => AmqpContent): boolean => {
      if (!transport.hasGroups(topic)) return false
      const method = { name: 'basic.publish', exchange: names.topics, routingKey: topic } as const
      this.#write(encodeAmqpCommand(number, method, createContent(), this.#frameMax))
      return true
    }
    const toClient = (method: PartialAmqpMethod, origin: PacketOrigin, content?: AmqpContent) =>
      this.#socket.write({
        ...origin,
        bytes: encodeAmqpCommand(number, method, content, this.#frameMax),
      })
    const channel = new RelayedChannel({
      ...this.#context,
      client: this.#socket.client,
      countRedelivery: transport.countRedelivery,
      toBroker: (method, content) => this.#toBroker(number, method, content),
      copyToGroups,
      toClient,
    })
    this.#channels.set(number, channel)
  }

  #toBroker(channel: number, method: AmqpMethod, content?: AmqpContent): void {
    const { renaming } = this.#context
    const sent = content && {
      ...content,
      properties: renaming.toBrokerProperties(content.properties),
    }
    this.#write(encodeAmqpCommand(channel, renaming.toBrokerMethod(method), sent, this.#frameMax))
  }

  #write(bytes: Uint8Array): void {
    this.#context.transport.write(this.#id, toByteString(bytes))
  }
}
