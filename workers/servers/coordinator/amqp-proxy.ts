/**
 * The proxy between one instance and RabbitMQ. It applies the lab's link to the connection: it
 * delays and duplicates messages, holds them during a partition, and resets the connection if the
 * partition outlasts the connection timeout.
 */
import { once } from 'node:events'
import net from 'node:net'
import { type AmqpCommand, AmqpCommandParser } from '../../../app/simulation/engine/amqp/frames.ts'
import { isBrokerTarget } from '../../../app/simulation/engine/faults/broker-outage.ts'
import {
  connectionTimeoutUs,
  type NetworkSendOutcome,
} from '../../../app/simulation/engine/network/retransmission.ts'
import type { MessageEnvelope } from '../../../app/simulation/servers/journal-records.ts'
import type { ServersRun } from '../../../app/simulation/servers/realm-api.ts'
import { decodeMessage } from '../interprocess/encoding.ts'
import { loopbackHost } from '../interprocess/loopback-http.ts'
import type { SharedRunState } from '../interprocess/run-state.ts'
import { explainBrokerRefusal } from './broker-refusals.ts'
import { ConfirmRenumbering } from './confirm-renumbering.ts'
import { createBrokerConnector } from './rabbitmq-sockets.ts'

const partitionCheckMs = 20

export interface AmqpProxyOptions {
  readonly run: ServersRun
  readonly state: SharedRunState
  readonly brokerUrl: string
  readonly lane: number
  /** Imports the journal, so that a row written here follows its cause. */
  readonly importJournal: () => void
  /** Ends the run, because the broker has failed in a way that no fault of the lab explains. */
  readonly onBrokerFailure: (message: string) => void
}

/** Starts a proxy and returns the URL at which the instance reaches the broker through it. */
export async function startAmqpProxy(options: AmqpProxyOptions) {
  const connect = await createBrokerConnector(options.brokerUrl)
  const connections = new Set<ProxiedConnection>()
  const { coordinator } = options.run
  const findPartition = () =>
    coordinator.network
      .link(options.lane, coordinator.messaging.lane)
      .transmission.findPartitionAt(coordinator.now)
  const server = net.createServer({ allowHalfOpen: true }, (client) => {
    // The initial instances connect before the clock starts, and therefore before any partition.
    const isPartitioned = coordinator.now > 0 && findPartition() !== null
    if (isPartitioned || coordinator.messaging.core.isDown) client.destroy()
    else {
      const connection = new ProxiedConnection(options, client, connect(), () =>
        connections.delete(connection),
      )
      connections.add(connection)
    }
  })
  await once(server.listen(0, loopbackHost), 'listening')
  const resetAll = () => {
    for (const connection of connections) connection.reset()
  }
  const partitionTimer = setInterval(() => {
    const partition = findPartition()
    if (partition !== null && coordinator.now >= partition.from + connectionTimeoutUs) resetAll()
  }, partitionCheckMs * options.state.timeScale)
  const url = new URL(options.brokerUrl)
  url.protocol = 'amqp:'
  url.host = `${loopbackHost}:${(server.address() as net.AddressInfo).port}`
  return {
    url: url.href,
    close(): void {
      clearInterval(partitionTimer)
      server.close()
      resetAll()
    },
  }
}

export type AmqpProxy = Awaited<ReturnType<typeof startAmqpProxy>>

/** Runs tasks in order, each no earlier than its due time, as TCP delivers data. */
class DelayLine {
  readonly #state: SharedRunState
  readonly #tasks: { dueUs: number; run: () => void }[] = []
  #cancelTimer: (() => void) | null = null

  constructor(state: SharedRunState) {
    this.#state = state
  }

  add(dueUs: number, run: () => void): void {
    if (this.#tasks.push({ dueUs, run }) === 1) this.#runDueTasks()
  }

  clear(): void {
    this.#cancelTimer?.()
    this.#tasks.length = 0
  }

  #runDueTasks(): void {
    for (let task = this.#tasks[0]; task !== undefined; task = this.#tasks[0]) {
      const remainingUs = task.dueUs - this.#state.nowUs()
      if (remainingUs > 0 || !this.#state.isClockRunning) {
        const delayMs = Math.max(1, remainingUs) / 1000
        this.#cancelTimer = this.#state.schedule(delayMs, () => this.#runDueTasks())
        return
      }
      this.#tasks.shift()
      task.run()
    }
  }
}

class ProxiedConnection {
  readonly #options: AmqpProxyOptions
  readonly #sockets: readonly net.Socket[]
  readonly #lines: DelayLine[] = []
  readonly #confirms = new ConfirmRenumbering()
  readonly #onClosed: () => void

