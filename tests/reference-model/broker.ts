/** The reference's broker: queues whose messages are each with one consumer until it answers. */
import { type Connection, connectionOf } from './connection.ts'
import type { Life } from './life.ts'
import type { ConsumerProgram } from './program.ts'
import type { Reference } from './simulator.ts'

interface Message {
  readonly name: string
  attempts: number
  /** Counted in its queue, which keeps this order. */
  readonly place: number
}
interface Delivery {
  readonly message: Message
  readonly attempt: number
  readonly consumer: Consumer
  isOver: boolean
}
interface Consumer {
  readonly connection: Connection
  readonly program: ConsumerProgram
  held: Delivery[]
  /** Its channel is closed: it hears and says nothing more. */
  isGone: boolean
}
interface Queue {
  readonly name: string
  waiting: Message[]
  consumers: Consumer[]
  next: number
  /** Messages ever put into it. */
  count: number
}

/** Queues, and the topics that are copied into them. */
export class Broker {
  readonly #run: Reference
  readonly #queues: Queue[] = []
  readonly #topics: { topic: string; queue: Queue }[] = []

  constructor(run: Reference) {
    this.#run = run
  }

  #queue(name: string): Queue {
    let queue = this.#queues.find((one) => one.name === name)
    if (queue === undefined) {
      queue = { name, waiting: [], consumers: [], next: 0, count: 0 }
      this.#queues.push(queue)
    }
    return queue
  }

  /** The queue a consumer takes from; a topic's is there from then on. */
  queueFor({ word, from }: ConsumerProgram, life: Life): Queue {
    const isTopic = word === 'subscribe'
    const queue = this.#queue(isTopic ? `${from}/${life.service.name}` : from)
    if (isTopic && !this.#topics.some((one) => one.queue === queue))
      this.#topics.push({ topic: from, queue })
    return queue
  }

  consume(connection: Connection, program: ConsumerProgram): void {
    const queue = this.queueFor(program, connection.life)
    queue.consumers.push({ connection, program, held: [], isGone: false })
    this.#serve(queue)
  }

  /** `done` is given the failure's code, or ''. */
  send(
    from: Life,
    { do: word, to, timeoutMs }: { do: 'publish' | 'enqueue'; to: string; timeoutMs: number },
    done: (failure: string) => void,
  ): void {
    const run = this.#run
    let isSettled = false
    const settle = (kind: string, failure: string) => () => {
      if (isSettled) return
      isSettled = true
      connection.unconfirmed = connection.unconfirmed.filter((one) => one !== lost)
      run.write(kind, from.name, to)
      done(failure)
    }
    const lost = settle('reject', 'lost')
    run.write('publish', from.name, to)
    const connection = connectionOf(run, from)
    run.at(run.now + (timeoutMs || 5_000) * 1000, from, settle('reject', 'timeout'))
    connection.unconfirmed.push(lost)
    const over = connection.isOpen ? 'open' : 'awaited'
    const fate = run.network.carry(from.name, 'broker', to, over)
    connection.notes(fate)
    for (const time of fate.arrivals) {
      run.at(time, null, () => {
        run.write('accept', 'broker', to)
        const queues =
          word === 'enqueue'
            ? [this.#queue(to)]
            : this.#topics.filter(({ topic }) => topic === to).map(({ queue }) => queue)
        for (const queue of queues) this.#put(queue, to)
        const back = run.network.carry('broker', from.name, to, 'open')
        connection.notes(back)
        if (back.arrivals[0] !== undefined) run.at(back.arrivals[0], from, settle('confirm', ''))
      })
    }
  }

  #put(queue: Queue, name: string): void {
    queue.waiting.push({ name, attempts: 0, place: queue.count++ })
    this.#serve(queue)
  }

  #serve(queue: Queue): void {
    while (queue.waiting.length > 0) {
      const consumer = this.#nextConsumer(queue)
      if (consumer === undefined) return
      this.#deliver(queue, consumer, queue.waiting.shift()!)
    }
  }

  #nextConsumer(queue: Queue): Consumer | undefined {
    const { consumers, next } = queue
    for (let tried = 0; tried < consumers.length; tried++) {
      const at = (next + tried) % consumers.length
      const consumer = consumers[at]!
      if (consumer.held.length >= consumer.program.concurrency) continue
      queue.next = (at + 1) % consumers.length
      return consumer
    }
    return undefined
  }

  #deliver(queue: Queue, consumer: Consumer, message: Message): void {
    const run = this.#run
    const { connection, program } = consumer
    const { life } = connection
    const attempt = ++message.attempts
    const delivery = { message, attempt, consumer, isOver: false }
    consumer.held.push(delivery)
    const fate = run.network.carry('broker', life.name, program.from, 'open')
    connection.notes(fate)
    for (const time of fate.arrivals) {
      run.at(time, life, () => {
        if (consumer.isGone) return
        run.write('deliver', life.name, `${program.from} ${attempt}`)
        life.steps(program.steps, () => this.#answer(queue, delivery))
      })
    }
    run.at(run.now + program.ackTimeoutMs * 1000, null, () => this.#expire(delivery))
  }

  /** The handler has ended. */
  #answer(queue: Queue, delivery: Delivery): void {
    const run = this.#run
    const { connection, program, isGone } = delivery.consumer
    const isAck = delivery.attempt > program.failures
    run.write(isAck ? 'ack' : 'nack', connection.life.name, program.from)
    if (isGone) return
    const back = run.network.carry(connection.life.name, 'broker', program.from, 'open')
    connection.notes(back)
    if (back.arrivals[0] === undefined) return
    run.at(back.arrivals[0], null, () => {
      if (isAck) this.#acknowledge(queue, delivery)
      else this.#refuse(queue, delivery)
    })
  }

  /** False for one that is over already. */
  #end(delivery: Delivery): boolean {
    const { consumer, isOver } = delivery
    delivery.isOver = true
    consumer.held = consumer.held.filter((one) => one !== delivery)
    return !isOver
  }

  #acknowledge(queue: Queue, delivery: Delivery): void {
    if (this.#end(delivery)) this.#serve(queue)
  }

  /** The consumer waits with its message until that is tried again. */
  #refuse(queue: Queue, delivery: Delivery): void {
    const { attempt, consumer, isOver } = delivery
    if (isOver) return
    const run = this.#run
    const { maxAttempts, retryDelayMs } = consumer.program
    if (attempt >= maxAttempts) this.#fail(queue, delivery)
    else run.at(run.now + retryDelayMs * 1000, null, () => this.#fail(queue, delivery))
  }

  #fail(queue: Queue, delivery: Delivery): void {
    if (!this.#end(delivery)) return
    this.#back(queue, delivery)
    this.#serve(queue)
  }

  /** To its place in the queue; or, tried too often, to the queue of the dead. */
  #back(queue: Queue, { attempt, message, consumer }: Delivery): void {
    const { from, maxAttempts } = consumer.program
    const isDead = attempt >= maxAttempts
    this.#run.write(isDead ? 'deadLetter' : 'requeue', 'broker', from)
    if (isDead) this.#put(this.#queue(`${queue.name}.dead`), message.name)
    else queue.waiting = [...queue.waiting, message].sort((a, b) => a.place - b.place)
  }

  /** It took too long: its consumer needs a new channel, and loses all that came over this one. */
  #expire({ isOver, consumer }: Delivery): void {
    if (isOver) return
    this.#remove((one) => one === consumer)
    const { life } = consumer.connection
    if (life.alive) connectionOf(this.#run, life).join(consumer.program)
  }

  /** A connection has ended, if there was one. Answers who consumed over it. */
  close(connection: Connection | null): ConsumerProgram[] {
    return this.#remove((one) => one.connection === connection)
  }

  /** Consumers go, and then what they held goes back. */
  #remove(isMeant: (consumer: Consumer) => boolean): ConsumerProgram[] {
    const changed: { queue: Queue; gone: Consumer[] }[] = []
    for (const queue of this.#queues) {
      const gone = queue.consumers.filter(isMeant)
      if (gone.length === 0) continue
      for (const consumer of gone) consumer.isGone = true
      queue.consumers = queue.consumers.filter((one) => !gone.includes(one))
      queue.next = 0
      changed.push({ queue, gone })
    }
    for (const { queue, gone } of changed) {
      const held = gone.flatMap((consumer) => consumer.held)
      for (const delivery of held.sort((a, b) => a.message.place - b.message.place)) {
        this.#end(delivery)
        this.#back(queue, delivery)
      }
      this.#serve(queue)
    }
    return changed.flatMap(({ gone }) => gone.map(({ program }) => program))
  }
}
