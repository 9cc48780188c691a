/** The operations that the programs share. */
import {
  type Cluster,
  type Consumer,
  type ConsumerRunConfig,
  Kafka,
  logLevel,
  type Message,
  type PartitionAssigner,
  PartitionAssigners,
} from 'kafkajs'

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

export async function waitUntil(isDone: () => boolean): Promise<void> {
  while (!isDone()) await sleep(20)
}

/** Returns the protocol error of a request, or `ok`. */
export const getOutcome = (request: Promise<unknown>): Promise<string> =>
  request.then(
    () => 'ok',
    (error) => error.type ?? error.cause?.type ?? error.errors?.[0].type ?? error.message,
  )

/** The package's internal connection to the broker, which can send any request. */
// biome-ignore lint/suspicious/noExplicitAny: The package declares only a part of that class.
export type Broker = any

export type Programs = Readonly<Record<string, (client: Client) => Promise<unknown>>>

/** The address is a host with a port, or a URL with credentials for SASL/PLAIN. */
export function createKafka(address: string): Kafka {
  const [, username, password, broker = address] = /^kafka:\/\/(.*):(.*)@(.*)$/.exec(address) ?? []
  const login = username &&
    password && { sasl: { mechanism: 'plain', username, password } as const }
  return new Kafka({ brokers: [broker], logLevel: logLevel.NOTHING, ...login })
}

export class Client {
  readonly kafka: Kafka
  readonly topic: string
  /** Resolves when the broker has crashed and started again. */
  readonly crashBroker: () => Promise<unknown>
  readonly #open: { disconnect(): Promise<void> }[] = []

  constructor(address: string, topic: string, crashBroker: Client['crashBroker']) {
    this.kafka = createKafka(address)
    this.topic = topic
    this.crashBroker = crashBroker
  }

  async connect<Connected extends Pick<Consumer, 'connect' | 'disconnect'>>(client: Connected) {
    await client.connect()
    this.#open.push(client)
    return client
  }

  async send(messages: Message[], topic = this.topic): Promise<string> {
    const producer = await this.connect(this.kafka.producer())
    const results = await producer.send({ topic, messages })
    // Kafka answers for the partitions in the order of a hash table.
    return results
      .map(({ partition, baseOffset }) => `${partition}@${baseOffset}`)
      .sort()
      .join()
  }

  /** Appends one record for each letter to the first partition. */
  sendLetters(letters: string): Promise<string> {
    return this.send([...letters].map((value) => ({ partition: 0, value })))
  }

  async subscribe(groupId = this.topic, fromBeginning = true): Promise<Consumer> {
    const timing = { sessionTimeout: 6_000, heartbeatInterval: 200, maxWaitTimeInMs: 50 }
    const consumer = await this.connect(this.kafka.consumer({ groupId, ...timing }))
    await consumer.subscribe({ topic: this.topic, fromBeginning })
    return consumer
  }

  /** Returns the list that receives the values. */
  async consume(consumer: Consumer, config: ConsumerRunConfig = {}): Promise<string[]> {
    const values: string[] = []
    await consumer.run({
      ...config,
      async eachMessage(payload) {
        values.push(String(payload.message.value))
        await config.eachMessage?.(payload)
      },
    })
    return values
  }

  async readOffsets(): Promise<string[]> {
    const admin = await this.connect(this.kafka.admin())
    const [committed] = await admin.fetchOffsets({ groupId: this.topic, topics: [this.topic] })
    const ranges = await admin.fetchTopicOffsets(this.topic)
    return [
      ...committed!.partitions.map(
        (it) => `committed ${it.partition}: ${it.offset} ${it.metadata}`,
      ),
      ...ranges.map(({ partition, low, high }) => `retained ${partition}: ${low} to ${high}`),
    ].sort()
  }

  async openBroker(): Promise<Broker> {
    let cluster: Cluster | undefined
    const keepCluster: PartitionAssigner = (config) => {
      cluster = config.cluster
      return PartitionAssigners.roundRobin(config)
    }
    const consumer = this.kafka.consumer({ groupId: this.topic, partitionAssigners: [keepCluster] })
    await (await this.connect(consumer)).subscribe({ topic: this.topic })
    return cluster!.findGroupCoordinator({ groupId: this.topic })
  }

  async close(): Promise<void> {
    await Promise.all(this.#open.map((client) => client.disconnect()))
  }
}
