/** A request of the load past the end of a cut trace, as checks see it. */
import type { LateRequests } from '../../engine/load/untraced-requests.ts'
import type { CallView } from '../../sdk/orrery.d.ts'
import type { TraceReader } from '../../trace/reader.ts'

/** What is left of a trace whose end is missing. */
export interface Rest {
  readonly requests: LateRequests
  /** Set when something was asked for that is not there. */
  isMissed: boolean
}

/** When it was sent and how it ended are known; what it carried and what was said are not. */
export class LateRequest implements CallView {
  readonly #reader: TraceReader
  readonly #rest: Rest
  readonly #index: number

  constructor(reader: TraceReader, rest: Rest, index: number) {
    this.#reader = reader
    this.#rest = rest
    this.#index = index
  }
  get event(): number {
    return this.#rest.requests.row(this.#index)
  }
  get from(): string {
    return this.#reader.lane(this.#rest.requests.from(this.#index)).name
  }
  get to(): string {
    return this.#reader.lane(this.#rest.requests.to(this.#index)).name
  }
  get service(): string {
    return this.#reader.lane(this.#rest.requests.to(this.#index)).service
  }
  get method(): string {
    return this.#reader.names[this.#rest.requests.name(this.#index)]!
  }
  get sentMs(): number {
    return this.#rest.requests.sentUs(this.#index) / 1000
  }
  get outcome(): CallView['outcome'] {
    return this.#rest.requests.outcome(this.#index)
  }
  get endMs(): number | undefined {
    if (this.outcome === 'pending') return undefined
    return this.#rest.requests.endUs(this.#index) / 1000
  }
  get endEvent(): number {
    return this.#rest.requests.endRow(this.#index)
  }
  get latencyMs(): number | undefined {
    const end = this.endMs
    return end === undefined ? undefined : end - this.sentMs
  }
  get request(): number {
    return this.event
  }
  get parent(): undefined {
    return undefined
  }
  get payload(): undefined {
    return this.#missed()
  }
  get payloadBytes(): number {
    return this.#missed() ?? 0
  }
  get resultBytes(): number {
    return this.#missed() ?? 0
  }
  get result(): undefined {
    return this.#missed()
  }
  get error(): undefined {
    return this.outcome === 'ok' || this.outcome === 'pending' ? undefined : this.#missed()
  }
  get startedMs(): undefined {
    return this.#missed()
  }

  #missed(): undefined {
    this.#rest.isMissed = true
  }
}

/** The load's requests: those that ended within the trace as it has them, and the others. */
export function withLate(kept: readonly CallView[], reader: TraceReader, rest: Rest): CallView[] {
  const late = new Map<number, LateRequest>()
  for (let index = 0; index < rest.requests.count; index++) {
    late.set(rest.requests.row(index), new LateRequest(reader, rest, index))
  }
  const all = kept.map((call) => {
    const ended = late.get(call.event)
    late.delete(call.event)
    return ended ?? call
  })
  return [...all, ...late.values()]
}
