/**
 * Models retransmission after loss or during a partition. As in TCP, a message is retransmitted
 * after 0.2 s and then at doubling intervals. The SDK abandons a connection if nothing gets through
 * for 3 s, whereas the connections of real clients last for 15 minutes.
 */
import { formatEngineMessage } from '../../../model/trace/text/engine-messages.ts'
import type { SeededRandom } from '../random.ts'

/** A partition blocks messages from `from` up to, but not including, `until`, in virtual µs. */
export interface NetworkPartitionInterval {
  readonly from: number
  readonly until: number
}

/**
 * The connection that a message uses.
 * - `own`: a new connection for this message, as with an RPC call.
 * - `open`: an existing connection.
 * - `ordered`: an existing connection that also repairs `drop` faults and discards duplicates.
 * - `http`: a connection for one HTTP call, which outlasts a partition.
 * - `persistent`: an ordered connection without heartbeats, which outlasts a partition.
 * - `socket`: a persistent connection that shares no state with the others on its link, and whose
 *   protocol decides what a duplicate means.
 * - `awaited`: a connection that opens as soon as there is no partition.
 */
export type NetworkConnectionMode =
  'own' | 'open' | 'ordered' | 'http' | 'persistent' | 'socket' | 'awaited'

/** The outcome of a send. The object is reused. `arrival` is −1 if the message does not arrive. */
export interface NetworkSendOutcome {
  arrival: number
  /** The time of the transmission that gets through, in µs. */
  departureUs: number
  /** The arrival time of a duplicate, or −1 if there is none. */
  duplicateArrival: number
  /** The time at which both ends abandon the connection, or −1 if they do not. */
  brokenAt: number
  /** The reason for a delay, drop, or duplicate, or '' if there was none. */
  reason: string
}

export const firstRetryUs = 200_000
/**
 * The time of the fourth and last retransmission. Heartbeats break an idle connection just as fast.
 */
export const connectionTimeoutUs = 3_000_000
/** By default, Linux retransmits for about 15 minutes, at intervals of at most two minutes. */
export const persistentTimeoutUs = 900_000_000
export const maxRetryUs = 120_000_000

const noPartition: NetworkPartitionInterval = {
  from: Number.POSITIVE_INFINITY,
  until: Number.POSITIVE_INFINITY,
}

/** Whether the partition lasts long enough to break existing connections. */
const breaksConnections = ({ from, until }: NetworkPartitionInterval): boolean =>
  until - from > connectionTimeoutUs

/** Sorts partitions and merges those that touch or overlap. */
export function mergeNetworkPartitions(
  partitions: readonly NetworkPartitionInterval[],
): readonly NetworkPartitionInterval[] {
  const merged: NetworkPartitionInterval[] = []
  for (const { from, until } of partitions.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1)
    if (until <= from) continue
    if (last === undefined || from > last.until) merged.push({ from, until })
    else merged[merged.length - 1] = { from: last.from, until: Math.max(last.until, until) }
  }
  return merged
}

/** The retransmission state of one direction of a link. */
export class RetransmissionState {
  readonly #partitions: readonly NetworkPartitionInterval[]
  readonly #loss: number
  /** Whether all messages use one ordered connection. Otherwise, each call has its own. */
  readonly isShared: boolean
  /** The current or next partition, and its index. */
  #partition: NetworkPartitionInterval
  #partitionIndex = 0
  /**
   * On a shared connection, messages wait until the previous one gets through at this time, in µs.
   */
  #clearAt = 0

  constructor(partitions: readonly NetworkPartitionInterval[], loss: number, isShared: boolean) {
    this.#partitions = partitions
    this.#partition = partitions[0] ?? noPartition
    this.#loss = loss
    this.isShared = isShared
  }

  /** Whether a message sent now leaves immediately, unless it is lost at random. */
  isClear(now: number): boolean {
    return now < this.#partition.from && now >= this.#clearAt
  }

  /** When the last retransmitted message of a shared connection gets through, µs. */
  get clearAt(): number {
    return this.#clearAt
  }

  /** Returns the active partition, or null. `now` must never decrease between calls. */
  findPartitionAt(now: number): NetworkPartitionInterval | null {
    while (now >= this.#partition.until)
      this.#partition = this.#partitions[++this.#partitionIndex] ?? noPartition
    return now >= this.#partition.from ? this.#partition : null
  }

  /** Whether a partition that began at `from` breaks existing connections. */
  isBrokenBy(from: number): boolean {
    return this.#partitions.some(
      (partition) => partition.from === from && breaksConnections(partition),
    )
  }

  /**
   * Returns the time at which a message gets through, in µs, or −1 if its connection breaks first,
   * at `out.brokenAt`. If `isForced` is true, the message's retransmissions do not delay later
   * messages.
   */
  send(
    now: number,
    connectionMode: NetworkConnectionMode,
    random: SeededRandom,
    isForced: boolean,
    out: NetworkSendOutcome,
  ): number {
    const partition = this.findPartitionAt(now)
    const isSocket = connectionMode === 'socket'
    const isPersistent = isSocket || connectionMode === 'persistent' || connectionMode === 'http'
    if (partition !== null) {
      out.reason = formatEngineMessage('delayedByPartition')
      if (connectionMode === 'awaited') return partition.until
      if (connectionMode !== 'own' && !isPersistent && breaksConnections(partition)) {
        out.brokenAt = Math.max(now, partition.from + connectionTimeoutUs)
        return -1
      }
    }
    let time = this.isShared && !isSocket ? Math.max(now, this.#clearAt) : now
    if (time > now && partition === null) out.reason = formatEngineMessage('behindRetransmission')
    const first = time
    for (let wait = firstRetryUs; this.#isLost(time, random); wait *= 2) {
      if (out.reason === '') out.reason = formatEngineMessage('retransmitted')
      if (time - first >= (isPersistent ? persistentTimeoutUs : connectionTimeoutUs)) {
        out.brokenAt = time
        return -1
      }
      time += Math.min(wait, maxRetryUs)
    }
    if (!isForced && !isSocket) this.#clearAt = time
    return time
  }

  #isLost(time: number, random: SeededRandom): boolean {
    if (this.#partitions.some(({ from, until }) => time >= from && time < until)) return true
    return this.#loss > 0 && random.chance(this.#loss)
  }
}
