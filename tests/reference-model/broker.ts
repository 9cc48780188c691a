/** The reference model's broker. A message stays with one consumer until that consumer responds. */
import { getReferenceConnection, type ReferenceBrokerConnection } from './connection.ts'
import type { ReferenceInstance } from './instance.ts'
import type { ConsumerProgram } from './program.ts'
import type { ReferenceSimulator } from './simulator.ts'

interface Message {
  readonly name: string
  attempts: number
  /** The sequence number that orders the message in its queue. */
  readonly place: number
}
interface Delivery {
  readonly message: Message
  readonly attempt: number
  readonly consumer: Consumer
  isOver: boolean
}
interface Consumer {
  readonly connection: ReferenceBrokerConnection
  readonly program: ConsumerProgram
  held: Delivery[]
  /** The consumer's channel is closed, so it can neither receive nor acknowledge. */
  isGone: boolean
}
interface Queue {
  readonly name: string
  waiting: Message[]
  consumers: Consumer[]
  next: number
  /** The total number of messages ever added. */
  count: number
}

export class ReferenceBroker {
  readonly #run: ReferenceSimulator
  readonly #queues: Queue[] = []
  readonly #topics: { topic: string; queue: Queue }[] = []

  constructor(run: ReferenceSimulator) {
    this.#run = run
  }

