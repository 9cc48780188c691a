/** What services send to the broker. */

import type { Instance } from '../instances/instance.ts'
import type { CallFailure } from '../rpc/call-types.ts'
import type { Awaited } from '../scheduler/event.ts'
import type { Headers } from './binding-match.ts'
import type { Connection } from './connection.ts'

/** What a service asks to be sent. */
export interface Sending {
  readonly name: string
  /** A queue's, not a topic's. */
  readonly queue: boolean
  readonly payload: unknown
  readonly key?: string | undefined
  readonly headers?: Headers | undefined
  /** Whether it is to be told that nobody gets a copy. */
  readonly mandatory?: boolean | undefined
  /** False: gone when the broker dies. */
  readonly persistent?: boolean | undefined
  readonly id?: string | undefined
  readonly timeoutMs?: number | undefined
  readonly line: number
}

/** A message on its way to the broker. */
export interface Outgoing extends Awaited {
  readonly instance: Instance
  readonly connection: Connection
  readonly lane: number
  readonly name: string
  readonly nameId: number
  readonly sent: Sending
  /** A copy, made when it left. */
  readonly payload: unknown
  readonly row: number
  readonly request: number
  readonly timeoutMs: number
  readonly resolve: (value: undefined) => void
  readonly reject: (failure: CallFailure) => void
  settled: boolean
}
