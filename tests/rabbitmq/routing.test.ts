/** Exchanges beside a RabbitMQ: `routing.json` holds where that one sent messages in 69 cases. */
import { expect, test } from 'vitest'
import { fitsTopic, type Headers } from '../../app/engine/broker/binding-match.ts'
import { Refusal } from '../../app/engine/broker/broker-error.ts'
import { type Binding, Exchanges, type ExchangeType } from '../../app/engine/broker/exchanges.ts'
import observed from './routing.json' with { type: 'json' }

interface Bound {
  readonly from: string
  readonly toQueue?: string
  readonly toExchange?: string
  readonly key: string
  readonly arguments?: Headers
}
interface Case {
  readonly id: number
  readonly group: string
  readonly about: string
  readonly exchanges: Record<
    string,
    { type: ExchangeType; alternateExchange?: string; internal?: boolean }
  >
  readonly queues?: readonly string[]
  readonly bindings: readonly Bound[]
  readonly unbound?: readonly Bound[]
  readonly publish: { exchange: string; key: string; headers?: Headers; mandatory?: boolean }
  readonly copies: Record<string, number>
  readonly returned: string | null
  readonly closed?: string
}

const bindingOf = ({ toQueue, toExchange, key, arguments: headers = {} }: Bound): Binding => {
  const to = { kind: toQueue ? 'queue' : 'exchange', name: toQueue ?? toExchange! } as const
  return { to, key, headers }
}

/** What our broker does in a case, in the words of the file. */
function done(one: Case): Pick<Case, 'copies' | 'returned' | 'closed'> {
  const exchanges = new Exchanges()
  const { exchange, key, headers = {}, mandatory } = one.publish
  try {
    for (const [name, { alternateExchange: alternate, ...spec }] of Object.entries(one.exchanges)) {
      exchanges.declare(name, { ...spec, ...(alternate && { alternate }) })
    }
    for (const bound of one.bindings) exchanges.bind(bound.from, bindingOf(bound))
    for (const bound of one.unbound ?? []) exchanges.unbind(bound.from, bindingOf(bound))
    const queues =
      exchange === ''
        ? (one.queues ?? []).filter((name) => name === key)
        : [...exchanges.route(exchange, { key, headers })].sort()
    const copies = Object.fromEntries(queues.map((name) => [name, 1]))
    return { copies, returned: mandatory && queues.length === 0 ? '312 NO_ROUTE' : null }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return { copies: {}, returned: null, closed: error.message }
  }
}

/** `403 (…) with message "NAME - why in vhost '/'"` as our broker says it. */
const refusal = (closed: string) =>
  closed.replace(/^(\d+) .* with message "(\w+) - (.*?)(?: in vhost '\/')?"$/, '$1 $2: $3')

const cases = observed.cases as unknown as Case[]
test.each(cases)('rabbitmq: $group: $about', (one) => {
  const { copies, returned, closed } = one
  expect(done(one)).toEqual({ copies, returned, ...(closed && { closed: refusal(closed) }) })
})

test('exchanges: a pattern of many # is answered at once', () => {
  const key = Array.from({ length: 200 }, () => 'a').join('.')
  expect(fitsTopic(`${'#.'.repeat(100)}b`, key)).toBe(false)
  expect(fitsTopic(`${'#.a.'.repeat(100)}#`, key)).toBe(true)
})

test('exchanges: declared again with another type, it is refused and stays as it was', () => {
  const exchanges = new Exchanges()
  exchanges.declare('x', { type: 'topic' })
  exchanges.declare('x', { type: 'topic', internal: false })
  expect(() => exchanges.declare('x', { type: 'fanout' })).toThrow(
    "406 PRECONDITION_FAILED: exchange 'x' is there with type 'topic', not 'fanout'",
  )
  expect(() => exchanges.declare('y', { type: 'magic' as 'topic' })).toThrow(
    "exchange 'y': its type is one of direct, topic, fanout, headers, not 'magic'",
  )
})
