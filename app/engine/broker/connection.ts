import type { Instance } from '../instances/instance.ts'
import type { Declaring } from './declarations.ts'
import type { Consumer, Queue } from './queue-types.ts'

/** A request to consume from a queue. The consumer is created when its channel opens. */
export interface Joining {
  readonly queue: Queue
  readonly consumer: Omit<Consumer, 'session' | 'inFlight' | 'closed'>
}

/** An instance's connection to the broker. The broker core uses it as the consumers' session. */
export class Connection {
  readonly instance: Instance
  /** False while the instance is waiting to connect. */
  isOpen: boolean
  /** The instance's declarations, saved so that they can be repeated after a reconnect. */
  readonly declared: Declaring[] = []
  /** The number of declarations that the broker has received on this connection. */
  told = 0
  /** Consumers that are waiting for a scheduled connection attempt. */
  readonly joining: Joining[] = []
  /** Published messages that the broker has not confirmed yet. */
  readonly unconfirmed = new Set<{ readonly row: number; readonly request: number }>()
  /** The time at which an undeliverable message will break the connection, in µs. */
  brokenAt = Number.POSITIVE_INFINITY

  constructor(instance: Instance, isOpen: boolean) {
    this.instance = instance
    this.isOpen = isOpen
  }
}
