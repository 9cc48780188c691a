import { Deque } from '../scheduler/deque.ts'

/** `sequence` is the sequence number that the queue assigns when the message is pushed. */
interface Sequenced {
  sequence: number
}

/**
 * Holds messages that are ready for delivery, in arrival order. A requeued message returns to its
 * original position.
 */
export class ReadyQueue<M extends Sequenced> {
  /** Messages that were never delivered. They come after all requeued messages. */
  readonly #fresh = new Deque<M>()
  /**
   * Requeued messages in descending order of `sequence`, so the next message is the last element.
   */
  readonly #requeued: M[] = []
  #lastSequence = 0
  observer: { added(message: M): void; removed(message: M): void } | null = null

  get length(): number {
    return this.#fresh.length + this.#requeued.length
  }

  push(message: M): void {
    message.sequence = ++this.#lastSequence
    this.#fresh.push(message)
    this.observer?.added(message)
  }

  requeue(message: M): void {
    const requeued = this.#requeued
    let low = 0
    let high = requeued.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (requeued[middle]!.sequence > message.sequence) low = middle + 1
      else high = middle
    }
    requeued.splice(low, 0, message)
    this.observer?.added(message)
  }

  /** Removes and returns the next message. */
  shift(): M | undefined {
    const message = this.#requeued.length > 0 ? this.#requeued.pop() : this.#fresh.shift()
    if (message !== undefined) this.observer?.removed(message)
    return message
  }

  /** The next message, without removing it. */
  get first(): M | undefined {
    return this.#requeued.at(-1) ?? (this.#fresh.length > 0 ? this.#fresh.at(0) : undefined)
  }

  get last(): M | undefined {
    return this.#fresh.length > 0 ? this.#fresh.at(this.#fresh.length - 1) : this.#requeued[0]
  }

  /** Removes the matching messages and preserves the order of the others. */
  removeWhere(shouldRemove: (message: M) => boolean): void {
    const remaining = this.list().filter((message) => !shouldRemove(message))
    if (remaining.length === this.length) return
    while (this.shift() !== undefined);
    for (const message of remaining) {
      this.#requeued.unshift(message)
      this.observer?.added(message)
    }
  }

  /** Returns all messages in delivery order. */
  list(): M[] {
    const fresh = Array.from({ length: this.#fresh.length }, (_, index) => this.#fresh.at(index))
    return [...this.#requeued.toReversed(), ...fresh]
  }
}
