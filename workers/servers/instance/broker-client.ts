/**
 * Implements the messaging functions of the SDK with amqplib. When the connection breaks, the
 * client reconnects and repeats its declarations and subscriptions. The proxy ends the run if no
 * fault explains the break.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { EventKind } from '../../../app/model/trace/format.ts'
import { decodeSourceLine } from '../../../app/model/trace/source-lines.ts'
import type { PublishRequest } from '../../../app/simulation/engine/broker/publish-types.ts'
import type { BrokerDeclaration } from '../../../app/simulation/engine/broker/topology-declarations.ts'
import type { CallFailure } from '../../../app/simulation/engine/rpc/call-types.ts'
import type { ConsumerRegistration } from '../../../app/simulation/platform/sdk/messaging.ts'
import { BrokerNames } from '../../../app/simulation/servers/broker-names.ts'
import {
  journalRecordKinds,
  type MessageEnvelope,
} from '../../../app/simulation/servers/journal-records.ts'
import {
  coordinatorMessageKinds,
  instanceMessageKinds,
} from '../../../app/simulation/threads/messages.ts'
import { BrokerConsumer, type ConsumerHost, type Subscription } from './broker-consumer.ts'
import { BrokerSession } from './broker-session.ts'
import { type InstanceContext, PendingOperations } from './instance-context.ts'

const reconnectDelayMs = 50
const defaultConfirmTimeoutMs = 5_000

/** The trace position of an SDK call. */
export interface CallOrigin {
  /** The ID with which the runtime waits for the outcome. */
  readonly id: number
  readonly span: number
  readonly request: number
}

export class BrokerClient implements ConsumerHost {
  readonly context: InstanceContext
  readonly brokerLane: number
  /** The declarations and subscriptions that have not reached the broker. */
  readonly pendingSetup = new PendingOperations()
  readonly unconfirmed = new PendingOperations()
  readonly #url: string
  readonly #declarations: { declaration: BrokerDeclaration; line: number }[] = []
  readonly #consumers = new Map<Subscription, BrokerConsumer>()
  #session: Promise<BrokerSession>
  /** The end of the chain of operations, which reach the broker in the order of their calls. */
  #lastOperation: Promise<void> = Promise.resolve()
  #messageCount = 0
  #isDraining = false

  constructor(context: InstanceContext, url: string) {
    this.context = context
    this.#url = url
    this.brokerLane = context.config.instanceSpec.lanes.findIndex(({ kind }) => kind === 'broker')
    this.#session = this.#connect(0).finally(this.pendingSetup.begin())
  }

