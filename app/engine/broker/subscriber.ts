import type { Instance } from '../instances/instance.ts'
import type { Deque } from '../scheduler/deque.ts'
import type { Headers } from './binding-match.ts'
import type { Connection } from './connection.ts'
import type { Consumer, Delivery, Died } from './queue-types.ts'

/** The metadata that is passed to a subscriber's handler. */
export interface MessageInfo {
  readonly id: string
  readonly key: string | undefined
  readonly headers: Headers | undefined
  readonly partition: number | undefined
  readonly offset: number | undefined
  readonly attempt: number
  readonly publishedAtMs: number
  readonly died: Died | undefined
}
/** An instance's message handler, registered with the broker as a consumer. */
export interface Subscriber extends Consumer {
  readonly session: Connection
  readonly instance: Instance
  readonly nameId: number
  /** The source line that registered the handler. */
  readonly line: number
  readonly run: (payload: unknown, message: MessageInfo) => unknown
  /** The maximum number of concurrent handler calls. `working` is the current number. */
  readonly atOnce: number
  working: number
  /** Prefetched deliveries that are waiting for a handler slot. Null if prefetch is disabled. */
  readonly ahead: Deque<Delivery> | null
}
