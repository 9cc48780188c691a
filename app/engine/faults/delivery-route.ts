/** Which events are deliveries, and where they come from and go. */

import type { Delivery } from '../broker/queue-types.ts'
import type { Subscriber } from '../broker/subscriber.ts'
import { databaseOf } from '../database-port.ts'
import type { Call, Instance } from '../instances/instance.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'

/** A delivery's way: whose state it touches, and over which connection it comes. */
export interface Way {
  /** `order#2`, `broker/order.created`, `database/order`. */
  readonly to: string
  /** The other end of a connection that keeps its order; null for a call and its answer. */
  readonly over: Instance | 'broker' | 'database' | null
  /** Lanes and name, for the trace. */
  readonly from: number
  readonly at: number
  readonly name: number
}

/** The way of an event that is a delivery; null for all others. */
export function wayOf({ action, subject, owner, value }: Event, broker: number): Way | null {
  switch (action) {
    case Act.receive: {
      const { to, fromLane, name } = subject as Call
      return { to: to!.name, over: null, from: fromLane, at: to!.lane, name }
    }
    case Act.settle: {
      if (owner === null) return null
      const { to, fromLane, name } = subject as Call
      const from = to?.lane ?? fromLane
      return { to: (owner as Instance).name, over: null, from, at: fromLane, name }
    }
    case Act.deliver: {
      const { nameId } = (subject as Delivery).consumer as Subscriber
      return into(owner as Instance, 'broker', broker, nameId)
    }
    case Act.confirm:
      return into(owner as Instance, 'broker', broker, (subject as { nameId: number }).nameId)
    case Act.answer:
      return into(owner as Instance, 'database', 0, (subject as { nameId: number }).nameId)
    case Act.accept: {
      const { name, nameId, instance } = subject as {
        name: string
        nameId: number
        instance: Instance
      }
      return outOf(instance, `broker/${name}`, broker, nameId)
    }
    case Act.acknowledge: {
      const { message, consumer } = subject as Delivery
      const { instance, nameId } = consumer as Subscriber
      return outOf(instance, `broker/${message.name}`, broker, nameId)
    }
    case Act.statement: {
      if (value === 'timeout') return null
      const { instance, nameId } = subject as { instance: Instance; nameId: number }
      return outOf(instance, `database/${databaseOf(instance)}`, 0, nameId)
    }
    default:
      return null
  }
}

function into(to: Instance, over: 'broker' | 'database', from: number, name: number): Way {
  return { to: to.name, over, from, at: to.lane, name }
}

function outOf(over: Instance, to: string, at: number, name: number): Way {
  return { to, over, from: over.lane, at, name }
}
