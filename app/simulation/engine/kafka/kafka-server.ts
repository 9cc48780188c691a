/** Lets the in-process broker speak Kafka's protocol over its log topics, as a cluster of one. */
import type { SimulatedBroker } from '../broker/simulated-broker.ts'
import type { ServiceInstance } from '../instances/instance.ts'
import { warnAboutLimit } from '../limit-warnings.ts'
import { Deque } from '../scheduler/deque.ts'
import type { SimulationContext } from '../simulation-context.ts'
import type {
  Packet,
  ProtocolServer,
  ServerSocket,
  SocketSession,
} from '../sockets/socket-types.ts'
import {
  type KafkaBrokerContext,
  type KafkaExchange,
  type PacketOrigin,
  type ResponseWarnings,
  startBrokerTimer,
} from './exchange-types.ts'
import { GroupCoordinator } from './group-coordinator.ts'
import { type KafkaApiName, KafkaErrorCode, kafkaApis } from './kafka-apis.ts'
import { decodeKafkaCall, encodeKafkaResponse } from './kafka-frames.ts'
import { brokerNode, createTopics, deleteRecords, describeTopics } from './kafka-topics.ts'
import { fetchRecords, findOffset } from './read-records.ts'
import { RecordAppender } from './record-appender.ts'

type ApiHandlers = { readonly [Name in KafkaApiName]: (exchange: KafkaExchange<Name>) => void }

const noBytes = new Uint8Array(0)
const success = { error: KafkaErrorCode.none }
/**
 * Replaces the session timeout of an outside program that has exited, because the default of 45 s
 * would outlast its run. The requests that the program has already sent arrive within this time.
 */
const exitedProcessTimeoutMs = 1_000

export const createKafkaServer = (
  sim: SimulationContext,
  broker: SimulatedBroker,
): ProtocolServer => new KafkaServer(sim, broker)

export class KafkaServer implements ProtocolServer {
  readonly rebalanceListeners: KafkaBrokerContext['rebalanceListeners'] = new Set()
  /** The instances whose code is an outside program. */
  readonly outsideProcesses = new Set<ServiceInstance>()
  readonly #context: KafkaBrokerContext
  readonly #appender: RecordAppender
  readonly #groups = new Map<string, GroupCoordinator>()
  /** True from a crash of the broker until a client connects again. */
  #isSuspended = false

  constructor(sim: SimulationContext, broker: SimulatedBroker) {
    this.#context = { sim, broker, rebalanceListeners: this.rebalanceListeners }
    this.#appender = new RecordAppender(this.#context)
  }

  get groups(): ReadonlyMap<string, GroupCoordinator> {
    return this.#groups
  }

  accept(socket: ServerSocket): SocketSession {
    if (this.#isSuspended) for (const group of this.#groups.values()) group.resume()
    this.#isSuspended = false
    return new KafkaConnection(this.#context, socket, this.#createHandlers(), () => {
      if (this.outsideProcesses.has(socket.client)) this.#removeAfterExit(socket.client)
      if (!this.#context.broker.core.isDown) return
      this.#isSuspended = true
      for (const group of this.#groups.values()) group.suspend()
    })
  }

  #removeAfterExit(client: ServiceInstance): void {
    if (client.alive) return
    startBrokerTimer(this.#context.sim, exitedProcessTimeoutMs, () => {
      for (const group of this.#groups.values()) group.removeMembersOf(client)
    })
  }

  #getGroup({ groupId }: { groupId: string }): GroupCoordinator {
    const group = this.#groups.get(groupId) ?? new GroupCoordinator(this.#context, groupId)
    this.#groups.set(groupId, group)
    return group
  }

