/**
 * Saves and restores the memory of an embedded PostgreSQL in chunks. There is no write barrier, so
 * every restore compares all memory that could have been written.
 */
import { wasmConstantsEndAddress, wasmStackFloorAddress } from './memory-layout.ts'
import type { PostgresModule } from './pglite-types.ts'

/** Memory is compared, saved, and restored in 64 KB chunks. */
export const memoryChunkBytes = 1 << 16
/** A shared chunk of zeros, which stays in the CPU cache. */
export const zeroMemoryChunk = Buffer.alloc(memoryChunkBytes)
/**
 * The stack has never grown past this many consecutive empty chunks. The largest stack frame takes
 * one chunk.
 */
const stackMargin = 8

export interface WasmMemorySnapshot {
  readonly chunks: readonly Buffer[]
  readonly stack: number
  /** The number of bytes that are not shared with an earlier snapshot. */
  readonly ownBytes: number
}

/** Takes and restores snapshots of one instance's memory, between statements. */
export class WasmMemorySnapshotter {
  readonly #module: PostgresModule
  readonly #breakAt: number
  /** The chunks of the snapshot that was last taken or restored. */
  #chunks: readonly Buffer[]
  /** The lowest stack chunk that has ever been written. */
  #deepest: number

  /**
   * `breakAt` is the address of the program break pointer, and `chunks` is the current content of
   * memory.
   */
  constructor(module: PostgresModule, breakAt: number, chunks: readonly Buffer[]) {
    this.#module = module
    this.#breakAt = breakAt
    this.#chunks = chunks
    this.#deepest = chunks.findIndex(
      (chunk, i) => i * memoryChunkBytes >= wasmStackFloorAddress && !isZeroMemoryChunk(chunk),
    )
  }

  /** Returns the last snapshot. It is valid only if nothing has run since. */
  last(): WasmMemorySnapshot {
    return { chunks: this.#chunks, stack: this.#module.stackSave(), ownBytes: 0 }
  }

  take(): WasmMemorySnapshot {
    const memory = this.#view(this.#usedBytes())
    const chunks = this.#chunks.slice(0, Math.ceil(memory.length / memoryChunkBytes))
    let ownBytes = 0
    this.#forEachWritableChunk(memory.length, (i, at) => {
      const chunk = memory.subarray(at, at + memoryChunkBytes)
      if (chunks[i]?.equals(chunk)) return
      chunks[i] = zeroMemoryChunk.subarray(0, chunk.length)
      if (chunk.equals(chunks[i])) return
      chunks[i] = Buffer.from(chunk)
      ownBytes += chunk.length
    })
    this.#chunks = chunks
    return { chunks, stack: this.#module.stackSave(), ownBytes }
  }

  restore({ chunks, stack }: WasmMemorySnapshot): void {
    // Read the program break before the restore overwrites it.
    const used = this.#usedBytes()
    const bytes = (chunks.length - 1) * memoryChunkBytes + chunks.at(-1)!.length
    const memory = this.#view(bytes)
    this.#forEachWritableChunk(bytes, (i, at) => {
      if (!memoryMatchesChunk(memory, at, chunks[i]!)) memory.set(chunks[i]!, at)
    })
    this.#module.HEAPU8.fill(0, bytes, Math.max(bytes, used))
    this.#module.stackRestore(stack)
    this.#chunks = chunks
  }

  /** Visits every chunk except the constants and the unused stack, which make up 10 of 24 MB. */
  #forEachWritableChunk(bytes: number, visit: (chunk: number, at: number) => void): void {
    const memory = this.#view(bytes)
    const floor = wasmStackFloorAddress / memoryChunkBytes
    for (let i = this.#deepest - 1; i >= Math.max(floor, this.#deepest - stackMargin); i--) {
      if (!memoryMatchesChunk(memory, i * memoryChunkBytes, zeroMemoryChunk)) this.#deepest = i
    }
    // A stack overflow may have written anywhere.
    const first =
      this.#deepest < floor + stackMargin ? 0 : wasmConstantsEndAddress / memoryChunkBytes
    // Address 0 is writable in WebAssembly.
    if (first > 0) visit(0, 0)
    for (let i = first; i < floor; i++) visit(i, i * memoryChunkBytes)
    for (let i = this.#deepest; i * memoryChunkBytes < bytes; i++) visit(i, i * memoryChunkBytes)
  }

  #usedBytes(): number {
    return new DataView(this.#module.HEAPU8.buffer).getUint32(this.#breakAt, true)
  }

  #view(bytes: number): Buffer {
    return Buffer.from(this.#module.HEAPU8.buffer, 0, bytes)
  }
}

/** Whether a chunk of a snapshot contains only zeros. */
export const isZeroMemoryChunk = (chunk: Buffer): boolean => chunk.buffer === zeroMemoryChunk.buffer

/** Whether memory equals this chunk at an address. */
export const memoryMatchesChunk = (memory: Buffer, at: number, chunk: Buffer): boolean =>
  memory.compare(chunk, 0, chunk.length, at, at + chunk.length) === 0
