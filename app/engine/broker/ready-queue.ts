/** Messages that wait in a queue: in the order they came, also those that were given back. */
import { Deque } from '../scheduler/deque.ts'

/** What stands in a queue: its place is given to it here. */
interface Placed {
  place: number
}

/** A queue's line. What is given back stands where it stood, not in front of what came before. */
export class Waiting<M extends Placed> {
  /** Never delivered, and so behind everything that was. */
  readonly #fresh = new Deque<M>()
  /** Given back, by place; the first in line is the last here. */
  readonly #returned: M[] = []
  #places = 0

  get length(): number {
    return this.#fresh.length + this.#returned.length
  }

  push(message: M): void {
    message.place = ++this.#places
    this.#fresh.push(message)
  }

  giveBack(message: M): void {
    const returned = this.#returned
    let low = 0
    let high = returned.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (returned[middle]!.place > message.place) low = middle + 1
      else high = middle
    }
    returned.splice(low, 0, message)
  }

  /** Takes the first in line. */
  shift(): M | undefined {
    return this.#returned.length > 0 ? this.#returned.pop() : this.#fresh.shift()
  }

  /** The first in line, which stays. */
  get first(): M | undefined {
    return this.#returned.at(-1) ?? (this.#fresh.length > 0 ? this.#fresh.at(0) : undefined)
  }

  /** Takes out those that are lost; the others keep their places. */
  lose(isLost: (message: M) => boolean): void {
    const kept = this.list().filter((message) => !isLost(message))
    if (kept.length === this.length) return
    while (this.shift() !== undefined);
    for (const message of kept) this.#returned.unshift(message)
  }

  /** All of them, the first in line first. */
  list(): M[] {
    const fresh = Array.from({ length: this.#fresh.length }, (_, at) => this.#fresh.at(at))
    return [...this.#returned.toReversed(), ...fresh]
  }
}