  #queue(name: string): Queue {
    let queue = this.#queues.find((entry) => entry.name === name)
    if (queue === undefined) {
      queue = { name, waiting: [], consumers: [], next: 0, count: 0 }
      this.#queues.push(queue)
    }
    return queue
  }

  /** Returns a consumer's queue. For a topic, this also binds the queue to the topic. */
  queueFor({ word: operation, from }: ConsumerProgram, instance: ReferenceInstance): Queue {
    const isTopic = operation === 'subscribe'
    const queue = this.#queue(isTopic ? `${from}/${instance.service.name}` : from)
    if (isTopic && !this.#topics.some((entry) => entry.queue === queue))
      this.#topics.push({ topic: from, queue })
    return queue
  }

  consume(connection: ReferenceBrokerConnection, program: ConsumerProgram): void {
    const queue = this.queueFor(program, connection.instance)
    queue.consumers.push({ connection, program, held: [], isGone: false })
    this.#dispatch(queue)
  }

  /** `done` receives the failure code, or '' on success. */
  send(
    from: ReferenceInstance,
    { do: operation, to, timeoutMs }: { do: 'publish' | 'enqueue'; to: string; timeoutMs: number },
    done: (failure: string) => void,
  ): void {
    const run = this.#run
    let isSettled = false
    const settle = (kind: string, failure: string) => () => {
      if (isSettled) return
      isSettled = true
      connection.unconfirmed = connection.unconfirmed.filter((entry) => entry !== lost)
      run.write(kind, from.name, to)
      done(failure)
    }
    const lost = settle('reject', 'lost')
    run.write('publish', from.name, to)
    const connection = getReferenceConnection(run, from)
    run.at(run.now + (timeoutMs || 5_000) * 1000, from, settle('reject', 'timeout'))
    connection.unconfirmed.push(lost)
    const over = connection.isOpen ? 'open' : 'awaited'
    const outcome = run.network.send(from.name, 'broker', to, over)
    connection.checkDelivery(outcome)
    for (const time of outcome.arrivals) {
      run.at(time, null, () => {
        run.write('accept', 'broker', to)
        const queues =
          operation === 'enqueue'
            ? [this.#queue(to)]
            : this.#topics.filter(({ topic }) => topic === to).map(({ queue }) => queue)
        for (const queue of queues) this.#put(queue, to)
        const back = run.network.send('broker', from.name, to, 'open')
        connection.checkDelivery(back)
        if (back.arrivals[0] !== undefined) run.at(back.arrivals[0], from, settle('confirm', ''))
      })
    }
  }

  #put(queue: Queue, name: string): void {
    queue.waiting.push({ name, attempts: 0, place: queue.count++ })
    this.#dispatch(queue)
  }

  #dispatch(queue: Queue): void {
    while (queue.waiting.length > 0) {
      const consumer = this.#nextConsumer(queue)
      if (consumer === undefined) return
      this.#deliver(queue, consumer, queue.waiting.shift()!)
    }
  }

  #nextConsumer(queue: Queue): Consumer | undefined {
    const { consumers, next } = queue
    for (let tried = 0; tried < consumers.length; tried++) {
      const index = (next + tried) % consumers.length
      const consumer = consumers[index]!
      if (consumer.held.length >= consumer.program.concurrency) continue
      queue.next = (index + 1) % consumers.length
      return consumer
    }
    return undefined
  }

  #deliver(queue: Queue, consumer: Consumer, message: Message): void {
    const run = this.#run
    const { connection, program } = consumer
    const { instance } = connection
    const attempt = ++message.attempts
    const delivery = { message, attempt, consumer, isOver: false }
    consumer.held.push(delivery)
    const outcome = run.network.send('broker', instance.name, program.from, 'open')
    connection.checkDelivery(outcome)
    for (const time of outcome.arrivals) {
      run.at(time, instance, () => {
        if (consumer.isGone) return
        run.write('deliver', instance.name, `${program.from} ${attempt}`)
        instance.steps(program.steps, () => this.#respond(queue, delivery))
      })
    }
    run.at(run.now + program.ackTimeoutMs * 1000, null, () => this.#expire(delivery))
  }

  /** Sends an ack or a nack after the handler has finished. */
  #respond(queue: Queue, delivery: Delivery): void {
    const run = this.#run
    const { connection, program, isGone } = delivery.consumer
    const isAck = delivery.attempt > program.failures
    run.write(isAck ? 'ack' : 'nack', connection.instance.name, program.from)
    if (isGone) return
    const back = run.network.send(connection.instance.name, 'broker', program.from, 'open')
    connection.checkDelivery(back)
    if (back.arrivals[0] === undefined) return
    run.at(back.arrivals[0], null, () => {
      if (isAck) this.#acknowledge(queue, delivery)
      else this.#reject(queue, delivery)
    })
  }

  /** Finishes a delivery. Returns false if it had already finished. */
  #end(delivery: Delivery): boolean {
    const { consumer, isOver } = delivery
    delivery.isOver = true
    consumer.held = consumer.held.filter((entry) => entry !== delivery)
    return !isOver
  }

  #acknowledge(queue: Queue, delivery: Delivery): void {
    if (this.#end(delivery)) this.#dispatch(queue)
  }

  /** The consumer holds a rejected message until it is retried. */
  #reject(queue: Queue, delivery: Delivery): void {
    const { attempt, consumer, isOver } = delivery
    if (isOver) return
    const run = this.#run
    const { maxAttempts, retryDelayMs } = consumer.program
    if (attempt >= maxAttempts) this.#fail(queue, delivery)
    else run.at(run.now + retryDelayMs * 1000, null, () => this.#fail(queue, delivery))
  }

  #fail(queue: Queue, delivery: Delivery): void {
    if (!this.#end(delivery)) return
    this.#requeue(queue, delivery)
    this.#dispatch(queue)
  }

  /** Returns a message to its position in the queue, or dead-letters it after its last attempt. */
  #requeue(queue: Queue, { attempt, message, consumer }: Delivery): void {
    const { from, maxAttempts } = consumer.program
    const isDead = attempt >= maxAttempts
    this.#run.write(isDead ? 'deadLetter' : 'requeue', 'broker', from)
    if (isDead) this.#put(this.#queue(`${queue.name}.dead`), message.name)
    else queue.waiting = [...queue.waiting, message].sort((a, b) => a.place - b.place)
  }

  /**
   * After an acknowledgement timeout, the consumer loses its deliveries and opens a new channel.
   */
  #expire({ isOver, consumer }: Delivery): void {
    if (isOver) return
    this.#remove((entry) => entry === consumer)
    const { instance } = consumer.connection
    if (instance.alive) getReferenceConnection(this.#run, instance).join(consumer.program)
  }

  /** Closes a connection, if there is one, and returns the programs of its consumers. */
  close(connection: ReferenceBrokerConnection | null): ConsumerProgram[] {
    return this.#remove((entry) => entry.connection === connection)
  }

  /** Removes all matching consumers first, and then requeues their messages. */
  #remove(shouldRemove: (consumer: Consumer) => boolean): ConsumerProgram[] {
    const changed: { queue: Queue; gone: Consumer[] }[] = []
    for (const queue of this.#queues) {
      const removed = queue.consumers.filter(shouldRemove)
      if (removed.length === 0) continue
      for (const consumer of removed) consumer.isGone = true
      queue.consumers = queue.consumers.filter((entry) => !removed.includes(entry))
      queue.next = 0
      changed.push({ queue, gone: removed })
    }
    for (const { queue, gone: removed } of changed) {
      const held = removed.flatMap((consumer) => consumer.held)
      for (const delivery of held.sort((a, b) => a.message.place - b.message.place)) {
        this.#end(delivery)
        this.#requeue(queue, delivery)
      }
      this.#dispatch(queue)
    }
    return changed.flatMap(({ gone: removed }) => removed.map(({ program }) => program))
  }
}