  /** Creates the handlers of one connection. */
  #createHandlers(): ApiHandlers {
    const context = this.#context
    const groups = this.#groups
    /** A consumer without a committed offset next asks for the partition's start or end. */
    let startingGroup: GroupCoordinator | undefined
    return {
      apiVersions({ respond }) {
        const apis = Object.values(kafkaApis).map(({ key, version }) => {
          return { key, minVersion: version, maxVersion: version }
        })
        respond({ ...success, apis })
      },
      metadata: (exchange) => describeTopics(context, exchange),
      createTopics: (exchange) => createTopics(context, exchange),
      deleteRecords: (exchange) => deleteRecords(context, exchange),
      initProducerId: ({ respond }) =>
        respond({ ...success, producerId: this.#appender.createProducerId(), epoch: 0 }),
      produce: (exchange) => this.#appender.produce(exchange),
      fetch(exchange) {
        // Most clients other than kafkajs look up their start on another connection.
        for (const it of exchange.request.partitions)
          for (const { offsets } of groups.values())
            offsets.reportStart(it, exchange.client, it.offset)
        fetchRecords(context, exchange)
      },
      findCoordinator: ({ respond }) => respond({ ...success, ...brokerNode }),
      joinGroup: (exchange) => this.#getGroup(exchange.request).join(exchange),
      syncGroup: (exchange) => this.#getGroup(exchange.request).sync(exchange),
      offsetCommit: (exchange) => this.#getGroup(exchange.request).commit(exchange),
      heartbeat: ({ request, respond }) =>
        respond({ error: this.#getGroup(request).heartbeat(request) }),
      leaveGroup: ({ request, respond }) =>
        respond({ error: this.#getGroup(request).leave(request.memberId) }),
      offsetFetch({ request, client, respond }) {
        startingGroup = groups.get(request.groupId)
        const { offsets } = startingGroup ?? new GroupCoordinator(context, request.groupId)
        const committed = offsets.read(request.partitions)
        for (const entry of committed) offsets.reportStart(entry, client, entry.offset)
        respond({ ...success, partitions: committed.map((entry) => ({ ...entry, ...success })) })
      },
      listOffsets({ request, client, respond }) {
        const partitions = request.partitions.map((it) => ({ ...it, ...findOffset(context, it) }))
        for (const it of partitions) startingGroup?.offsets.reportStart(it, client, it.offset)
        respond({ partitions })
      },
      describeGroups: ({ request, respond }) =>
        respond(request.groupIds.map((groupId) => this.#getGroup({ groupId }).describe())),
      listGroups({ respond }) {
        const all = [...groups.values()].map((group) => group.describe())
        respond({ ...success, groups: all.filter(({ state }) => state !== 'Dead') })
      },
    }
  }
}

interface ReceivedRequest {
  readonly packets: Packet[]
  isDuplicated: boolean
}

/** As in Kafka, a connection's next request waits until the previous one has been answered. */
class KafkaConnection implements SocketSession {
  readonly #context: KafkaBrokerContext
  readonly #socket: ServerSocket
  readonly #handlers: ApiHandlers
  readonly onClose: () => void
  /** The complete requests, starting with the current one. */
  readonly #backlog = new Deque<ReceivedRequest>()
  #incomplete: ReceivedRequest = { packets: [], isDuplicated: false }

  constructor(
    context: KafkaBrokerContext,
    socket: ServerSocket,
    handlers: ApiHandlers,
    onClose: () => void,
  ) {
    this.#context = context
    this.#socket = socket
    this.#handlers = handlers
    this.onClose = onClose
  }

  receive(packet: Packet, isDuplicated: boolean): void {
    this.#incomplete.packets.push(packet)
    this.#incomplete.isDuplicated ||= isDuplicated
    if (packet.bytes.length === 0) return
    this.#backlog.push(this.#incomplete)
    this.#incomplete = { packets: [], isDuplicated: false }
    if (this.#backlog.length === 1) this.#executeNext()
  }

  #executeNext(): void {
    const { sim, broker } = this.#context
    if (broker.core.isDown) return
    const { packets, isDuplicated } = this.#backlog.at(0)
    const { bytes, row, request, detail } = packets.at(-1)!
    const call = decodeKafkaCall(bytes)
    const { client } = this.#socket
    const warnings: string[] = []
    const exchange: KafkaExchange<KafkaApiName> = {
      request: call.request,
      client,
      clientId: call.clientId,
      origins: packets,
      isDuplicated,
      warn(message) {
        warnings.push(message)
        warnAboutLimit({ sim, instance: client, line: Number(detail) }, message)
      },
      respond: (response, origins = []) => {
        this.#backlog.shift()
        if (this.#backlog.length > 0) startBrokerTimer(sim, 0, () => this.#executeNext())
        if (response === null) return []
        const frame = encodeKafkaResponse(call, response)
        if (origins.length > 0) return this.#write(frame, origins)
        return this.#write(frame, [
          { row, request, detail: { warnings } satisfies ResponseWarnings },
        ])
      },
    }
    this.#handlers[call.api](exchange as never)
  }

  #write(frame: Uint8Array, origins: readonly PacketOrigin[]): boolean[] {
    return origins.map((origin, index) =>
      this.#socket.write({ ...origin, bytes: index === origins.length - 1 ? frame : noBytes }),
    )
  }
}
