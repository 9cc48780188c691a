/**
 * Which message of which link each was: beside the trace and no part of the fingerprint, so that a
 * fault can be bound to a message that was seen.
 */
import { Kind } from '../../trace/format.ts'
import { messageFields } from '../../trace/indexes/link-messages.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import type { Run } from '../simulation-context.ts'

/** Messages on the log's first page, and on its largest: each has twice the room of the last. */
const firstMessages = 256
const mostMessages = 32_768

/** The messages of a run, in the order they were sent. */
export class MessageLog {
  readonly #recorder: Run['recorder']
  readonly #network: Run['network']
  /** Full pages, which are never copied while the run goes on. */
  readonly #full: Uint32Array[] = []
  #numbers = new Uint32Array(firstMessages * messageFields)
  #length = 0

  constructor({ recorder, network }: Pick<Run, 'recorder' | 'network'>) {
    this.#recorder = recorder
    this.#network = network
  }

  /** Notes the message that a link has just decided about; `span` is the row it was sent by. */
  sent(span: number, from: number, to: number, isConfirmation: boolean): void {
    this.#add(span, from, to, this.#recorder.count, isConfirmation)
  }

  /** Notes one that needed no decision; its row is the last, or the next where `ahead` is 1. */
  inline(from: number, to: number, ahead: 0 | 1): void {
    const { count } = this.#recorder
    this.#add(count + ahead, from, to, count, false)
  }

  #add(span: number, from: number, to: number, rows: number, isConfirmation: boolean): void {
    const network = this.#network
    // A message of a row that is not shown can't be pointed at.
    if (rows !== this.#recorder.shown) {
      network.stopCounting()
      return
    }
    if (this.#length === this.#numbers.length) this.#turnPage()
    const at = this.#length
    const numbers = this.#numbers
    numbers[at] = span
    numbers[at + 1] = (from << 16) | to
    numbers[at + 2] = network.sent(from, to)
    numbers[at + 3] = rows
    numbers[at + 4] = isConfirmation ? 1 : 0
    this.#length += messageFields
  }

  #turnPage(): void {
    this.#full.push(this.#numbers)
    this.#numbers = new Uint32Array(Math.min(2 * this.#length, mostMessages * messageFields))
    this.#length = 0
  }

  /** The log as bytes, for a message to another thread. */
  bytes(): Uint8Array {
    const pages = [...this.#full, this.#numbers.subarray(0, this.#length)]
    const all = new Uint32Array(pages.reduce((sum, { length }) => sum + length, 0))
    let at = 0
    for (const page of pages) {
      all.set(page, at)
      at += page.length
    }
    return new Uint8Array(all.buffer)
  }
}

/** Payload of the row that tells of a message in a connection that was given up. */
export const brokenWhy = 'its connection broke'

/** A message that is lost when its connection is given up. */
interface Doomed {
  readonly from: number
  readonly to: number
  readonly name: number
}

/** Event: a connection has been given up with a message in it. */
export function onLapse(sim: Run, { subject, span, request }: Event): boolean {
  const { from, to, name } = subject as Doomed
  sim.record(Kind.drop, from, to, name, 0, span, request, 0)
  sim.payload(brokenWhy)
  return false
}

/** Makes what decides one message's fate; null for a log nobody will look at. */
export function carrier(sim: Omit<Run, 'carry'>, log: MessageLog | null): Run['carry'] {
  return (from, to, bytes, name, span, request, over = 'open', isConfirmation = false) => {
    const decision = sim.network.send(sim.now, from, to, over, bytes)
    log?.sent(span, from, to, isConfirmation)
    if (decision.why === '') return decision
    const isLost = decision.arrival < 0 && decision.brokenAt < 0
    const kind = isLost ? Kind.drop : decision.second >= 0 ? Kind.duplicate : Kind.delay
    sim.record(kind, from, to, name, 0, span, request, 0)
    sim.payload(decision.why)
    // A request is its call's, which may be given up before.
    if (decision.brokenAt >= 0 && over !== 'own') {
      const doomed: Doomed = { from, to, name }
      sim.agenda.add(decision.brokenAt, Act.lapse, null, doomed, null, span, request)
    }
    return decision
  }
}
