/** The Kafka connection of an outside program. The parent has already checked its password. */
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import { formatPartition, type ResponseWarnings } from '../../engine/kafka/exchange-types.ts'
import {
  createKafkaCall,
  decodeKafkaCall,
  decodeKafkaResponse,
  encodeKafkaCall,
  type KafkaCall,
} from '../../engine/kafka/kafka-frames.ts'
import type { KafkaServer } from '../../engine/kafka/kafka-server.ts'
import { readAssignment } from '../../engine/kafka/member-assignment.ts'
import { decodeRecordBatch } from '../../engine/kafka/record-batch.ts'
import { toText } from '../../engine/kafka/wire-types.ts'
import { Deque } from '../../engine/scheduler/deque.ts'
import type { ClientSocket, Packet } from '../../engine/sockets/socket-types.ts'
import { toByteString } from '../../engine/sockets/utf8.ts'
import { KafkaTracer } from '../../platform/modules/kafka/kafka-tracer.ts'
import type { BuiltinModuleContext } from '../../platform/modules/module-context.ts'
import {
  describeSocketClose,
  MessageRowRecorder,
} from '../../platform/modules/sockets/message-row-recorder.ts'
import { InvalidInputError } from '../inputs/input-context.ts'
import { ConsumerState, KafkaDeliveries } from './kafka-deliveries.ts'
import { IdleKafkaClient } from './kafka-idle-client.ts'
import { type KafkaMessage, unpackKafkaRequest } from './kafka-messages.ts'
import {
  type ConnectionContext,
  type ConnectionData,
  createVisitor,
  type OutsideConnection,
} from './outside-connection.ts'

/** What the connections of one process share. In a live lab, all outside clients count as one. */
interface KafkaClient {
  readonly context: BuiltinModuleContext
  readonly rows: MessageRowRecorder
  readonly state: ConsumerState
}

const clients = new WeakMap<object, KafkaClient>()

function getClient(connection: ConnectionContext): KafkaClient {
  const { sim, process } = connection
  const known = clients.get(process ?? sim)
  if (known !== undefined) return known
  const instance = process?.instance ?? createVisitor(connection)
  const context = { sim, instance } as BuiltinModuleContext
  const client = { context, rows: new MessageRowRecorder(context), state: new ConsumerState() }
  clients.set(process ?? sim, client)
  return client
}

function readRequest(packed: string): { frame: Uint8Array; call: KafkaCall } {
  try {
    const frame = unpackKafkaRequest(packed)
    return { frame, call: decodeKafkaCall(frame) }
  } catch (error) {
    throw new InvalidInputError(`A recorded Kafka request is damaged: ${(error as Error).message}`)
  }
}

export class KafkaConnection implements OutsideConnection {
  readonly #context: ConnectionContext
  readonly #instance: ServiceInstance
  readonly #socket: ClientSocket
  readonly #tracer: KafkaTracer
  readonly #deliveries: KafkaDeliveries
  readonly #idleClient: IdleKafkaClient
  /** The requests that wait for their responses, which arrive in the same order. */
  readonly #pending = new Deque<{ call: KafkaCall; isFromClient: boolean }>()
  #fetchedCount = 0
  #isClosing = false

