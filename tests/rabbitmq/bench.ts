/** Wraps the broker core with consumers that hold their messages until a test settles them. */

import { BrokerCore } from '../../app/engine/broker/broker-core.ts'
import { Refusal } from '../../app/engine/broker/broker-error.ts'
import { deadSuffix } from '../../app/engine/broker/consumer-dispatch.ts'
import { type Declaration, declare } from '../../app/engine/broker/declarations.ts'
import type { Consumer, Delivery, QueuedMessage } from '../../app/engine/broker/queue-types.ts'

const noLimit = Number.POSITIVE_INFINITY

/** A test consumer and the deliveries that it has received. */
export interface Client {
  readonly got: string[]
  readonly held: Delivery[]
  readonly consumer: Consumer
  /** Called for each delivery as it arrives. If null, deliveries stay unacknowledged. */
  each: ((delivery: Delivery) => void) | null
}

/** Labels a delivery with its payload, plus ` again` if it is a redelivery. */
const formatDelivery = ({ message, attempt }: Delivery) =>
  `${message.payload}${attempt > 1 ? ' again' : ''}`

/** A broker whose default queue is `q`. */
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
        client.got.push(formatDelivery(delivery))
        client.each?.(delivery)
      },
      expireAfter: () => {},
      settled: () => {},
      // `basic.nack` with requeue has no delay.
      retryAfter: (_us, delivery) => this.core.retry(delivery),
      // The observed RabbitMQ clients did not resubscribe after their channel was closed.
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

  /** Subscribes the client's connection to the dead-letter queue as well. */
  takeDead({ consumer }: Client): void {
    const deadLetterConsumer = { ...consumer, concurrency: 1, inFlight: 0 }
    this.core.consume(this.core.queue(`q${deadSuffix}`), deadLetterConsumer)
  }

  /** Applies a declaration. Returns RabbitMQ's error code and name, or `there` on success. */
  declare(declaration: Declaration, session: unknown = {}): string {
    return refusal(() => declare(this.core, session, declaration))
  }

  /** Finds the client's latest delivery of a message. */
  #find({ held }: Client, text: string): Delivery {
    return held.findLast(({ message }) => message.payload === text)!
  }

  ack(client: Client, ...texts: string[]): void {
    for (const text of texts) this.core.acknowledge(this.#find(client, text))
  }

  /** Rejects messages. Each is redelivered, or dead-lettered after its last attempt. */
  nack(client: Client, ...texts: string[]): void {
    for (const text of texts) this.core.refuse(this.#find(client, text), 'refused')
  }

  expire(client: Client, text: string): void {
    this.core.expire(this.#find(client, text))
  }

  /**
   * Stops new deliveries but keeps the unacknowledged ones. The SDK has no equivalent operation.
   */
  cancel({ consumer }: Client): void {
    const { consumers } = this.core.queue('q')
    consumers.splice(consumers.indexOf(consumer), 1)
  }

  dies({ consumer }: Client): void {
    this.core.close(consumer.session, 'its connection broke')
  }

  /** The number of messages that are waiting in `q`. */
  get ready(): number {
    return this.core.queue('q').waiting.length
  }

  /** Consumes and returns all messages in a queue. */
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

/** Runs an operation. Returns the code and name of its broker error, or `there` on success. */
export function refusal(attempt: () => unknown): string {
  try {
    attempt()
    return 'there'
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return error.message.split(':')[0]!.replace('_', '-')
  }
}

export function messageOf(id: string, payload: string, name = 'q'): QueuedMessage {
  const defaults = { key: undefined, publishedAt: 0, span: 0, request: 0, died: undefined }
  return { id, name, payload, attempts: 0, place: 0, ...defaults }
}
