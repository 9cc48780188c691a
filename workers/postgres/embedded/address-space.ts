/** Divides the memory above the stack among the backends, their libraries, and shared memory. */
import { type MemoryRange, stackRange } from './pglite-internals.ts'
import { alignToChunk } from './tracked-memory.ts'

const megabyte = 1 << 20

/** The heap before the first fork. Each backend has its own version at these addresses. */
export const inheritedHeapRange: MemoryRange = {
  from: stackRange.to,
  to: alignToChunk(stackRange.to) + 4 * megabyte,
}
/** The variables of loaded libraries. Each backend has its own version at these addresses. */
export const librariesRange: MemoryRange = {
  from: inheritedHeapRange.to,
  to: inheritedHeapRange.to + 16 * megabyte,
}
export const sharedMemoryRange: MemoryRange = {
  from: librariesRange.to,
  to: librariesRange.to + 48 * megabyte,
}

/** Addresses that belong to one backend. Only the part before `to` is in use. */
export interface Extent extends MemoryRange {
  readonly limit: number
}

export interface ExtentAllocatorState {
  /** No address from this one on has been allocated. */
  readonly end: number
  readonly free: readonly Extent[]
}

/** Sizes are powers of two, so that one backend can reuse the extents of another. */
export class ExtentAllocator {
  state: ExtentAllocatorState = { end: sharedMemoryRange.to, free: [] }
  readonly #growMemory: (bytes: number) => boolean

  /** `growMemory` makes the memory at least this large, or returns false. */
  constructor(growMemory: (bytes: number) => boolean) {
    this.#growMemory = growMemory
  }

  /** Returns an unused extent of at least this size, or null if the memory is exhausted. */
  allocate(minBytes: number): Extent | null {
    const bytes = 2 ** Math.ceil(Math.log2(alignToChunk(minBytes)))
    const { end, free } = this.state
    const reused = free.find(({ from, limit }) => limit - from === bytes)
    if (reused !== undefined) {
      this.state = { end, free: free.filter((extent) => extent !== reused) }
      return reused
    }
    if (!this.#growMemory(end + bytes)) return null
    this.state = { end: end + bytes, free }
    return { from: end, to: end, limit: end + bytes }
  }

  /** The caller must have cleared the extents. */
  release(extents: readonly Extent[]): void {
    const emptied = extents.map((extent) => ({ ...extent, to: extent.from }))
    this.state = { end: this.state.end, free: [...emptied, ...this.state.free] }
  }
}
