/**
 * Exchanges and bindings determine which queues receive a message. They refer to queues by name.
 */
import {
  listRoutingKeys,
  type MessageHeaders,
  matchesHeaderConditions,
  matchesTopicPattern,
} from './binding-match.ts'
import { BrokerError } from './broker-error.ts'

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
export interface ExchangeBindingTarget {
  readonly kind: 'queue' | 'exchange'
  readonly name: string
}

/** Routes matching messages from an exchange to a destination. */
export interface ExchangeBinding {
  readonly to: ExchangeBindingTarget
  readonly key: string
  /** Header conditions. Fanout, direct, and topic exchanges ignore them. */
  readonly headers: MessageHeaders
}

/** The parts of a message that determine its route. */
export interface MessageRoutingAttributes {
  readonly key: string
  readonly headers: MessageHeaders
}

interface Exchange extends ExchangeSpec {
  /** Whether the exchange is deleted when it loses its last binding. */
  readonly isAutoDeleted: boolean
  readonly bindings: Map<string, ExchangeBinding>
}

const matchers: Record<
  ExchangeType,
  (binding: ExchangeBinding, message: MessageRoutingAttributes) => boolean
> = {
  fanout: () => true,
  direct: ({ key }, message) => listRoutingKeys(message.key, message.headers).includes(key),
  topic: ({ key }, message) =>
    listRoutingKeys(message.key, message.headers).some((routingKey) =>
      matchesTopicPattern(key, routingKey),
    ),
  headers: ({ headers }, message) => matchesHeaderConditions(headers, message.headers),
}

/** Bindings with the same destination, key, and headers are the same binding. */
const getBindingId = ({ to, key, headers }: ExchangeBinding): string =>
  JSON.stringify([to.kind, to.name, key, Object.entries(headers).sort()])

/** Holds all exchanges except the default exchange, which routes to a queue by its name. */
export class ExchangeRegistry {
  readonly #exchanges = new Map<string, Exchange>()

  has(name: string): boolean {
    return this.#exchanges.has(name)
  }

  find(name: string): Exchange | undefined {
    return this.#exchanges.get(name)
  }

  /** Creates an exchange. If it already exists, its settings must match. */
  declare(name: string, spec: ExchangeSpec, isAutoDeleted = false): void {
    if (name === '') throw createDefaultExchangeError()
    if (!exchangeTypes.includes(spec.type)) {
      const types = exchangeTypes.join(', ')
      throw new TypeError(
        `Exchange '${name}' has the unknown type '${spec.type}'. Valid types: ${types}.`,
      )
    }
    const { type, alternate, internal = false, durable = true } = spec
    const existing = this.#exchanges.get(name)
    if (existing === undefined) {
      const bindings = new Map<string, ExchangeBinding>()
      this.#exchanges.set(name, { type, alternate, internal, durable, isAutoDeleted, bindings })
      return
    }
    for (const [setting, current, requested] of [
      ['type', existing.type, type],
      ['alternate', existing.alternate, alternate],
      ['internal', existing.internal, internal],
      ['durable', existing.durable, durable],
    ]) {
      if (current === requested) continue
      const reason = `exchange '${name}' already exists with ${setting} '${current}', not '${requested}'`
      throw new BrokerError(406, reason)
    }
  }

  bind(from: string, binding: ExchangeBinding): void {
    this.#getSourceExchange(from, binding).bindings.set(getBindingId(binding), binding)
  }

  unbind(from: string, binding: ExchangeBinding): void {
    this.#removeBinding(from, this.#getSourceExchange(from, binding), getBindingId(binding))
  }

  #removeBinding(from: string, { bindings, isAutoDeleted }: Exchange, id: string): void {
    if (bindings.delete(id) && isAutoDeleted && bindings.size === 0) this.remove(from)
  }

  /** Deletes an exchange together with the bindings to it. */
  remove(name: string): void {
    if (this.#exchanges.delete(name)) this.removeBindingsTo(name, 'exchange')
  }

  #getSourceExchange(from: string, { to }: ExchangeBinding): Exchange {
    if (from === '') throw createDefaultExchangeError()
    if (to.kind === 'exchange') this.#getExchange(to.name)
    return this.#getExchange(from)
  }

  #getExchange(name: string): Exchange {
    const exchange = this.#exchanges.get(name)
    if (exchange === undefined) throw new BrokerError(404, `no exchange '${name}'`)
    return exchange
  }

  /** Removes the bindings to a deleted queue or exchange. */
  removeBindingsTo(name: string, kind: ExchangeBindingTarget['kind'] = 'queue'): void {
    for (const [from, exchange] of this.#exchanges) {
      for (const [id, { to }] of exchange.bindings) {
        if (to.kind === kind && to.name === name) this.#removeBinding(from, exchange, id)
      }
    }
  }

  /** Discards non-durable exchanges after a broker crash. */
  discardTransient(): void {
    for (const [name, { durable }] of this.#exchanges) if (!durable) this.#exchanges.delete(name)
  }

  /**
   * Returns the queues that receive a copy. Each queue appears once, even if several routes reach
   * it. A message that matches no binding goes to the alternate exchange. Each exchange is visited
   * only once, so cycles terminate.
   */
  route(name: string, message: MessageRoutingAttributes): ReadonlySet<string> {
    if (this.#getExchange(name).internal) {
      throw new BrokerError(403, `cannot publish to internal exchange '${name}'`)
    }
    return this.listTargets(name, message)
  }

  /** Like {@link route}, but it accepts an internal or a missing exchange. */
  listTargets(name: string, message: MessageRoutingAttributes): ReadonlySet<string> {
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
  new BrokerError(403, 'operation not permitted on the default exchange')
