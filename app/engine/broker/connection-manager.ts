/**
 * Connections to the broker, one an instance: made when first used, given up by both ends when
 * nothing gets through any more, and made anew as soon as that is possible.
 */
import { Kind } from '../../trace/format.ts'
import type { Instance } from '../instances/instance.ts'
import { type Cut, type Decision, givenUpAfterUs } from '../network/retransmission.ts'
import type { CallFailure } from '../rpc/call-types.ts'
import { Act } from '../scheduler/action-codes.ts'
import { Deque } from '../scheduler/deque.ts'
import type { Event } from '../scheduler/event.ts'
import type { Run } from '../simulation-context.ts'
import { Connection, type Joining } from './connection.ts'
import { GroupRemarks } from './consumer-group-warnings.ts'
import { type Broker, carryOut, type Declaring } from './declarations.ts'
import type { Subscriber } from './subscriber.ts'

/** The connections of all instances. */
export class Connections {
  readonly groupRemarks = new GroupRemarks()
  readonly #sim: Run
  readonly #broker: Broker
  /** Of those who have used one: their present connection. */
  readonly #open = new Map<Instance, Connection>()
  /** Consumers that were removed from a group and cannot rejoin until their handlers return. */
  readonly #busyMembers = new Map<Subscriber, Joining>()

  constructor(sim: Run, broker: Broker) {
    this.#sim = sim
    this.#broker = broker
  }

