/**
 * The journal through which instance processes contribute to the trace. A process cannot know the
 * final number of a row, so it uses a provisional ID, which the coordinator replaces on import.
 */
import type { MessageHeaders } from '../engine/broker/binding-match.ts'
import type { DeadLetterInfo } from '../engine/broker/queue-types.ts'

/** Each record is an array of its kind and the listed fields. */
export const journalRecordKinds = {
  /** A trace row. Fields: ID, time, kind, lane, peer, name, line, parent, request, value. */
  row: 0,
  /** The payload of the preceding row. Fields: value. */
  payload: 1,
  /** Reserves the position of a row that is written later. Fields: ID. */
  reserve: 2,
  /** A message to the coordinator, as defined in `threads/messages.ts`. Fields: message. */
  message: 3,
  /** The row changes that a statement committed. Fields: row ID, changes. */
  changes: 4,
  /** A consumer's handler threw. Fields: error, topic or queue. */
  consumerError: 5,
  /** The line of the instance's last await, which is sent when the run ends. Fields: line. */
  awaitLine: 6,
  /** A write to a real WebSocket. Fields: ID, segment, cause. */
  socket: 7,
} as const

/** Numbers below this are final row numbers, and all others are provisional IDs. */
export const firstProvisionalRowId = 2 ** 32

/** Returns a generator of provisional IDs. `writer` must be positive and unique within the run. */
export function createRowIdGenerator(writer: number): () => number {
  let id = writer * firstProvisionalRowId
  return () => ++id
}

/** The body of an AMQP message: the service's message and its position in the trace. */
export interface MessageEnvelope {
  /** The topic, exchange, or queue that the service sent the message to. */
  readonly name: string
  readonly isQueue: boolean
  readonly id: string
  readonly key: string | undefined
  readonly headers: MessageHeaders | undefined
  readonly payload: unknown
  /** The bytes that amqplib has published, one in each character. */
  readonly body?: string
  readonly publishedAtMs: number
  readonly request: number
  readonly publishRow: number
  /** The ID of the `accept` row, which the proxy writes when it passes the message on. */
  readonly acceptRow: number
  /** True for a further copy of an accepted message, such as a dead letter. */
  readonly isCopy: boolean
  readonly died: DeadLetterInfo | undefined
}
