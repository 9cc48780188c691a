/** Runs Apache Kafka in KRaft mode, as one process that listens only on loopback. */
import { execFile, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { type Admin, Kafka, logLevel } from 'kafkajs'
import { vi } from 'vitest'
import {
  findFreePorts,
  isListening,
} from '../../workers/servers/infrastructure/private-rabbitmq.ts'
import { WatchedProcess } from '../../workers/servers/infrastructure/watched-process.ts'

const libraries = process.env.ORRERY_KAFKA && path.join(process.env.ORRERY_KAFKA, 'libs')

export const hasKafka: boolean =
  !!libraries && existsSync(libraries) && spawnSync('java', ['-version']).status === 0

/** These options save memory and CPU time in a process that runs for a short time. */
const javaOptions = [
  '-Xmx256m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-XX:-UsePerfData',
  '-Djava.net.preferIPv4Stack=true',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
  '-cp',
  `${libraries}/*`,
]

const patience = { timeout: 120_000, interval: 250 }

type BrokerSettings = Readonly<Record<string, string | number>>

export class PrivateKafka {
  readonly address: string
  /** A second port, which needs SASL/PLAIN. It has the form of a live run's URL. */
  readonly loginUrl: string
  readonly #port: number
  readonly #folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-kafka-'))
  readonly #settingsFile = path.join(this.#folder, 'server.properties')
  #process: WatchedProcess | undefined

  private constructor([port, controllerPort, loginPort]: number[], settings: BrokerSettings) {
    this.#port = port!
    this.loginUrl = `kafka://orrery:secret@127.0.0.1:${loginPort}`
    this.address = `127.0.0.1:${port}`
    const properties = {
      'node.id': 1,
      'process.roles': 'broker,controller',
      listeners: `PLAINTEXT://${this.address},CONTROLLER://127.0.0.1:${controllerPort},SASL_PLAINTEXT://127.0.0.1:${loginPort}`,
      'listener.security.protocol.map':
        'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT',
      'sasl.enabled.mechanisms': 'PLAIN',
      'listener.name.sasl_plaintext.plain.sasl.jaas.config':
        'org.apache.kafka.common.security.plain.PlainLoginModule required user_orrery="secret";',
      'controller.listener.names': 'CONTROLLER',
      'controller.quorum.voters': `1@127.0.0.1:${controllerPort}`,
      'log.dirs': path.join(this.#folder, 'data'),
      'log.cleaner.enable': 'false',
      'offsets.topic.num.partitions': 1,
      'offsets.topic.replication.factor': 1,
      // After a crash, the broker cannot register again until its earlier session has expired.
      'broker.heartbeat.interval.ms': 500,
      'broker.session.timeout.ms': 4_000,
      ...settings,
    }
    const lines = Object.entries(properties).map(([name, value]) => `${name}=${value}\n`)
    writeFileSync(this.#settingsFile, lines.join(''))
  }

  static async start(settings: BrokerSettings = {}): Promise<PrivateKafka> {
    const kafka = new PrivateKafka(await findFreePorts(3), settings)
    try {
      await kafka.#formatStorage()
      await kafka.#launch()
    } catch (error) {
      await kafka.stop()
      throw error
    }
    return kafka
  }

  /** Resolves when every partition can be read. */
  createTopics(names: readonly string[]): Promise<void> {
    return this.#withAdmin(async (admin) => {
      await admin.createTopics({ topics: names.map((topic) => ({ topic, numPartitions: 3 })) })
      for (const name of names) await admin.fetchTopicOffsets(name)
    })
  }

  /** Kills the broker with SIGKILL, and starts it again with its data. */
  async crashAndRestart(): Promise<void> {
    await this.#process?.kill()
    await this.#launch()
  }

  async stop(): Promise<void> {
    await this.#process?.kill()
    rmSync(this.#folder, { recursive: true, force: true })
  }

  async #formatStorage(): Promise<void> {
    const options = ['--cluster-id', 'T3JyZXJ5S2Fma2FUZXN0cw', '--config', this.#settingsFile]
    const args = [...javaOptions, 'kafka.tools.StorageTool', 'format', ...options]
    await promisify(execFile)('java', args)
  }

  async #launch(): Promise<void> {
    const command = ['java', ...javaOptions, 'kafka.Kafka', this.#settingsFile]
    const server = new WatchedProcess(command, { ...process.env, HOME: this.#folder })
    this.#process = server
    const isDecided = async (): Promise<boolean> => server.hasExited || isListening(this.#port)
    await vi.waitUntil(isDecided, patience)
    if (server.hasExited) throw new Error(`Kafka did not start.\n${server.output}`)
    // The first group makes Kafka create or load its topic of offsets.
    await this.#withAdmin((admin) => admin.fetchOffsets({ groupId: 'startup' }))
  }

  async #withAdmin(work: (admin: Admin) => Promise<unknown>): Promise<void> {
    const retry = { retries: 100, maxRetryTime: 500 }
    const admin = new Kafka({ brokers: [this.address], logLevel: logLevel.NOTHING, retry }).admin()
    try {
      await admin.connect()
      await vi.waitFor(() => work(admin), patience)
    } finally {
      await admin.disconnect()
    }
  }
}
