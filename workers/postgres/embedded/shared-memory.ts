/** Implements System V shared memory in a range of addresses that all backends see. */
import { sharedMemoryRange } from './address-space.ts'
import { errorNumbers, type MemoryRange } from './pglite-internals.ts'

interface Segment extends MemoryRange {
  readonly key: number
}

const exclusiveFlag = 0o2000
const pageBytes = 4_096

/** PostgreSQL has its main segment and a few for statistics. It never removes one. */
export class SharedMemory {
  /** The ID of a segment is its position plus 1. */
  segments: readonly Segment[] = []

  get usedRange(): MemoryRange {
    const { from } = sharedMemoryRange
    return { from, to: this.segments.at(-1)?.to ?? from }
  }

  /** Finds or creates a segment, as `shmget` does. Returns its ID, or a negated error number. */
  open(key: number, bytes: number, flags: number): number {
    const index = this.segments.findIndex((segment) => segment.key === key)
    if (index >= 0) return flags & exclusiveFlag ? -errorNumbers.EEXIST : index + 1
    const from = Math.ceil(this.usedRange.to / pageBytes) * pageBytes
    if (from + bytes > sharedMemoryRange.to) return -errorNumbers.ENOMEM
    this.segments = [...this.segments, { key, from, to: from + bytes }]
    return this.segments.length
  }

  find(id: number): MemoryRange | undefined {
    return this.segments[id - 1]
  }
}