  publish(spec: PublishRequest, origin: CallOrigin, publishRow: number, timeUs: number): void {
    const { journal, state, config } = this.context
    const { name, payload, key, headers, line, timeoutMs = defaultConfirmTimeoutMs } = spec
    const { span: parent, request } = origin
    const row = { peer: this.brokerLane, name, request }
    journal.addRow(EventKind.publish, { ...row, id: publishRow, timeUs, line, parent, payload })
    const envelope: MessageEnvelope = {
      name,
      key,
      headers,
      payload,
      request,
      publishRow,
      id: spec.id ?? `m-${config.number}-${++this.#messageCount}`,
      isQueue: spec.queue,
      publishedAtMs: timeUs / 1000,
      acceptRow: journal.nextRowId(),
      isCopy: false,
      died: undefined,
    }
    const endOperation = this.unconfirmed.begin()
    let isSettled = false
    const settle = (failure: CallFailure | null) => {
      if (isSettled) return
      isSettled = true
      cancelTimeout()
      endOperation()
      if (this.context.isCrashing) return
      const outcome = { ...row, value: publishRow }
      const span =
        failure === null
          ? journal.addRow(EventKind.confirm, { ...outcome, parent: envelope.acceptRow })
          : journal.addRow(EventKind.reject, { ...outcome, parent: publishRow, payload: failure })
      this.#respond({ ...origin, span }, failure)
    }
    const message = `the broker did not confirm '${name}' within ${timeoutMs} ms`
    const cancelTimeout = state.schedule(timeoutMs, () => settle({ code: 'timeout', message }))
    this.#enqueue(
      (session) => session.publish(envelope, spec, settle),
      (reason) => settle({ code: 'refused', message: reason }),
    )
  }

  declare(declaration: BrokerDeclaration, line: number, origin: CallOrigin): void {
    const finish = (refused?: string) => {
      this.#recordDeclaration(declaration, line, origin.span, refused)
      this.#respond(origin, refused === undefined ? null : { code: 'refused', message: refused })
    }
    const operation = async (session: BrokerSession) => {
      await session.declare(declaration)
      this.#declarations.push({ declaration, line })
      finish()
    }
    this.#enqueue(operation, finish).finally(this.pendingSetup.begin())
  }

  subscribe(spec: Omit<ConsumerRegistration, 'run'>, handlerKey: number): void {
    const group = spec.options.group ?? this.context.config.instanceSpec.service
    const queueName = spec.queue ? spec.name : `${spec.name}/${group}`
    this.resubscribe({ ...spec, handlerKey, queueName, requeueReasons: new Map() })
  }

  resubscribe(subscription: Subscription): void {
    this.#consumers.delete(subscription)
    this.#enqueue(
      (session) => this.#startConsumer(session, subscription),
      (reason) => this.#reportRejectedSubscription(subscription, reason),
    ).finally(this.pendingSetup.begin())
  }

  storeDeadLetter(envelope: MessageEnvelope, onStored: () => void): void {
    // After a failure, the original stays unacknowledged, so the broker delivers it again.
    const onConfirm = (failure: CallFailure | null) => failure === null && onStored()
    this.#enqueue(
      (session) => session.publish(envelope, {}, onConfirm),
      () => {},
    )
  }

  /** Stops new deliveries to an instance that is shutting down. */
  drain(): void {
    this.#isDraining = true
    for (const consumer of this.#consumers.values()) consumer.cancel()
  }

  /** Runs an operation after the earlier ones, and repeats it if the connection breaks first. */
  #enqueue(
    operation: (session: BrokerSession) => Promise<void>,
    onRejected: (reason: string) => void,
  ): Promise<void> {
    this.#lastOperation = this.#lastOperation.then(async () => {
      for (;;) {
        const session = await this.#session
        this.context.journal.flush()
        try {
          return await operation(session)
        } catch (error) {
          if (session.isOpen) return onRejected(session.describeError(error as Error))
          await sleep(reconnectDelayMs)
        }
      }
    })
    return this.#lastOperation
  }

  /** `disconnectRow` is the event that ended the previous connection, or 0 if there was none. */
  async #connect(disconnectRow: number): Promise<BrokerSession> {
    const { journal, state, config } = this.context
    const peer = this.brokerLane
    for (; ; await sleep(reconnectDelayMs)) {
      const names = new BrokerNames(config.runId)
      const session = await BrokerSession.open(this.#url, names, state).catch(() => null)
      if (session === null) continue
      if (disconnectRow !== 0) journal.addRow(EventKind.connect, { peer, parent: disconnectRow })
      await this.#restore(session)
      if (!session.isOpen) continue
      session.connection.once('close', () => {
        const payload = 'the connection was closed'
        this.#session = this.#connect(journal.addRow(EventKind.disconnect, { peer, payload }))
      })
      return session
    }
  }

  async #restore(session: BrokerSession): Promise<void> {
    const describe = (error: Error) => session.describeError(error)
    await session.openChannels().catch(() => {})
    for (const { declaration, line } of this.#declarations) {
      const refused = await session.declare(declaration).then(() => undefined, describe)
      if (!session.isOpen) return
      this.#recordDeclaration(declaration, line, 0, refused)
    }
    for (const subscription of [...this.#consumers.keys()]) {
      await this.#startConsumer(session, subscription).catch((error: Error) => {
        if (session.isOpen) this.#reportRejectedSubscription(subscription, describe(error))
      })
    }
  }

  async #startConsumer(session: BrokerSession, subscription: Subscription): Promise<void> {
    if (this.#isDraining) return
    this.#consumers.set(subscription, await BrokerConsumer.start(this, session, subscription))
  }

  #reportRejectedSubscription(subscription: Subscription, reason: string): void {
    const { journal, config } = this.context
    const { service, lanes } = config.instanceSpec
    const message = `The broker rejected the consumer of '${subscription.name}': ${reason}`
    journal.addRow(EventKind.uncaught, { line: subscription.line, payload: { message } })
    const location = decodeSourceLine(lanes[0]?.modules, service, subscription.line)
    const problem = { code: 'uncaught', message, service, ...location }
    journal.add([journalRecordKinds.message, [coordinatorMessageKinds.problem, problem, false]])
  }

  #recordDeclaration(
    { name, ...details }: BrokerDeclaration,
    line: number,
    parent: number,
    refused: string | undefined,
  ): void {
    const payload = refused === undefined ? details : { ...details, refused }
    const row = { peer: this.brokerLane, name, line, parent, payload }
    this.context.journal.addRow(EventKind.declare, row)
  }

  #respond({ id, span, request }: CallOrigin, failure: CallFailure | null): void {
    const kind = failure === null ? instanceMessageKinds.settled : instanceMessageKinds.refused
    this.context.sendToRuntime([kind, id, failure ?? undefined, span, request])
  }
}
