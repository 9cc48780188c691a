/** The calls of a finished run, as checks see them: whose they are, and how they ended. */
import type { CallView } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'
import { Handlers } from '../../trace/indexes/handlers.ts'
import { isBefallen } from '../../trace/message-endpoints.ts'
import type { TraceReader } from '../../trace/reader.ts'

/** Payloads are decoded when first asked for: most checks look at few. */
class CallRecord implements CallView {
  readonly #reader: TraceReader
  readonly #calls: Calls
  readonly event: number
  endEvent = -1
  to: string
  outcome: CallView['outcome'] = 'pending'
  startedMs: number | undefined = undefined
  /** Row of the answer at the callee. */
  answered = 0

  constructor(reader: TraceReader, row: number, calls: Calls) {
    this.#reader = reader
    this.#calls = calls
    this.event = row
    this.to = reader.lane(reader.peer(row)).name
  }
  get from(): string {
    return this.#reader.lane(this.#reader.instance(this.event)).name
  }
  get service(): string {
    return this.#reader.lane(this.#reader.peer(this.event)).service
  }
  get method(): string {
    return this.#reader.name(this.event)
  }
  get payload(): unknown {
    return this.#reader.payload(this.event)
  }
  get sentMs(): number {
    return this.#reader.time(this.event) / 1000
  }
  get endMs(): number | undefined {
    return this.endEvent < 0 ? undefined : this.#reader.time(this.endEvent) / 1000
  }
  get result(): unknown {
    return this.outcome === 'ok' ? this.#reader.payload(this.answered) : undefined
  }
  get error(): string | undefined {
    if (this.outcome === 'ok' || this.outcome === 'pending') return undefined
    // What the handler threw, in its own words, whether or not a network lay between.
    const told = this.outcome === 'failed' ? this.answered : this.endEvent
    const payload = this.#reader.payload(told) as { message?: string } | undefined
    return payload?.message ?? ''
  }
  get latencyMs(): number | undefined {
    const end = this.endMs
    return end === undefined ? undefined : end - this.sentMs
  }
  get request(): number {
    return this.#reader.request(this.event) || this.event
  }
  get parent(): CallView | undefined {
    // A load's own at the door is the first row of its own handler.
    const isAtDoor = this.#reader.kind(this.event) === Kind.arrive
    return isAtDoor ? undefined : this.#calls.around(this.event)
  }
  get payloadBytes(): number {
    return this.#reader.payloadBytes(this.event)
  }
  get resultBytes(): number {
    return this.outcome === 'ok' ? this.#reader.payloadBytes(this.answered) : 0
  }
}

/** Calls of one trace and how they ended. */
export class Calls {
  readonly all: CallRecord[] = []
  readonly #reader: TraceReader
  /** By row, where one begins. */
  readonly #open: (CallRecord | undefined)[]
  /** Made when somebody asks whose a call is: few checks do. */
  #handlers: Handlers | null = null

  constructor(reader: TraceReader) {
    this.#reader = reader
    this.#open = new Array(reader.count + 1)
    for (let row = 1; row <= reader.count; row++) this.#take(row)
  }

  /** The call in whose handler a row was written; undefined where that was for no call. */
  around(row: number): CallView | undefined {
    const reader = this.#reader
    if (this.#handlers === null) {
      this.#handlers = new Handlers(reader)
      this.#handlers.extend(reader.count)
    }
    const handler = this.#handlers.of(row)
    if (handler === 0) return undefined
    switch (reader.kind(handler)) {
      case Kind.arrive:
        return this.#open[handler]
      case Kind.receive:
        return this.#open[reader.parent(handler)]
      case Kind.rejoin:
        return this.around(reader.value(handler))
      default:
        return undefined
    }
  }

  #take(row: number): void {
    const reader = this.#reader
    const kind = reader.kind(row)
    switch (kind) {
      case Kind.send:
      case Kind.arrive: {
        const call = new CallRecord(reader, row, this)
        this.all.push(call)
        this.#open[row] = call
        if (kind === Kind.arrive) call.startedMs = reader.time(row) / 1000
        break
      }
      case Kind.receive:
      case Kind.start:
        this.#follow(row)
        break
      case Kind.resume:
      case Kind.reject:
      case Kind.reply:
      case Kind.fail:
        this.#end(row, kind)
        break
    }
  }

  #follow(row: number): void {
    const reader = this.#reader
    const sent = reader.kind(row) === Kind.receive ? reader.parent(row) : reader.value(row)
    const call = this.#open[sent]
    if (call !== undefined) call.startedMs = reader.time(row) / 1000
  }

  #end(row: number, kind: number): void {
    const reader = this.#reader
    const call = this.#open[reader.value(row)]
    if (call === undefined || call.outcome !== 'pending') return
    if (kind === Kind.reply || kind === Kind.fail) {
      call.answered = row
      // Without a network between, the answer's row is the end, unless the answer is held up.
      if (reader.kind(call.event) !== Kind.arrive || isBefallen(reader, row)) return
      call.outcome = kind === Kind.reply ? 'ok' : 'failed'
    } else if (kind === Kind.resume) call.outcome = 'ok'
    else call.outcome = (reader.payload(row) as { code: CallView['outcome'] }).code
    call.endEvent = row
  }
}

/** Every call of a trace, in order. */
export const callsOf = (reader: TraceReader): readonly CallView[] => new Calls(reader).all
