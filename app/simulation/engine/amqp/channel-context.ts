import type { SimulatedBroker } from '../broker/simulated-broker.ts'
import type { ServiceInstance } from '../instances/instance.ts'
import type { WarningSite } from '../limit-warnings.ts'
import type { SimulationContext } from '../simulation-context.ts'
import type { Packet } from '../sockets/socket-types.ts'
import type { AmqpError } from './amqp-error.ts'
import type { AmqpTopology } from './amqp-topology.ts'
import type { AmqpContent, PartialAmqpMethod } from './methods.ts'
import type { RabbitQueueRules } from './rabbit-queue-rules.ts'

/** What all AMQP connections of a run share. */
export interface AmqpBrokerContext {
  readonly sim: SimulationContext
  readonly broker: SimulatedBroker
  readonly rules: RabbitQueueRules
  readonly topology: AmqpTopology
}

export type PacketOrigin = Omit<Packet, 'bytes'>

/** What the parts of a channel need from its connection. */
export interface ChannelContext extends AmqpBrokerContext {
  readonly number: number
  readonly client: ServiceInstance
  /** Identifies the connection as the owner of exclusive queues and of consumers. */
  readonly session: unknown
  /** Returns the code that sent the current command. */
  getSite(): WarningSite
  /**
   * Sends a command, by default as the effect of the current one. Returns true if a fault
   * duplicates it.
   */
  send(method: PartialAmqpMethod, origin?: PacketOrigin, content?: AmqpContent): boolean
  /** Closes the channel because of an error that no command caused. */
  fail(error: AmqpError): void
}
