/** A handler of an instance as the broker's consumer. */

import type { Instance } from '../instances/instance.ts'
import type { Deque } from '../scheduler/deque.ts'
import type { Headers } from './binding-match.ts'
import type { Connection } from './connection.ts'
import type { Consumer, Delivery, Died } from './queue-types.ts'

/** What a subscriber's handler is given. */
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
/** A handler of an instance as the broker's consumer. */
export interface Subscriber extends Consumer {
  readonly session: Connection
  readonly instance: Instance
  readonly nameId: number
  /** Line that registered it. */
  readonly line: number
  readonly run: (payload: unknown, message: MessageInfo) => unknown
  /** Messages its handler works on at once, and how many those are. */
  readonly atOnce: number
  working: number
  /** Sent ahead of that, and waiting here; null: nothing ever is. */
  readonly ahead: Deque<Delivery> | null
}
