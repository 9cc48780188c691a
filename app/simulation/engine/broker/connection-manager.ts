/**
 * Each instance has one broker connection, which is opened on first use. Both ends abandon the
 * connection when nothing gets through, and the instance reconnects as soon as it can.
 */

import { EventKind } from '../../../model/trace/format.ts'
import { formatEngineMessage } from '../../../model/trace/text/engine-messages.ts'
import type { ServiceInstance } from '../instances/instance.ts'
import {
  connectionTimeoutUs,
  type NetworkPartitionInterval,
  type NetworkSendOutcome,
} from '../network/retransmission.ts'
import type { CallFailure } from '../rpc/call-types.ts'
import { Deque } from '../scheduler/deque.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../scheduler/scheduled-event.ts'
import type { SimulationContext } from '../simulation-context.ts'
import { BrokerConnection, type PendingSubscription } from './client-connection-types.ts'
import { ConsumerGroupWarnings } from './consumer-group-warnings.ts'
import type { BrokerSubscriber } from './subscriber-types.ts'
import {
  applyAndRecordDeclaration,
  type BrokerEndpoint,
  type PendingBrokerDeclaration,
} from './topology-declarations.ts'

type Broker = BrokerEndpoint & { readonly isUnreachable: boolean }

const silentCrashRefusal =
  "Cannot simulate a silent crash of the broker while a service uses the SDK's messaging functions. Remove silent from the fault, or use a client such as amqplib."

export class BrokerConnectionManager {
  readonly groupWarnings = new ConsumerGroupWarnings()
  readonly #sim: SimulationContext
  readonly #broker: Broker
  /** The current connection of each instance that has used the broker. */
  readonly #open = new Map<ServiceInstance, BrokerConnection>()
  /** Consumers that were removed from a group and cannot rejoin until their handlers return. */
  readonly #busyMembers = new Map<BrokerSubscriber, PendingSubscription>()

  constructor(sim: SimulationContext, broker: Broker) {
    this.#sim = sim
    this.#broker = broker
  }

