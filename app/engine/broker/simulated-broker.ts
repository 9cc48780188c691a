/** Joins the broker's core to the simulation: its lane, its links, its rows in the trace. */

import { Kind } from '../../trace/format.ts'
import type { Instance } from '../instances/instance.ts'
import { usOf } from '../instances/timers.ts'
import { copy } from '../network/clone-payload.ts'
import type { CallFailure } from '../rpc/call-types.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import type { Run } from '../simulation-context.ts'
import { BrokerCore } from './broker-core.ts'
import { Refusal } from './broker-error.ts'
import { Connections } from './connection-manager.ts'
import { Deliveries } from './deliveries.ts'
import type { Outgoing, Sending } from './outgoing-message.ts'
import type { TopicPlan } from './partitioned-log.ts'
import type { Stored } from './queue-types.ts'

/** A publisher that says nothing waits this long for the broker's confirmation, ms. */
const confirmTimeoutMs = 5_000

/** The broker in a run: what is sent to it, and its confirmations. */
export class Messaging {
  readonly core: BrokerCore
  readonly deliveries: Deliveries
  readonly connections: Connections
  readonly lane: number
  readonly #sim: Run

  constructor(sim: Run, topics: readonly TopicPlan[]) {
    this.#sim = sim
    this.lane = sim.recorder.lane({ name: 'broker', service: 'broker', kind: 'broker' })
    this.connections = new Connections(sim, this)
    this.deliveries = new Deliveries(sim, this.connections, this.lane)
    this.core = new BrokerCore(this.deliveries)
    for (const topic of topics) this.core.keep(topic)
  }

  /** Sends to a topic, or to a queue; the row is written here. */
  send(
    instance: Instance,
    to: Sending,
    resolve: (value: undefined) => void,
    reject: (failure: CallFailure) => void,
  ): void {
    const sim = this.#sim
    const nameId = sim.recorder.nameOf(to.name)
    const payload = copy(to.payload)
    const { lane } = instance
    const { request } = sim
    const row = sim.record(Kind.publish, lane, this.lane, nameId, to.line, sim.span, request, 0)
    const bytes = sim.payload(payload)
    const { name, timeoutMs = confirmTimeoutMs } = to
    const connection = this.connections.of(instance)
    const outgoing: Outgoing = {
      instance,
      connection,
      lane,
      name,
      nameId,
      sent: to,
      payload,
      row,
      request,
      timeoutMs,
      resolve,
      reject,
      settled: false,
      deadline: null,
      deadlineOrder: 0,
    }
    sim.agenda.addDeadline(usOf(timeoutMs), Act.publishTimeout, instance, outgoing, row, request)
    connection.unconfirmed.add(outgoing)
    const over = connection.isOpen ? 'open' : 'awaited'
    const decision = sim.carry(lane, this.lane, bytes, nameId, row, request, over)
    if (!this.connections.carries(connection, decision, row)) return
    const { arrival, second } = decision
    sim.agenda.add(arrival, Act.accept, null, outgoing, null, row, request)
    if (second >= 0) sim.agenda.add(second, Act.accept, null, outgoing, null, row, request)
  }

  /** Event: a message reaches the broker. */
  accept(event: Event): void {
    const sim = this.#sim
    const { core, lane: broker } = this
    const out = event.subject as Outgoing
    const { lane, name, nameId, payload } = out
    const { request } = event
    if (core.isDown) {
      this.#answer(event, event.span, { code: 'refused', message: 'the broker is down' })
      return
    }
    const { id = core.nextId(), key, headers, queue, persistent } = out.sent
    const groups = queue ? 1 : core.groupsOf(name)
    const row = sim.record(Kind.accept, broker, lane, nameId, 0, event.span, request, groups)
    sim.payload(headers === undefined ? { id, key, payload } : { id, key, headers, payload })
    const failure = this.#take(out, {
      id,
      key,
      headers,
      name,
      payload,
      publishedAt: sim.now,
      span: row,
      request,
      attempts: 0,
      place: 0,
      died: undefined,
      isTransient: persistent === false,
      partition: undefined,
      offset: undefined,
    })
    this.#answer(event, row, failure)
  }

  /** Has the core take a message; answers why it does not, or null. */
  #take({ sent, name }: Outgoing, message: Stored): CallFailure | null {
    try {
      if (sent.queue) this.core.enqueue(message)
      else if (this.core.publish(message) === 0 && sent.mandatory) {
        throw new Refusal(312, `no queue gets what is published to '${name}' with this key`)
      }
      return null
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      return { code: 'refused', message: error.message }
    }
  }

  /** Confirms a message to its publisher, or says why not. */
  #answer({ subject, request }: Event, row: number, failure: CallFailure | null): void {
    const sim = this.#sim
    const out = subject as Outgoing
    const decision = sim.carry(this.lane, out.lane, 0, out.nameId, row, request, 'open', true)
    if (!this.connections.carries(out.connection, decision, row)) return
    const act = failure === null ? Act.confirm : Act.unconfirmed
    sim.agenda.add(decision.arrival, act, out.instance, out, failure, row, request)
  }

  /** Event: the publisher learns that the broker has it. */
  confirm(event: Event): boolean {
    const out = event.subject as Outgoing
    if (out.settled) return false
    const sim = this.#sim
    settle(sim, out)
    sim.span = sim.record(
      Kind.confirm,
      out.lane,
      this.lane,
      out.nameId,
      0,
      event.span,
      event.request,
      out.row,
    )
    out.resolve(undefined)
    return true
  }

  /** Event: no confirmation came. */
  timedOut(event: Event): boolean {
    const { name, timeoutMs } = event.subject as Outgoing
    const message = `the broker did not confirm '${name}' within ${timeoutMs} ms`
    return this.failed(event, { code: 'timeout', message })
  }

  /** Event: the publisher learns that it will not be told whether the broker has it. */
  failed(event: Event, failure: CallFailure): boolean {
    const out = event.subject as Outgoing
    if (out.settled) return false
    const sim = this.#sim
    settle(sim, out)
    const { lane, nameId, row } = out
    const { span, request } = event
    sim.span = sim.record(Kind.reject, lane, this.lane, nameId, 0, span, request, row)
    sim.payload({ code: failure.code, message: failure.message })
    out.reject(failure)
    return true
  }
}

function settle(sim: Run, out: Outgoing): void {
  out.settled = true
  out.connection.unconfirmed.delete(out)
  sim.agenda.met(out)
}