  constructor(context: ConnectionContext) {
    const { sim, process } = context
    const client = getClient(context)
    const { instance } = client.context
    this.#context = context
    this.#instance = instance
    sim.enter(instance, 0, 0)
    this.#socket = sim.openSocket(instance, 'kafka', {
      onOpen() {},
      onPacket: (packet) => this.#receive(packet),
      onClose: (code) => {
        this.#tracer.onClose(this.#isClosing ? null : code)
        context.hangUp(describeSocketClose(code), code)
      },
    })
    const server = sim.protocolServers.kafka as KafkaServer
    this.#deliveries = new KafkaDeliveries(sim, client.rows, this.#socket, client.state)
    this.#tracer = new KafkaTracer({ ...client, consumers: this.#deliveries }, this.#socket)
    this.#idleClient = new IdleKafkaClient({
      ...{ sim, instance, server, emit: context.emit },
      sendHeartbeat: (member) => {
        const call = createKafkaCall('heartbeat', member)
        this.#pending.push({ call, isFromClient: false })
        this.#socket.write({ bytes: encodeKafkaCall(call), row: 0, request: 0 })
      },
    })
    if (process === undefined) return
    server.outsideProcesses.add(instance)
    process.activity.isRebalancing = () =>
      [...server.groups.values()].some((group) => group.isUnsettledFor(server.outsideProcesses))
  }

  write({ kafkaRequest = '' }: ConnectionData): void {
    const { sim, process } = this.#context
    const { frame, call } = readRequest(kafkaRequest)
    sim.enter(this.#instance, 0, 0)
    this.#deliveries.clientId = call.clientId || this.#deliveries.clientId
    this.#noteRequest(call)
    if (call.api !== 'produce' || call.request.acks !== 0) {
      this.#pending.push({ call, isFromClient: true })
      // The scenario can wait for a rebalance, unless only the passing of time can end it.
      const waitsForOthers = call.api === 'joinGroup' || call.api === 'syncGroup'
      const needsTime = !waitsForOthers || process?.activity.hasAbsentProcess === true
      process?.activity.beginWait(this, this.#instance, needsTime)
    }
    this.#tracer.write(frame)
  }

  close(): void {
    this.#isClosing = true
    this.#idleClient.close()
    this.#context.process?.activity.endWait(this)
    if (this.#instance.alive) this.#socket.end()
  }

  #noteRequest(call: KafkaCall): void {
    const activity = this.#context.process?.activity
    switch (call.api) {
      case 'produce':
        activity?.noteWork()
        this.#listProduce(call)
        break
      case 'fetch':
        for (const { topic } of call.request.partitions) this.#idleClient.watchTopic(topic)
        break
      case 'offsetCommit': {
        const { groupId, partitions } = call.request
        if (partitions.some((commit) => this.#deliveries.coversNewRecords(groupId, commit)))
          activity?.noteAnswer()
        break
      }
      case 'heartbeat':
        this.#idleClient.beginHeartbeat(call.request)
        break
      case 'joinGroup':
      case 'leaveGroup':
        this.#idleClient.stopHeartbeats(call.request.groupId)
    }
  }

  /** The activity list names a request after its first record. */
  #listProduce({ request }: KafkaCall<'produce'>): void {
    const [first] = request.partitions
    if (first === undefined || this.#context.process !== undefined) return
    const bytes = decodeRecordBatch(first.batch).records[0]?.key
    const key = bytes ? toText(bytes) : ''
    const isText = /^\P{Cc}+$/u.test(key)
    this.#context.begin({ topic: first.topic, ...(isText && { key }) })('sent')
    for (const topic of new Set(request.partitions.map((it) => it.topic)))
      if (topic !== first.topic) this.#context.notify(`Your program also wrote to ${topic}.`)
  }

  #receive(packet: Packet): void {
    if (packet.name !== undefined && !packet.isConfirmation) this.#fetchedCount++
    this.#tracer.receive(packet, () => {
      const { call, isFromClient } = this.#pending.shift()!
      this.#noteResponse(call, packet)
      if (!isFromClient) return
      this.#context.process?.activity.endWait(this)
      const message: KafkaMessage = { kind: 'response', bytes: toByteString(packet.bytes) }
      this.#context.emit(message)
    })
  }

  #noteResponse(call: KafkaCall, { bytes, detail }: Packet): void {
    const { process, notify } = this.#context
    for (const warning of (detail as Partial<ResponseWarnings>).warnings ?? []) {
      notify(warning)
      if (call.api === 'createTopics') process?.activity.noteRefusal(warning)
    }
    if (call.api === 'heartbeat')
      this.#idleClient.finishHeartbeat(call.request, decodeKafkaResponse(call, bytes).error)
    else if (call.api === 'syncGroup') this.#noteAssignment(call, bytes)
    else if (this.#fetchedCount > 0) {
      const count = this.#fetchedCount
      this.#fetchedCount = 0
      process?.activity.noteReceivedWork()
      notify(`Your program fetched ${count} Kafka ${count === 1 ? 'record' : 'records'}.`)
    }
  }

  #noteAssignment(call: KafkaCall<'syncGroup'>, frame: Uint8Array): void {
    const { groupId } = call.request
    const { error, assignment } = decodeKafkaResponse(call, frame)
    if (error !== 0) return
    const targets = readAssignment(assignment)
    for (const target of targets) this.#deliveries.assign(groupId, target)
    const names = targets.map((target) => formatPartition(target)).join(', ')
    this.#context.process?.activity.noteProgress()
    this.#context.notify(`In the group ${groupId}, your program reads ${names || 'no partition'}.`)
  }
}
