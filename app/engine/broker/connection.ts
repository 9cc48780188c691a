/** An instance's connection to the broker. */

import type { Instance } from '../instances/instance.ts'
import type { Declaring } from './declarations.ts'
import type { Consumer, Queue } from './queue-types.ts'

/** Who wants to consume from what: a consumer as its channel will make it. */
export interface Joining {
  readonly queue: Queue
  readonly consumer: Omit<Consumer, 'session' | 'inFlight' | 'closed'>
}

/** One connection; to the broker its consumers' session. */
export class Connection {
  readonly instance: Instance
  /** Not only awaited. */
  isOpen: boolean
  /** What its instance has declared: the broker may have to be told again. */
  readonly declared: Declaring[] = []
  /** How many of those it has been told. */
  told = 0
  /** Consumers that wait until nothing is cut; an event will come for them. */
  readonly joining: Joining[] = []
  /** Sent over it and not yet confirmed. */
  readonly unconfirmed = new Set<{ readonly row: number; readonly request: number }>()
  /** When it will be given up because of something that did not get through, µs. */
  brokenAt = Number.POSITIVE_INFINITY

  constructor(instance: Instance, isOpen: boolean) {
    this.instance = instance
    this.isOpen = isOpen
  }
}