  /** An instance's connection; one that is cut off when it first asks has to wait for it. */
  of(instance: Instance): Connection {
    const open = this.#open.get(instance)
    if (open !== undefined) return open
    const cut = this.#cut(instance)
    const connection = new Connection(instance, cut === null && !this.#broker.core.isDown)
    this.#open.set(instance, connection)
    if (cut !== null) this.#await(connection, cut.until, 0)
    return connection
  }

  /** Makes an instance a consumer, now or when nothing is cut. */
  join(instance: Instance, joining: Joining): void {
    this.groupRemarks.addSubscription(joining)
    const connection = this.of(instance)
    const cut = this.#cut(instance)
    if (connection.isOpen && cut === null) {
      this.#consume(connection, joining)
      return
    }
    connection.joining.push(joining)
    if (connection.isOpen && connection.joining.length === 1) {
      this.#await(connection, cut!.until, 0)
    }
  }

  /** Lets a consumer that was removed from its group rejoin once its last handler has returned. */
  rejoinIfIdle(member: Subscriber): void {
    const joining = this.#busyMembers.get(member)
    if (joining === undefined || member.working > 0) return
    this.#busyMembers.delete(member)
    if (!member.instance.isLeaving) this.join(member.instance, joining)
  }

  /**
   * A Kafka consumer joins its group only when it polls. Returns true, and schedules a retry,
   * if the consumer cannot poll because it is still in a handler, paused, or partitioned.
   */
  #deferUntilPoll(connection: Connection, joining: Joining): boolean {
    const member = joining.consumer as Subscriber
    if (member.working > 0) {
      this.#busyMembers.set(member, joining)
      return true
    }
    const reachableAt = this.#findReachableTime(connection.instance)
    if (reachableAt <= this.#sim.now && !connection.instance.paused) return false
    connection.joining.push(joining)
    // The event belongs to the instance, so it is held for as long as the instance is paused.
    this.#await(connection, reachableAt, 0)
    return true
  }

  /** After a partition heals, a connection stays blocked until its next retransmission, µs. */
  #findReachableTime(instance: Instance): number {
    const { network, now } = this.#sim
    return Math.max(
      this.#cut(instance)?.until ?? now,
      network.link(instance.lane, this.#broker.lane).transmission.clearAt,
      network.link(this.#broker.lane, instance.lane).transmission.clearAt,
    )
  }

  #consume(session: Connection, joining: Joining): void {
    const { queue, consumer } = joining
    if (queue.group !== null && this.#deferUntilPoll(session, joining)) return
    const { core } = this.#broker
    // Gone with its last consumer, or with the broker: as its instance declared it.
    if (!core.queues.has(queue.name)) this.#tell(session, 0)
    // Handlers and prefetched messages of the previous channel must not occupy the new one.
    const ahead = (consumer as Subscriber).ahead === null ? null : new Deque()
    const anew = { ...consumer, session, inFlight: 0, closed: false, working: 0, ahead }
    try {
      core.consume(core.queue(queue.name), anew)
    } catch (error) {
      this.#sim.uncaught(error, session.instance)
    }
  }

  /** Has the broker make something, now or when nothing is cut. */
  declare(instance: Instance, declaring: Declaring): void {
    const connection = this.of(instance)
    connection.declared.push(declaring)
    const cut = this.#cut(instance)
    if (connection.isOpen && cut === null) this.#tell(connection, connection.told)
    else if (connection.isOpen) this.#await(connection, cut!.until, 0)
  }

  /** Tells the broker what has been declared, from the n-th on. */
  #tell(connection: Connection, from: number): void {
    const { declared } = connection
    connection.told = declared.length
    for (const declaring of declared.slice(from)) {
      carryOut(this.#sim, this.#broker, connection, declaring)
    }
  }

  /** Does a message arrive? If its connection is given up instead, both ends will know when. */
  carries(connection: Connection, { arrival, brokenAt }: Decision, row: number): boolean {
    if (arrival >= 0) return true
    if (brokenAt >= 0 && brokenAt < connection.brokenAt) {
      connection.brokenAt = brokenAt
      this.#sim.agenda.add(brokenAt, Act.giveUp, null, connection, null, row, 0)
    }
    return false
  }

  /** Its instance is being stopped: it keeps what it has, and gets no more. */
  retire(instance: Instance): void {
    const session = this.#open.get(instance)
    if (session === undefined) return
    session.joining.length = 0
    for (const { consumers } of this.#broker.core.queues.values()) {
      for (const consumer of consumers) if (consumer.session === session) consumer.concurrency = 0
    }
  }

  /** Its instance has died: the broker learns of it as of everything else. */
  end(instance: Instance, row: number): void {
    const { agenda, network, now } = this.#sim
    const { arrival, brokenAt } = network.news(now, instance.lane, this.#broker.lane)
    const at = arrival < 0 ? brokenAt : arrival
    const connection = this.#open.get(instance) ?? null
    this.#open.delete(instance)
    agenda.add(at, Act.closeSession, null, connection, null, row, 0)
  }

  /** Event: the broker learns that the instance behind a connection has exited. */
  close(connection: Connection | null): void {
    for (const place of this.#broker.core.close(connection, 'its consumer died')) {
      this.groupRemarks.addExit(place)
    }
  }

  /** A cut that began at `from` has lasted too long for an instance's connection. */
  silence(instance: Instance, from: number, span: number): void {
    const connection = this.#open.get(instance)
    const link = this.#sim.network.link(instance.lane, this.#broker.lane)
    if (connection !== undefined && link.transmission.isBrokenBy(from)) {
      this.giveUp(connection, span)
    }
  }

  /** Both ends give a connection up, because of what a row tells. */
  giveUp(
    connection: Connection,
    span: number,
    why = `nothing got through for ${givenUpAfterUs / 1e6} s`,
  ): void {
    const sim = this.#sim
    const { instance, isOpen, joining, unconfirmed } = connection
    // Of a death, or of an earlier end, the broker is told otherwise.
    if (!instance.alive || this.#open.get(instance) !== connection || !isOpen) return
    const row = sim.record(Kind.disconnect, instance.lane, this.#broker.lane, 0, 0, span, 0, 0)
    sim.payload(why)
    const next = new Connection(instance, false)
    this.#open.set(instance, next)
    next.declared.push(...connection.declared)
    const gone = this.#broker.core.close(connection, 'its connection broke')
    if (!instance.isLeaving) next.joining.push(...gone, ...joining)
    this.#reconnect(next, row)
    const message = `${why}: connection to the broker lost`
    const failure: CallFailure = { code: 'lost', message }
    for (const out of unconfirmed) {
      sim.agenda.add(sim.now, Act.unconfirmed, instance, out, failure, out.row, out.request)
    }
  }

  /** The broker has died: all connections break. */
  breakAll(row: number): void {
    for (const connection of [...this.#open.values()]) {
      this.giveUp(connection, row, 'the broker died')
    }
  }

  /** The broker is back: whoever lives connects again. */
  renewAll(row: number): void {
    for (const connection of this.#open.values()) this.#reconnect(connection, row)
  }

  #reconnect(connection: Connection, row: number): void {
    this.#await(connection, this.#cut(connection.instance)?.until ?? this.#sim.now, row)
  }

  #await(connection: Connection, until: number, row: number): void {
    this.#sim.agenda.add(until, Act.connect, connection.instance, connection, null, row, 0)
  }

  /** Event: nothing is cut any more. True when somebody has waited for it. */
  connect({ subject, span }: Event): boolean {
    const connection = subject as Connection
    const { instance, isOpen, joining } = connection
    // Back from its death, the broker has everybody connect again.
    if (this.#open.get(instance) !== connection || this.#broker.core.isDown) return false
    if (!isOpen) this.#sim.record(Kind.connect, instance.lane, this.#broker.lane, 0, 0, span, 0, 0)
    connection.isOpen = true
    const hasTold = connection.told < connection.declared.length
    this.#tell(connection, connection.told)
    for (const one of joining.splice(0)) this.#consume(connection, one)
    return hasTold
  }

  #cut({ lane }: Instance): Cut | null {
    return this.#sim.network.link(lane, this.#broker.lane).transmission.cutAt(this.#sim.now)
  }
}
