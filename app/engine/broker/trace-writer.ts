/** What the broker does of its own, as rows of the trace. */
import { Kind } from '../../trace/format.ts'
import type { Run } from '../simulation-context.ts'
import type { Delivery, Queue, Stored } from './queue-types.ts'
import type { Subscriber } from './subscriber.ts'

/** Writes them in the broker's lane, or in that of the consumer it is about. */
export class BrokerRows {
  readonly lane: number
  readonly #sim: Run

  constructor(sim: Run, lane: number) {
    this.#sim = sim
    this.lane = lane
  }

  tookBack(delivery: Delivery, why: string): void {
    this.#note(Kind.requeue, delivery, why)
  }

  putAside(delivery: Delivery, because: string): void {
    const why = `delivered ${delivery.attempt} times: ${because}`
    this.#note(Kind.deadLetter, delivery, why)
  }

  routed({ span, request, offset = 0 }: Stored, to: string): void {
    const name = this.#sim.recorder.nameOf(to)
    this.#sim.record(Kind.route, this.lane, 0, name, 0, span, request, offset)
  }

  moved(place: string, offset: number): void {
    const sim = this.#sim
    sim.record(Kind.offset, this.lane, 0, sim.recorder.nameOf(place), 0, 0, 0, offset)
  }

  assigned(part: Queue): void {
    const { name, consumers, group } = part
    const { lane } = (consumers[0] as Subscriber).instance
    const sim = this.#sim
    sim.record(
      Kind.assign,
      lane,
      this.lane,
      sim.recorder.nameOf(name),
      0,
      0,
      0,
      group!.nextOf(part),
    )
  }

  #note(kind: number, delivery: Delivery, why: string): void {
    const { instance, nameId } = delivery.consumer as Subscriber
    const { span, request, id } = delivery.message
    this.#sim.record(kind, this.lane, instance.lane, nameId, 0, span, request, delivery.attempt)
    this.#sim.payload({ id, why })
  }
}
