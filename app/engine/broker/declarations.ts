/** What services ask the broker to have: exchanges, queues, and bindings between them. */

import { Kind } from '../../trace/format.ts'
import type { Instance } from '../instances/instance.ts'
import type { CallFailure } from '../rpc/call-types.ts'
import type { Run } from '../simulation-context.ts'
import type { Headers } from './binding-match.ts'
import type { BrokerCore } from './broker-core.ts'
import { Refusal } from './broker-error.ts'
import type { ExchangeSpec, Target } from './exchanges.ts'

/** A queue as a service declares it. */
export interface QueueSpec {
  readonly durable?: boolean
  readonly exclusive?: boolean
  readonly autoDelete?: boolean
}
/** What a binding asks for. */
export interface BindingSpec {
  readonly key?: string
  readonly headers?: Headers
}
/** One declaration, as plain data; `name` is what is declared, or bound. */
export type Declaration =
  | { readonly name: string; readonly exchange: ExchangeSpec }
  | { readonly name: string; readonly queue: QueueSpec }
  | { readonly name: string; readonly bind: string; readonly by: BindingSpec }
  | { readonly name: string; readonly unbind: string; readonly by: BindingSpec }

/** A declaration from a line of a service, and who waits for it. */
export interface Declaring {
  readonly asked: Declaration
  readonly line: number
  readonly resolve: (value: undefined) => void
  readonly reject: (failure: CallFailure) => void
}

/** Has the broker do as it is asked. Throws a refusal, or a TypeError for what makes no sense. */
export function declare(core: BrokerCore, session: unknown, asked: Declaration): void {
  const { name } = asked
  if ('exchange' in asked) core.exchanges.declare(name, asked.exchange)
  else if ('queue' in asked) {
    const { durable = true, exclusive = false, autoDelete = false } = asked.queue
    const owner = exclusive ? session : null
    core.declareQueue(name, { isDurable: durable, isAutoDeleted: autoDelete, owner }, session)
  } else {
    const { key = '', headers = {} } = asked.by
    const binding = { to: targetOf(core, session, name), key, headers }
    if ('bind' in asked) core.exchanges.bind(asked.bind, binding)
    else core.exchanges.unbind(asked.unbind, binding)
  }
}

function targetOf(core: BrokerCore, session: unknown, name: string): Target {
  const queue = core.queues.get(name)
  if (queue !== undefined) {
    core.mayUse(queue, session)
    return { kind: 'queue', name }
  }
  if (core.exchanges.has(name)) return { kind: 'exchange', name }
  throw new Refusal(404, `no queue '${name}'`)
}

/** The broker, as whoever is connected to it sees it. */
export interface Broker {
  readonly core: BrokerCore
  /** Its lane in the trace. */
  readonly lane: number
}

/** Carries out a declaration of a connection's instance; tells its code, if that still waits. */
export function carryOut(
  sim: Run,
  broker: Broker,
  connection: { readonly instance: Instance },
  { asked, line, resolve, reject }: Declaring,
): void {
  const { name, ...what } = asked
  let refused: string | undefined
  try {
    declare(broker.core, connection, asked)
  } catch (error) {
    refused = (error as Error).message
  }
  const { lane } = connection.instance
  const nameId = sim.recorder.nameOf(name)
  sim.record(Kind.declare, lane, broker.lane, nameId, line, sim.span, 0, 0)
  sim.payload(refused === undefined ? what : { ...what, refused })
  if (refused === undefined) resolve(undefined)
  else reject({ code: 'refused', message: refused })
}
