/** What the handlers of Kafka's APIs share. */
import type { QueuedMessage } from '../broker/queue-types.ts'
import type { SimulatedBroker } from '../broker/simulated-broker.ts'
import type { ServiceInstance } from '../instances/instance.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { SimulationContext } from '../simulation-context.ts'
import type { Packet } from '../sockets/socket-types.ts'
import type { KafkaApiName, KafkaRequest, KafkaResponse, TopicPartition } from './kafka-apis.ts'

export interface KafkaBrokerContext {
  readonly sim: SimulationContext
  readonly broker: SimulatedBroker
  /** Called with the ID of a group that begins a rebalance. */
  readonly rebalanceListeners: Set<(groupId: string) => void>
}

/**
 * The place in the trace of one record or offset. Each has its own packet, so that link faults
 * count and affect single messages. The last packet of a request or a response has all its bytes.
 */
export type PacketOrigin = Omit<Packet, 'bytes'>

/** The `detail` of a packet that carries a fetched record. */
export interface FetchedRecord {
  readonly message: QueuedMessage
  /** Whether a fault or the link duplicates the delivery. */
  isDuplicated: boolean
}

/** The `detail` of a packet that answers for a produced record. */
export interface ProduceOutcome {
  readonly publishRow: number
  readonly error: number
}

/** The `detail` of a response that has no records. */
export interface ResponseWarnings {
  readonly warnings: readonly string[]
}

/** One request of a connection and the means to answer it. */
export interface KafkaExchange<Name extends KafkaApiName> {
  readonly request: KafkaRequest<Name>
  readonly client: ServiceInstance
  readonly clientId: string
  /** One for each record or offset of the request. Other requests have one in all. */
  readonly origins: readonly PacketOrigin[]
  /** Whether a fault or the link duplicates one of the request's packets. */
  readonly isDuplicated: boolean
  /** A null response sends nothing. Returns for each origin whether its packet is duplicated. */
  respond(response: KafkaResponse<Name> | null, origins?: readonly PacketOrigin[]): boolean[]
  /** Adds a warning at the line that sent the request. */
  warn(message: string): void
}

/** Returns the trace's name for a partition, or for a group's position in it. */
export const formatPartition = ({ topic, partition }: TopicPartition, groupId?: string): string =>
  `${topic}${groupId === undefined ? '' : `/${groupId}`}[${partition}]`

/** Starts a timer of the broker, and returns the function that cancels it. */
export function startBrokerTimer(sim: SimulationContext, ms: number, task: () => void): () => void {
  // The scheduler cannot cancel every deadline.
  const fire = (): unknown => timer.isActive && task()
  const timer = Object.assign(fire, { isActive: true, deadline: null, deadlineOrder: 0 })
  sim.scheduler.addDeadline(ms * 1000, ScheduledActionCode.callback, null, timer, 0, 0)
  return () => {
    timer.isActive = false
    sim.scheduler.cancelDeadline(timer)
  }
}
