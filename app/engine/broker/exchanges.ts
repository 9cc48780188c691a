/**
 * Exchanges and bindings determine which queues receive a message. They refer to queues by name.
 */
import { fitsHeaders, fitsTopic, type Headers, keysOf } from './binding-match.ts'
import { Refusal } from './broker-error.ts'

export const exchangeTypes = ['direct', 'topic', 'fanout', 'headers'] as const
export type ExchangeType = (typeof exchangeTypes)[number]

/** The options of an exchange declaration. */
export interface ExchangeSpec {
  readonly type: ExchangeType
  /** The exchange that receives messages that match no binding. */
  readonly alternate?: string | undefined
  /** An internal exchange accepts messages only from other exchanges. */
  readonly internal?: boolean
  /** Whether the exchange survives a broker crash. Defaults to true. */
  readonly durable?: boolean
}

/** The destination of a binding. */
export interface Target {
  readonly kind: 'queue' | 'exchange'
  readonly name: string
}

/** Routes matching messages from an exchange to a destination. */
export interface Binding {
  readonly to: Target
  readonly key: string
  /** Header conditions. Fanout, direct, and topic exchanges ignore them. */
  readonly headers: Headers
}

/** The parts of a message that determine its route. */
export interface Letter {
  readonly key: string
  readonly headers: Headers
}

interface Exchange extends ExchangeSpec {
  readonly bindings: Map<string, Binding>
}

const matchers: Record<ExchangeType, (binding: Binding, message: Letter) => boolean> = {
  fanout: () => true,
  direct: ({ key }, message) => keysOf(message.key, message.headers).includes(key),
  topic: ({ key }, message) =>
    keysOf(message.key, message.headers).some((routingKey) => fitsTopic(key, routingKey)),
  headers: ({ headers }, message) => fitsHeaders(headers, message.headers),
}

/** Bindings with the same destination, key, and headers are the same binding. */
const getBindingId = ({ to, key, headers }: Binding): string =>
  JSON.stringify([to.kind, to.name, key, Object.entries(headers).sort()])

/** Holds all exchanges except the default exchange, which routes to a queue by its name. */
export class Exchanges {
  readonly #exchanges = new Map<string, Exchange>()

  has(name: string): boolean {
    return this.#exchanges.has(name)
  }

  /** Creates an exchange. If it already exists, its settings must match. */
  declare(name: string, spec: ExchangeSpec): void {
    if (name === '') throw createDefaultExchangeError()
    if (!exchangeTypes.includes(spec.type)) {
      const types = exchangeTypes.join(', ')
      throw new TypeError(`exchange '${name}': its type is one of ${types}, not '${spec.type}'`)
    }
    const { type, alternate, internal = false, durable = true } = spec
    const existing = this.#exchanges.get(name)
    if (existing === undefined) {
      const bindings = new Map<string, Binding>()
      this.#exchanges.set(name, { type, alternate, internal, durable, bindings })
      return
    }
    for (const [setting, current, requested] of [
      ['type', existing.type, type],
      ['alternate', existing.alternate, alternate],
      ['internal', existing.internal, internal],
      ['durable', existing.durable, durable],
    ]) {
      if (current === requested) continue
      const reason = `exchange '${name}' is there with ${setting} '${current}', not '${requested}'`
      throw new Refusal(406, reason)
    }
  }

  bind(from: string, binding: Binding): void {
    this.#getSourceExchange(from, binding).bindings.set(getBindingId(binding), binding)
  }

  unbind(from: string, binding: Binding): void {
    this.#getSourceExchange(from, binding).bindings.delete(getBindingId(binding))
  }

  #getSourceExchange(from: string, { to }: Binding): Exchange {
    if (from === '') throw createDefaultExchangeError()
    if (to.kind === 'exchange') this.#getExchange(to.name)
    return this.#getExchange(from)
  }

  #getExchange(name: string): Exchange {
    const exchange = this.#exchanges.get(name)
    if (exchange === undefined) throw new Refusal(404, `no exchange '${name}'`)
    return exchange
  }

  /** Removes the bindings to a deleted queue. */
  forget(queue: string): void {
    for (const { bindings } of this.#exchanges.values()) {
      for (const [key, { to }] of bindings) {
        if (to.kind === 'queue' && to.name === queue) bindings.delete(key)
      }
    }
  }

  /** Discards non-durable exchanges after a broker crash. */
  lose(): void {
    for (const [name, { durable }] of this.#exchanges) if (!durable) this.#exchanges.delete(name)
  }

  /**
   * Returns the queues that receive a copy. Each queue appears once, even if several routes reach
   * it. A message that matches no binding goes to the alternate exchange. Each exchange is visited
   * only once, so cycles terminate.
   */
  route(name: string, message: Letter): ReadonlySet<string> {
    if (this.#getExchange(name).internal) {
      throw new Refusal(403, `cannot publish to internal exchange '${name}'`)
    }
    const queues = new Set<string>()
    const visited = new Set([name])
    for (const exchangeName of visited) {
      const exchange = this.#exchanges.get(exchangeName)
      if (exchange === undefined) continue
      const matching = [...exchange.bindings.values()].filter((binding) =>
        matchers[exchange.type](binding, message),
      )
      for (const { to } of matching) (to.kind === 'queue' ? queues : visited).add(to.name)
      if (matching.length === 0 && exchange.alternate !== undefined) visited.add(exchange.alternate)
    }
    return queues
  }
}

const createDefaultExchangeError = () =>
  new Refusal(403, 'operation not permitted on the default exchange')
