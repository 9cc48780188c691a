/** Reads the contents of a run's queues, partitions, and caches at one moment. */
import type {
  CacheHistory,
  CacheKeyVersion,
  Lifetime,
  PartitionHistory,
  QueueEntry,
  QueueHistory,
  StoreMoment,
} from '../../../../app/model/trace/store-history.ts'

export const hasOccurred = (moment: StoreMoment | undefined, now: StoreMoment): boolean =>
  moment !== undefined &&
  (moment.event < now.event || (moment.event === now.event && moment.atUs <= now.atUs))

export function listExisting<T extends Lifetime>(items: readonly T[], now: StoreMoment): T[] {
  return items.filter(({ from, until }) => hasOccurred(from, now) && !hasOccurred(until, now))
}

const queueStates = ['unacknowledged', 'ready', 'delayed'] as const
type QueueState = (typeof queueStates)[number]

export function getQueueState({ consumer, isDelayed }: QueueEntry): QueueState {
  if (isDelayed) return 'delayed'
  return consumer === undefined ? 'ready' : 'unacknowledged'
}

/** Lists the messages by their state, and the ready ones in the order of delivery. */
export function readQueue({ entries }: QueueHistory, now: StoreMoment): QueueEntry[] {
  const rank = (entry: QueueEntry) => queueStates.indexOf(getQueueState(entry))
  return listExisting(entries, now).sort((a, b) => rank(a) - rank(b) || a.sequence - b.sequence)
}

/**
 * Returns the first time at which a queue was longest, or null if it stayed empty until `endUs`.
 */
export function findPeakUs({ entries }: QueueHistory, endUs: number): number | null {
  const changes = entries
    .flatMap(({ from, until }) => [
      { atUs: from.atUs, delta: 1 },
      { atUs: until?.atUs ?? Infinity, delta: -1 },
    ])
    .filter(({ atUs }) => atUs <= endUs)
    .sort((a, b) => a.atUs - b.atUs || a.delta - b.delta)
  let peakUs: number | null = null
  let maxLength = 0
  let length = 0
  for (const { atUs, delta } of changes) {
    length += delta
    if (length <= maxLength) continue
    maxLength = length
    peakUs = atUs
  }
  return peakUs
}

export interface PartitionContents {
  readonly records: PartitionHistory['records']
  /** The offset that the next record will get. */
  readonly endOffset: number
  readonly committedOffsets: ReadonlyMap<string, number>
}

export function readPartition(partition: PartitionHistory, now: StoreMoment): PartitionContents {
  const last = partition.records.findLast(({ from }) => hasOccurred(from, now))
  const commits = listExisting(partition.commits, now).filter(({ offset }) => offset >= 0)
  return {
    records: listExisting(partition.records, now),
    endOffset: (last?.offset ?? -1) + 1,
    committedOffsets: new Map(commits.map(({ group, offset }) => [group, offset])),
  }
}

export interface CachedKey {
  readonly version: CacheKeyVersion
  /** Infinity if the key does not expire. */
  readonly ttlMs: number
}

/** Lists the keys that have not expired, with the most recently changed one first. */
export function readCache({ keys, clocks }: CacheHistory, now: StoreMoment): CachedKey[] {
  const clock = clocks.findLast(({ sinceUs }) => sinceUs <= now.atUs)
  const { sinceUs = 0, readingUs = 0, driftPpm = 0 } = clock ?? {}
  const clockMs = Math.floor((readingUs + (now.atUs - sinceUs) * (1 + driftPpm / 1e6)) / 1000)
  return listExisting(keys, now)
    .map((version) => ({ version, ttlMs: (version.expiresAtMs ?? Infinity) - clockMs }))
    .filter(({ ttlMs }) => ttlMs >= 0)
    .reverse()
}