  /** Ends the run if the broker has crashed silently and an instance has a connection. */
  refuseSilentCrash(): void {
    if (this.#broker.isUnreachable && this.#open.size > 0)
      this.#sim.end({ code: 'limit', message: silentCrashRefusal })
  }

  /**
   * Returns the instance's connection. One that is created during a partition opens when it heals.
   */
  getOrCreate(instance: ServiceInstance): BrokerConnection {
    const open = this.#open.get(instance)
    if (open !== undefined) return open
    const partition = this.#findPartition(instance)
    const connection = new BrokerConnection(
      instance,
      partition === null && !this.#broker.core.isDown,
    )
    this.#open.set(instance, connection)
    this.refuseSilentCrash()
    if (partition !== null) this.#scheduleConnect(connection, partition.until, 0)
    return connection
  }

  /** Registers a consumer now, or when the partition heals. */
  join(instance: ServiceInstance, pendingSubscription: PendingSubscription): void {
    this.groupWarnings.addSubscription(pendingSubscription)
    const connection = this.getOrCreate(instance)
    const partition = this.#findPartition(instance)
    if (connection.isOpen && partition === null) {
      this.#consume(connection, pendingSubscription)
      return
    }
    connection.pendingSubscriptions.push(pendingSubscription)
    if (connection.isOpen && connection.pendingSubscriptions.length === 1) {
      this.#scheduleConnect(connection, partition!.until, 0)
    }
  }

  /** Lets a consumer that was removed from its group rejoin once its last handler has returned. */
  rejoinIfIdle(member: BrokerSubscriber): void {
    const pendingSubscription = this.#busyMembers.get(member)
    if (pendingSubscription === undefined || member.activeHandlers > 0) return
    this.#busyMembers.delete(member)
    if (!member.instance.isLeaving) this.join(member.instance, pendingSubscription)
  }

  /**
   * A Kafka consumer joins its group only when it polls. Returns true, and schedules a retry,
   * if the consumer cannot poll because it is still in a handler, paused, or partitioned.
   */
  #deferUntilPoll(connection: BrokerConnection, pendingSubscription: PendingSubscription): boolean {
    const member = pendingSubscription.consumer as BrokerSubscriber
    if (member.activeHandlers > 0) {
      this.#busyMembers.set(member, pendingSubscription)
      return true
    }
    const reachableAt = this.#findReachableTime(connection.instance)
    if (reachableAt <= this.#sim.now && !connection.instance.paused) return false
    connection.pendingSubscriptions.push(pendingSubscription)
    // The event belongs to the instance, so it is held for as long as the instance is paused.
    this.#scheduleConnect(connection, reachableAt, 0)
    return true
  }

  /**
   * Returns when the broker is next reachable, in µs. After a partition heals, a connection stays
   * blocked until its next retransmission.
   */
  #findReachableTime(instance: ServiceInstance): number {
    const { network, now } = this.#sim
    return Math.max(
      this.#findPartition(instance)?.until ?? now,
      network.link(instance.lane, this.#broker.lane).transmission.clearAt,
      network.link(this.#broker.lane, instance.lane).transmission.clearAt,
    )
  }

  #consume(session: BrokerConnection, pendingSubscription: PendingSubscription): void {
    const { queue, consumer } = pendingSubscription
    if (queue.group !== null && this.#deferUntilPoll(session, pendingSubscription)) return
    const { core } = this.#broker
    // The queue was deleted with its last consumer or in a broker crash, so redeclare it.
    if (!core.queues.has(queue.name)) this.#applyDeclarations(session, 0)
    // Handlers and prefetched messages of the previous channel must not occupy the new one.
    const prefetched = (consumer as BrokerSubscriber).prefetched === null ? null : new Deque()
    const renewed = {
      ...consumer,
      session,
      inFlight: 0,
      closed: false,
      activeHandlers: 0,
      prefetched,
    }
    try {
      core.consume(core.queue(queue.name), renewed)
    } catch (error) {
      this.#sim.uncaught(error, session.instance)
    }
  }

  /** Sends a declaration to the broker now, or when the partition heals. */
  declare(instance: ServiceInstance, declaration: PendingBrokerDeclaration): void {
    const connection = this.getOrCreate(instance)
    connection.declared.push(declaration)
    const partition = this.#findPartition(instance)
    if (connection.isOpen && partition === null)
      this.#applyDeclarations(connection, connection.appliedCount)
    else if (connection.isOpen) this.#scheduleConnect(connection, partition!.until, 0)
  }

  /** Applies the connection's declarations, starting at index `from`. */
  #applyDeclarations(connection: BrokerConnection, from: number): void {
    const { declared } = connection
    connection.appliedCount = declared.length
    for (const declaration of declared.slice(from)) {
      applyAndRecordDeclaration(this.#sim, this.#broker, connection, declaration)
    }
  }

  /**
   * Returns whether a message arrives. If the connection breaks instead, schedules the disconnect.
   */
  checkDelivery(
    connection: BrokerConnection,
    { arrival, brokenAt }: NetworkSendOutcome,
    row: number,
  ): boolean {
    if (arrival >= 0) return true
    if (brokenAt >= 0 && brokenAt < connection.brokenAt) {
      connection.brokenAt = brokenAt
      this.#sim.scheduler.add(brokenAt, ScheduledActionCode.giveUp, null, connection, null, row, 0)
    }
    return false
  }

  /**
   * Stops new deliveries to an instance that is shutting down. It keeps the messages that it has.
   */
  stopDeliveries(instance: ServiceInstance): void {
    const session = this.#open.get(instance)
    if (session === undefined) return
    session.pendingSubscriptions.length = 0
    for (const { consumers } of this.#broker.core.queues.values()) {
      for (const consumer of consumers) if (consumer.session === session) consumer.concurrency = 0
    }
  }

  /** Notifies the broker, over the network, that the instance has exited. Silence takes longer. */
  notifyExit(instance: ServiceInstance, row: number): void {
    const { scheduler, network, now } = this.#sim
    const { arrival, brokenAt } = network.sendNotification(now, instance.lane, this.#broker.lane)
    const notifiedAt = arrival < 0 ? brokenAt : arrival
    const at = instance.hasCrashedSilently ? now + connectionTimeoutUs : notifiedAt
    const connection = this.#open.get(instance) ?? null
    this.#open.delete(instance)
    scheduler.add(at, ScheduledActionCode.closeSession, null, connection, null, row, 0)
  }

  /** Handles the event in which the broker learns that a connection's instance has exited. */
  close(connection: BrokerConnection | null): void {
    for (const subscription of this.#broker.core.close(
      connection,
      formatEngineMessage('consumerExited'),
    )) {
      this.groupWarnings.addExit(subscription)
    }
  }

  /**
   * Breaks the connection if the partition that began at `from` has outlasted the connection
   * timeout.
   */
  breakIfTimedOut(instance: ServiceInstance, from: number, span: number): void {
    const connection = this.#open.get(instance)
    const link = this.#sim.network.link(instance.lane, this.#broker.lane)
    if (connection !== undefined && link.transmission.isBrokenBy(from)) {
      this.disconnect(connection, span)
    }
  }

  /** Abandons a connection at both ends. `span` is the trace row that caused it. */
  disconnect(connection: BrokerConnection, span: number, hasBrokerCrashed = false): void {
    const sim = this.#sim
    const { instance, isOpen, pendingSubscriptions: pendingSubscription, unconfirmed } = connection
    // The broker is notified separately of an instance exit or of an earlier disconnect.
    if (!instance.alive || this.#open.get(instance) !== connection || !isOpen) return
    const row = sim.record(EventKind.disconnect, instance.lane, this.#broker.lane, 0, 0, span, 0, 0)
    const duration = { count: connectionTimeoutUs / 1e6 }
    sim.payload(
      formatEngineMessage(hasBrokerCrashed ? 'brokerCrashed' : 'brokerUnreachable', duration),
    )
    const next = new BrokerConnection(instance, false)
    this.#open.set(instance, next)
    next.declared.push(...connection.declared)
    const closedConsumers = this.#broker.core.close(
      connection,
      formatEngineMessage('connectionLost'),
    )
    if (!instance.isLeaving)
      next.pendingSubscriptions.push(...closedConsumers, ...pendingSubscription)
    this.#reconnect(next, row)
    const message = formatEngineMessage(
      hasBrokerCrashed ? 'lostCrashedBroker' : 'lostUnreachableBroker',
      duration,
    )
    const failure: CallFailure = { code: 'lost', message }
    for (const outgoing of unconfirmed) {
      sim.scheduler.add(
        sim.now,
        ScheduledActionCode.unconfirmed,
        instance,
        outgoing,
        failure,
        outgoing.row,
        outgoing.request,
      )
    }
  }

  /** Breaks all connections after a broker crash. */
  breakAll(row: number): void {
    for (const connection of [...this.#open.values()]) {
      this.disconnect(connection, row, true)
    }
  }

  /** Reconnects all running instances after a broker restart. */
  reconnectAll(row: number): void {
    for (const connection of this.#open.values()) this.#reconnect(connection, row)
  }

  #reconnect(connection: BrokerConnection, row: number): void {
    this.#scheduleConnect(
      connection,
      this.#findPartition(connection.instance)?.until ?? this.#sim.now,
      row,
    )
  }

  #scheduleConnect(connection: BrokerConnection, until: number, row: number): void {
    this.#sim.scheduler.add(
      until,
      ScheduledActionCode.connect,
      connection.instance,
      connection,
      null,
      row,
      0,
    )
  }

  /**
   * Handles a connection attempt. Returns true if it applied declarations that code may be
   * awaiting.
   */
  connect({ subject, span }: ScheduledEvent): boolean {
    const connection = subject as BrokerConnection
    const { instance, isOpen, pendingSubscriptions: pendingSubscription } = connection
    // If the broker is down, its restart triggers another attempt.
    if (this.#open.get(instance) !== connection || this.#broker.core.isDown) return false
    if (!isOpen)
      this.#sim.record(EventKind.connect, instance.lane, this.#broker.lane, 0, 0, span, 0, 0)
    connection.isOpen = true
    const hasPendingDeclarations = connection.appliedCount < connection.declared.length
    this.#applyDeclarations(connection, connection.appliedCount)
    for (const pending of pendingSubscription.splice(0)) this.#consume(connection, pending)
    return hasPendingDeclarations
  }

  #findPartition({ lane }: ServiceInstance): NetworkPartitionInterval | null {
    return this.#sim.network
      .link(lane, this.#broker.lane)
      .transmission.findPartitionAt(this.#sim.now)
  }
}