  constructor(
    options: AmqpProxyOptions,
    client: net.Socket,
    broker: net.Socket,
    onClosed: () => void,
  ) {
    this.#options = options
    this.#sockets = [client, broker]
    this.#onClosed = onClosed
    this.#forward('client', client, broker)
    this.#forward('broker', broker, client)
    let reason = 'The broker gave no reason'
    broker.on('error', (error: NodeJS.ErrnoException) => {
      reason = `The error was ${error.code ?? error.message}`
    })
    broker.on('close', () => {
      if (client.destroyed || this.#canFaultCloseConnection()) return
      options.onBrokerFailure(
        `The connection to RabbitMQ was lost, although the scenario has no such fault. ${reason}. Check that the broker is running, and read its log.`,
      )
    })
  }

  /** The broker also closes a connection whose heartbeats a pause or a partition holds back. */
  #canFaultCloseConnection(): boolean {
    const { session, coordinator } = this.#options.run
    return session.faults.some((fault) =>
      fault.kind === 'crash'
        ? isBrokerTarget(coordinator, fault.target)
        : fault.kind === 'pause' || fault.kind === 'partition',
    )
  }

  /** Closes both ends immediately and discards the data in transit. */
  reset(): void {
    for (const line of this.#lines) line.clear()
    for (const socket of this.#sockets) socket.removeAllListeners('close').destroy()
    this.#onClosed()
  }

  #forward(sender: 'client' | 'broker', source: net.Socket, target: net.Socket): void {
    const { run, state, lane } = this.#options
    const brokerLane = run.coordinator.messaging.lane
    const [from, to] = sender === 'client' ? [lane, brokerLane] : [brokerLane, lane]
    const parser = new AmqpCommandParser()
    const line = new DelayLine(state)
    this.#lines.push(line)
    const write = (command: AmqpCommand, envelope: MessageEnvelope | null, isDuplicate = false) => {
      if (sender === 'client') this.#confirms.addClientCommand(command, isDuplicate)
      const bytes = sender === 'client' ? command.bytes : this.#confirms.translate(command)
      if (bytes === null || !target.writable) return
      if (sender === 'client' && envelope?.isCopy === false)
        run.importer.recordAccept(lane, command.content!.body)
      target.write(bytes)
    }
    source.setNoDelay()
    source.on('data', (bytes: Buffer) => {
      for (const command of parser.push(bytes)) {
        const refusal = sender === 'broker' ? explainBrokerRefusal(command) : null
        if (refusal !== null) this.#options.onBrokerFailure(refusal)
        const isMessage =
          command.method.name === 'basic.publish' || command.method.name === 'basic.deliver'
        const envelope = isMessage
          ? (decodeMessage(command.content!.body)[0] as MessageEnvelope)
          : null
        // Before the clock starts, declarations pass and messages wait for their subscribers.
        if (!isMessage && state.nowUs() === 0) {
          write(command, null)
          continue
        }
        const { arrival, duplicateArrival, brokenAt } = this.#transmit(from, to, command, envelope)
        if (arrival < 0) line.add(brokenAt, () => this.reset())
        else line.add(arrival, () => write(command, envelope))
        if (isMessage && duplicateArrival >= 0)
          line.add(duplicateArrival, () => write(command, envelope, true))
      }
    })
    // A socket closes after an error, and the other end learns of that after the remaining data.
    source.on('error', () => {})
    source.on('end', () => source.destroy())
    source.on('close', () => {
      line.add(this.#findClearTimeUs(from, to), () => target.end())
      if (target.destroyed) this.#onClosed()
    })
  }

  /** Applies the link. As in the simulation, it counts messages, confirms, and acknowledgements. */
  #transmit(
    from: number,
    to: number,
    { method, content }: AmqpCommand,
    envelope: MessageEnvelope | null,
  ): Pick<NetworkSendOutcome, 'arrival' | 'duplicateArrival' | 'brokenAt'> {
    const { run, importJournal } = this.#options
    const { coordinator, importer } = run
    const isPublish = method.name === 'basic.publish'
    const isAcknowledgement = method.name === 'basic.ack' || method.name === 'basic.nack'
    const isCounted = envelope === null ? isAcknowledgement : !(isPublish && envelope.isCopy)
    if (!isCounted || coordinator.finished)
      return { arrival: this.#findClearTimeUs(from, to), duplicateArrival: -1, brokenAt: -1 }
    importJournal()
    const { name = '', request = 0, publishRow = 0, acceptRow = 0 } = envelope ?? {}
    const span = importer.resolveRow(isPublish ? publishRow : acceptRow)
    const nameId = coordinator.recorder.nameOf(name)
    const bytes = isPublish ? content!.body.length : 0
    const outcome = { ...coordinator.sendMessage(from, to, bytes, nameId, span, request) }
    coordinator.rows.close()
    return outcome
  }

  /** Returns the time from which no partition blocks the link. */
  #findClearTimeUs(from: number, to: number): number {
    const { network, now } = this.#options.run.coordinator
    return network.link(from, to).transmission.findPartitionAt(now)?.until ?? 0
  }
}
