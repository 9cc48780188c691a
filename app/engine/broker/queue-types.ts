/** What the broker's queues hold. */

import type { Awaited } from '../scheduler/event.ts'
import type { Headers } from './binding-match.ts'
import type { Waiting } from './ready-queue.ts'

/** A message in a queue. */
export interface Stored {
  readonly id: string
  readonly key: string | undefined
  readonly headers?: Headers | undefined
  /** Topic or queue it was sent to. */
  readonly name: string
  readonly payload: unknown
  readonly publishedAt: number
  /** Row where the broker took it, and the request it belongs to. */
  readonly span: number
  readonly request: number
  /** Deliveries so far. */
  attempts: number
  /** Where it stands in its queue, which says so when it is put there. */
  place: number
  /** In a dead letter queue: how it came there. */
  readonly died: Died | undefined
  /** Gone when the broker dies. */
  readonly isTransient?: boolean
  /** Of a record in a log: its partition, and its number there, both from 0. */
  readonly partition?: number | undefined
  readonly offset?: number | undefined
}

/** Why a message was put aside. */
export interface Died {
  /** The queue that gave it up, and after how many deliveries. */
  readonly queue: string
  readonly attempts: number
  /** What went wrong with the last one. */
  readonly because: string
}

/** One instance taking messages from one queue, over a channel of its own. */
export interface Consumer {
  /** Identity of the connection; all its consumers go when it closes. */
  readonly session: unknown
  /** 0 once its instance is being stopped: it gets no more. */
  concurrency: number
  readonly ackTimeoutUs: number
  readonly maxAttempts: number
  readonly retryDelayUs: number
  /** Whether it resumes at the oldest record, instead of the end, when its offset has expired. */
  readonly fromStart?: boolean
  /** Messages delivered and not yet acknowledged. */
  inFlight: number
  closed: boolean
}

/** A message on its way to, or at, a consumer. */
export interface Delivery extends Awaited {
  readonly message: Stored
  readonly queue: Queue
  readonly consumer: Consumer
  readonly attempt: number
  settled: boolean
}

/** What a queue was declared with. */
export interface QueueProperties {
  /** It outlives the broker, with its messages. */
  readonly isDurable: boolean
  /** It goes with its last consumer. */
  readonly isAutoDeleted: boolean
  /** The connection that alone may use it, and that it goes with; null: anybody may. */
  readonly owner: unknown
}

/** Instances that read a log together: a queue a partition, and each with one reader. */
export interface Group {
  /** Where its members consume; it holds nothing itself. */
  readonly whole: Queue
  /** What each partition still has for this group. */
  readonly parts: readonly Queue[]
  /** Records that retention deleted before the group had acknowledged them. */
  readonly expiredCount: number
  /** Retained records that the group skipped when it reset an offset to the end of the log. */
  readonly skippedCount: number
  /** Drops a partition's waiting records that the log has deleted. Returns true if any were. */
  dropExpired(part: Queue): boolean
  /** Resets each expired offset whose reader can fetch. Returns the partitions that skipped. */
  resetOffsets(): readonly Queue[]
  /** Members have come or gone: deals the partitions out again. Answers which have a new reader. */
  deal(): readonly Queue[]
  /** The record of a partition that the group has not done with yet. */
  nextOf(part: Queue): number
  /** The next partition, in turn, whose reader has a hand free for a record of it. */
  next(): Queue | null
}

/** Messages waiting for consumers, and those delivered but not yet acknowledged. */
export interface Queue {
  readonly name: string
  readonly properties: QueueProperties
  /** The readers of a log, where this is their queue or that of one partition. */
  readonly group: Group | null
  readonly waiting: Waiting<Stored>
  readonly consumers: Consumer[]
  readonly unacknowledged: Set<Delivery>
  next: number
}

/** A consumer and where it takes its messages from. */
export interface Place {
  readonly queue: Queue
  readonly consumer: Consumer
}
