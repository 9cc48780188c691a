/** The broker's core with consumers that keep what they are given until they are told. */

import { BrokerCore } from '../../app/engine/broker/broker-core.ts'
import { Refusal } from '../../app/engine/broker/broker-error.ts'
import { deadSuffix } from '../../app/engine/broker/consumer-dispatch.ts'
import { type Declaration, declare } from '../../app/engine/broker/declarations.ts'
import type { Consumer, Delivery, Stored } from '../../app/engine/broker/queue-types.ts'

const noLimit = Number.POSITIVE_INFINITY

/** A consumer of the queue `q`, or of another: what it got, and what it does with it. */
export interface Client {
  readonly got: string[]
  readonly held: Delivery[]
  readonly consumer: Consumer
  /** Done with each message as soon as it comes; null keeps them. */
  each: ((delivery: Delivery) => void) | null
}

/** A message is called by its text, and `a again` when it was delivered before. */
const nameOf = ({ message, attempt }: Delivery) =>
  `${message.payload}${attempt > 1 ? ' again' : ''}`

/** A broker with one queue, `q`. */
export class Bench {
  readonly core: BrokerCore
  readonly #clients = new Map<unknown, Client>()

  constructor() {
    this.core = new BrokerCore({
      routed: () => {},
      moved: () => {},
      assigned: () => {},
      forgetAt: () => {},
      deliver: (delivery) => {
        const client = this.#clients.get(delivery.consumer.session)!
        client.held.push(delivery)
        client.got.push(nameOf(delivery))
        client.each?.(delivery)
      },
      expireAfter: () => {},
      settled: () => {},
      // A basic.nack with requeue knows no delay.
      retryAfter: (_us, delivery) => this.core.retry(delivery),
      // Whose channel was closed stays away, as the clients did that were observed.
      reopen: () => {},
      tookBack: () => {},
      putAside: () => {},
    })
  }

  put(...texts: string[]): void {
    for (const payload of texts) this.core.enqueue(messageOf(this.core.nextId(), payload))
  }

  take({ prefetch = noLimit, maxAttempts = noLimit, queue = 'q' } = {}): Client {
    const session = {}
    const limits = { concurrency: prefetch, maxAttempts, ackTimeoutUs: 0, retryDelayUs: 0 }
    const consumer = { session, ...limits, inFlight: 0, closed: false }
    const client: Client = { got: [], held: [], consumer, each: null }
    this.#clients.set(session, client)
    this.core.consume(this.core.queue(queue), consumer)
    return client
  }

  /** Has a client's connection take dead letters as well. */
  takeDead({ consumer }: Client): void {
    const own = { ...consumer, concurrency: 1, inFlight: 0 }
    this.core.consume(this.core.queue(`q${deadSuffix}`), own)
  }

  /** Declares something; answers why that is refused, as a RabbitMQ puts it, or `there`. */
  declare(asked: Declaration, session: unknown = {}): string {
    return refusal(() => declare(this.core, session, asked))
  }

  /** The last delivery of a message to a client. */
  #find({ held }: Client, text: string): Delivery {
    return held.findLast(({ message }) => message.payload === text)!
  }

  ack(client: Client, ...texts: string[]): void {
    for (const text of texts) this.core.acknowledge(this.#find(client, text))
  }

  /** Refuses a message, which comes again or, tried too often, is put aside. */
  nack(client: Client, ...texts: string[]): void {
    for (const text of texts) this.core.refuse(this.#find(client, text), 'refused')
  }

  expire(client: Client, text: string): void {
    this.core.expire(this.#find(client, text))
  }

  /** It gets nothing more, and keeps what it has: a word that services do not have. */
  cancel({ consumer }: Client): void {
    const { consumers } = this.core.queue('q')
    consumers.splice(consumers.indexOf(consumer), 1)
  }

  dies({ consumer }: Client): void {
    this.core.close(consumer.session, 'its connection broke')
  }

  /** Waits in the queue. */
  get ready(): number {
    return this.core.queue('q').waiting.length
  }

  /** Reads a queue to its end, by default `q`. */
  drain(queue = 'q'): string[] {
    const client = this.take({ queue })
    for (const delivery of client.held) this.core.acknowledge(delivery)
    this.dies(client)
    return client.got
  }

  dead(): string[] {
    return this.drain(`q${deadSuffix}`)
  }
}

/** Number and name of what an attempt is refused with; `there` if it is not. */
export function refusal(attempt: () => unknown): string {
  try {
    attempt()
    return 'there'
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return error.message.split(':')[0]!.replace('_', '-')
  }
}

/** A message for `q`, or another queue. */
export function messageOf(id: string, payload: string, name = 'q'): Stored {
  const nothing = { key: undefined, publishedAt: 0, span: 0, request: 0, died: undefined }
  return { id, name, payload, attempts: 0, place: 0, ...nothing }
}
