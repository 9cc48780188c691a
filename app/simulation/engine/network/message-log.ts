/**
 * Records each message's link and sequence number, so that a fault can target a message seen in the
 * trace. The log is separate from the trace and is not part of the fingerprint.
 */

import { EventKind } from '../../../model/trace/format.ts'
import { messageLogFieldCount } from '../../../model/trace/indexes/network-link-messages.ts'
import { formatEngineMessage } from '../../../model/trace/text/engine-messages.ts'
import { refuseWhileBlocked } from '../instances/blocked-instance.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../scheduler/scheduled-event.ts'
import type { SimulationContext } from '../simulation-context.ts'

/**
 * The capacities of the first page and of the largest page. Each page is twice as large as the
 * last.
 */
const firstPageCapacity = 256
const maxPageCapacity = 32_768

/** The messages of a run, in the order that they were sent. */
export class MessageLog {
  readonly #recorder: SimulationContext['recorder']
  readonly #network: SimulationContext['network']
  /** Full pages, which are never copied during the run. */
  readonly #full: Uint32Array[] = []
  #numbers = new Uint32Array(firstPageCapacity * messageLogFieldCount)
  #length = 0

  constructor({ recorder, network }: Pick<SimulationContext, 'recorder' | 'network'>) {
    this.#recorder = recorder
    this.#network = network
  }

  /** Records the message that was just sent over a link. `span` is the trace row that sent it. */
  sent(span: number, from: number, to: number, isConfirmation: boolean): void {
    this.#add(span, from, to, this.#recorder.count, isConfirmation)
  }

  /**
   * Records a message that bypassed the link. Its row is the latest, or the next if `ahead` is 1.
   */
  inline(from: number, to: number, ahead: 0 | 1): void {
    const { count } = this.#recorder
    this.#add(count + ahead, from, to, count, false)
  }

  #add(span: number, from: number, to: number, rows: number, isConfirmation: boolean): void {
    const network = this.#network
    // A message whose row is not displayed cannot be selected, so it need not be logged.
    if (rows !== this.#recorder.visibleRows) {
      network.stopCounting()
      return
    }
    if (this.#length === this.#numbers.length) this.#startNewPage()
    const offset = this.#length
    const numbers = this.#numbers
    numbers[offset] = span
    numbers[offset + 1] = (from << 16) | to
    numbers[offset + 2] = network.sent(from, to)
    numbers[offset + 3] = rows
    numbers[offset + 4] = isConfirmation ? 1 : 0
    this.#length += messageLogFieldCount
  }

  #startNewPage(): void {
    this.#full.push(this.#numbers)
    this.#numbers = new Uint32Array(
      Math.min(2 * this.#length, maxPageCapacity * messageLogFieldCount),
    )
    this.#length = 0
  }

  /** Serializes the log for transfer to another thread. */
  bytes(): Uint8Array {
    const pages = [...this.#full, this.#numbers.subarray(0, this.#length)]
    const all = new Uint32Array(pages.reduce((sum, { length }) => sum + length, 0))
    let offset = 0
    for (const page of pages) {
      all.set(page, offset)
      offset += page.length
    }
    return new Uint8Array(all.buffer)
  }
}

/** A message that will be lost when its connection breaks. */
interface UndeliverableMessage {
  readonly from: number
  readonly to: number
  readonly name: number
}

/** Records the loss of a message whose connection has broken. */
export function onMessageLost(
  sim: SimulationContext,
  { subject, span, request }: ScheduledEvent,
): boolean {
  const { from, to, name } = subject as UndeliverableMessage
  sim.record(EventKind.drop, from, to, name, 0, span, request, 0)
  sim.payload(formatEngineMessage('connectionLost'))
  return false
}

/**
 * Creates the function that sends a message and records any drop, duplicate, or delay. `log` is
 * null if the message log is not needed.
 */
export function createMessageSender(
  sim: Omit<SimulationContext, 'sendMessage'>,
  log: MessageLog | null,
): SimulationContext['sendMessage'] {
  return (
    from,
    to,
    bytes,
    name,
    span,
    request,
    connectionMode = 'open',
    isConfirmation = false,
  ) => {
    const { current } = sim
    if (current?.blockingJobs && current.lane === from && current.alive)
      refuseWhileBlocked(sim, current, 'send or acknowledge a message')
    const outcome = sim.network.send(sim.now, from, to, connectionMode, bytes)
    log?.sent(span, from, to, isConfirmation)
    const holdUs = outcome.arrival < 0 ? 0 : (sim.holds?.take('message', span) ?? 0)
    if (holdUs > 0) {
      outcome.arrival += holdUs
      outcome.reason ||= `fault: held for ${holdUs / 1000} ms`
    }
    if (outcome.reason === '') return outcome
    const isLost = outcome.arrival < 0 && outcome.brokenAt < 0
    const kind = isLost
      ? EventKind.drop
      : outcome.duplicateArrival >= 0
        ? EventKind.duplicate
        : EventKind.delay
    sim.record(kind, from, to, name, 0, span, request, 0)
    sim.payload(outcome.reason)
    // An RPC request is handled by its call, which may time out first.
    if (outcome.brokenAt >= 0 && connectionMode !== 'own' && connectionMode !== 'http') {
      const undeliverable: UndeliverableMessage = { from, to, name }
      sim.scheduler.add(
        outcome.brokenAt,
        ScheduledActionCode.lapse,
        null,
        undeliverable,
        null,
        span,
        request,
      )
    }
    return outcome
  }
}
