/** The broker of one run: a private node, or the run's queues and exchanges on an existing one. */
import amqp from 'amqplib'
import { predeclaredExchanges } from '../../../app/simulation/engine/amqp/amqp-topology.ts'
import { BrokerNames } from '../../../app/simulation/servers/broker-names.ts'
import type { MachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'
import {
  findRabbitMqPrograms,
  formatMissingRabbitMqMessage,
} from '../interprocess/find-programs.ts'
import { connectTimeoutMs } from '../interprocess/pg-connection.ts'
import { resourceCounters, type SharedRunState } from '../interprocess/run-state.ts'
import { PrivateRabbitMq } from './private-rabbitmq.ts'
import { createConnectionError, describeError } from './server-errors.ts'

const resourceLockedCode = 405

export class RunBroker {
  readonly #names: BrokerNames
  readonly #state: SharedRunState
  readonly #privateNode: PrivateRabbitMq | null
  readonly url: string
  /** The queues that are exclusive to an instance, whose length cannot be read. */
  readonly #exclusiveQueues = new Set<string>()
  #connection: amqp.ChannelModel | null = null
  #channel: amqp.Channel | null = null
  #starting: Promise<unknown> = Promise.resolve()
  #hasDeclared = false

  private constructor(runId: string, state: SharedRunState, server: PrivateRabbitMq | string) {
    this.#names = new BrokerNames(runId)
    this.#state = state
    this.#privateNode = typeof server === 'string' ? null : server
    this.url = typeof server === 'string' ? server : server.url
  }

  static async create(
    runId: string,
    state: SharedRunState,
    machine: MachineInfo,
    url: string | undefined,
  ): Promise<RunBroker> {
    if (url !== undefined) return new RunBroker(runId, state, url)
    const programs = findRabbitMqPrograms(machine)
    if (programs === null) throw new Error(formatMissingRabbitMqMessage(machine))
    return new RunBroker(runId, state, await PrivateRabbitMq.create(programs, machine.temporary))
  }

  /** Starts the private node, if there is one, and declares the run's standard exchanges. */
  start(): Promise<void> {
    const starting = this.#start()
    this.#starting = starting.catch(() => {})
    return starting
  }

  async #start(): Promise<void> {
    await this.#privateNode?.start()
    const channel = await this.#getChannel()
    this.#hasDeclared = true
    await channel.assertExchange(this.#names.topics, 'direct').catch((error: unknown) => {
      this.#hasDeclared = false
      throw new Error(
        `RabbitMQ did not let Orrery declare an exchange: ${describeError(error)}. The user in --amqp needs the configure, write, and read permissions for names that start with orrery_.`,
      )
    })
    for (const [name, type] of predeclaredExchanges) {
      this.#state.increment(resourceCounters.exchange + name)
      await channel.assertExchange(this.#names.exchange(name), type)
    }
  }

  async kill(): Promise<void> {
    await this.#privateNode!.kill()
  }

  async measureQueues(): Promise<[string, number][]> {
    const lengths: [string, number][] = []
    for (const name of this.#state.list(resourceCounters.queue).keys()) {
      if (this.#connection === null || this.#exclusiveQueues.has(name)) continue
      try {
        const channel = await this.#getChannel()
        lengths.push([name, (await channel.checkQueue(this.#names.queue(name))).messageCount])
      } catch (error) {
        // A queue can also be missing, or the broker can be down.
        if ((error as { code?: number }).code === resourceLockedCode)
          this.#exclusiveQueues.add(name)
      }
    }
    return lengths
  }

  /** Removes the private node, or deletes what the run declared on an existing one. */
  async remove(): Promise<void> {
    if (this.#privateNode !== null) return this.#privateNode.remove()
    await this.#starting
    if (this.#hasDeclared) await this.#deleteResources()
    await this.#connection?.close()
  }

  async #deleteResources(): Promise<void> {
    const names = this.#names
    for (const name of this.#state.list(resourceCounters.queue).keys()) {
      const channel = await this.#getChannel()
      await channel.deleteQueue(names.queue(name)).catch((error: { code?: number }) => {
        // The broker deletes an exclusive queue itself when it notices that its owner is gone, and
        // a name that cannot be encoded was never declared.
        if (error.code !== resourceLockedCode && !(error instanceof TypeError)) throw error
      })
    }
    const exchanges = [...this.#state.list(resourceCounters.exchange).keys()]
    for (const exchange of [...exchanges.map((name) => names.exchange(name)), names.topics]) {
      if (Buffer.byteLength(exchange) < 256)
        await (await this.#getChannel()).deleteExchange(exchange)
    }
  }

  async #getChannel(): Promise<amqp.Channel> {
    if (this.#connection === null) {
      const connection = await amqp
        .connect(this.url, { timeout: connectTimeoutMs, noDelay: true })
        .catch((error: unknown) => {
          throw createConnectionError('RabbitMQ', this.url, error)
        })
      connection.on('error', () => {})
      connection.on('close', () => {
        this.#connection = null
      })
      this.#connection = connection
    }
    if (this.#channel !== null) return this.#channel
    const channel = await this.#connection.createChannel()
    channel.on('error', () => {})
    channel.on('close', () => {
      this.#channel = null
    })
    this.#channel = channel
    return channel
  }
}
