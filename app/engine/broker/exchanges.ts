/** Exchanges and bindings: which queues get a copy of a message. Knows queues by name only. */
import { fitsHeaders, fitsTopic, type Headers, keysOf } from './binding-match.ts'
import { Refusal } from './broker-error.ts'

/** How an exchange chooses among its bindings. */
export const exchangeTypes = ['direct', 'topic', 'fanout', 'headers'] as const
/** One of {@link exchangeTypes}. */
export type ExchangeType = (typeof exchangeTypes)[number]

/** An exchange as it was declared. */
export interface ExchangeSpec {
  readonly type: ExchangeType
  /** Exchange that gets what no binding takes. */
  readonly alternate?: string | undefined
  /** Takes messages from other exchanges only. */
  readonly internal?: boolean
  /** It outlives the broker, as it does unless this is false. */
  readonly durable?: boolean
}

/** Where a binding leads. */
export interface Target {
  readonly kind: 'queue' | 'exchange'
  readonly name: string
}

/** A target takes from an exchange what fits. */
export interface Binding {
  readonly to: Target
  readonly key: string
  /** Conditions on headers; a fanout, direct or topic exchange ignores them. */
  readonly headers: Headers
}

/** What decides a message's way. */
export interface Letter {
  readonly key: string
  readonly headers: Headers
}

interface Exchange extends ExchangeSpec {
  readonly bindings: Map<string, Binding>
}

const fits: Record<ExchangeType, (binding: Binding, letter: Letter) => boolean> = {
  fanout: () => true,
  direct: ({ key }, letter) => keysOf(letter.key, letter.headers).includes(key),
  topic: ({ key }, letter) => keysOf(letter.key, letter.headers).some((one) => fitsTopic(key, one)),
  headers: ({ headers }, letter) => fitsHeaders(headers, letter.headers),
}

/** Two bindings are one if nothing tells them apart. */
const identity = ({ to, key, headers }: Binding): string =>
  JSON.stringify([to.kind, to.name, key, Object.entries(headers).sort()])

/** All exchanges but the one without a name, which reaches every queue by the queue's. */
export class Exchanges {
  readonly #exchanges = new Map<string, Exchange>()

  has(name: string): boolean {
    return this.#exchanges.has(name)
  }

  /** Makes an exchange; one that is there must have been made alike. */
  declare(name: string, spec: ExchangeSpec): void {
    if (name === '') throw refusedForDefault()
    if (!exchangeTypes.includes(spec.type)) {
      const types = exchangeTypes.join(', ')
      throw new TypeError(`exchange '${name}': its type is one of ${types}, not '${spec.type}'`)
    }
    const { type, alternate, internal = false, durable = true } = spec
    const there = this.#exchanges.get(name)
    if (there === undefined) {
      const bindings = new Map<string, Binding>()
      this.#exchanges.set(name, { type, alternate, internal, durable, bindings })
      return
    }
    for (const [what, was, now] of [
      ['type', there.type, type],
      ['alternate', there.alternate, alternate],
      ['internal', there.internal, internal],
      ['durable', there.durable, durable],
    ]) {
      if (was === now) continue
      const why = `exchange '${name}' is there with ${what} '${was}', not '${now}'`
      throw new Refusal(406, why)
    }
  }

  bind(from: string, binding: Binding): void {
    this.#bound(from, binding).bindings.set(identity(binding), binding)
  }

  unbind(from: string, binding: Binding): void {
    this.#bound(from, binding).bindings.delete(identity(binding))
  }

  #bound(from: string, { to }: Binding): Exchange {
    if (from === '') throw refusedForDefault()
    if (to.kind === 'exchange') this.#existing(to.name)
    return this.#existing(from)
  }

  #existing(name: string): Exchange {
    const exchange = this.#exchanges.get(name)
    if (exchange === undefined) throw new Refusal(404, `no exchange '${name}'`)
    return exchange
  }

  /** A queue is gone, and with it what led there. */
  forget(queue: string): void {
    for (const { bindings } of this.#exchanges.values()) {
      for (const [key, { to }] of bindings) {
        if (to.kind === 'queue' && to.name === queue) bindings.delete(key)
      }
    }
  }

  /** The broker has died: what was not durable is gone. */
  lose(): void {
    for (const [name, { durable }] of this.#exchanges) if (!durable) this.#exchanges.delete(name)
  }

  /**
   * Queues that get a copy, one each, however many ways lead there. What an exchange gives to
   * nobody goes to its alternate; an exchange is asked once, so that a ring ends.
   */
  route(name: string, letter: Letter): ReadonlySet<string> {
    if (this.#existing(name).internal) {
      throw new Refusal(403, `cannot publish to internal exchange '${name}'`)
    }
    const queues = new Set<string>()
    const asked = new Set([name])
    for (const at of asked) {
      const exchange = this.#exchanges.get(at)
      if (exchange === undefined) continue
      const taking = [...exchange.bindings.values()].filter((it) => fits[exchange.type](it, letter))
      for (const { to } of taking) (to.kind === 'queue' ? queues : asked).add(to.name)
      if (taking.length === 0 && exchange.alternate !== undefined) asked.add(exchange.alternate)
    }
    return queues
  }
}

const refusedForDefault = () => new Refusal(403, 'operation not permitted on the default exchange')
