/**
 * The memory of one Postgres, kept and put back in chunks. It has no write barrier, so all that can
 * have been written is compared on every restore.
 */
import { constantsEnd, stackFloor } from './memory-layout.ts'
import type { PostgresModule } from './pglite-types.ts'

/** Memory is compared, kept and put back in pieces of 64 KB. */
export const chunkBytes = 1 << 16
/** An empty one, which stays in the processor's cache. */
export const zeros = Buffer.alloc(chunkBytes)
/** Below so many empty chunks the stack has never been: the largest frame takes one. */
const stackMargin = 8

/** What the memory held. */
export interface MemoryState {
  readonly chunks: readonly Buffer[]
  readonly stack: number
  /** Bytes that no state before it holds. */
  readonly ownBytes: number
}

/** Takes and restores states of one instance's memory, between statements. */
export class Memory {
  readonly #module: PostgresModule
  readonly #breakAt: number
  /** The state it was last at. */
  #chunks: readonly Buffer[]
  /** The lowest chunk of the stack that has ever held anything. */
  #deepest: number

  /** `breakAt`: address of the word that says where used memory ends. `chunks`: what it holds. */
  constructor(module: PostgresModule, breakAt: number, chunks: readonly Buffer[]) {
    this.#module = module
    this.#breakAt = breakAt
    this.#chunks = chunks
    this.#deepest = chunks.findIndex((chunk, i) => i * chunkBytes >= stackFloor && !isEmpty(chunk))
  }

  /** The state it was last at, for whoever knows that nothing has run since. */
  last(): MemoryState {
    return { chunks: this.#chunks, stack: this.#module.stackSave(), ownBytes: 0 }
  }

  take(): MemoryState {
    const memory = this.#view(this.#usedBytes())
    const chunks = this.#chunks.slice(0, Math.ceil(memory.length / chunkBytes))
    let ownBytes = 0
    this.#eachWritable(memory.length, (i, at) => {
      const chunk = memory.subarray(at, at + chunkBytes)
      if (chunks[i]?.equals(chunk)) return
      chunks[i] = zeros.subarray(0, chunk.length)
      if (chunk.equals(chunks[i])) return
      chunks[i] = Buffer.from(chunk)
      ownBytes += chunk.length
    })
    this.#chunks = chunks
    return { chunks, stack: this.#module.stackSave(), ownBytes }
  }

  restore({ chunks, stack }: MemoryState): void {
    // Read before it is put back with the rest.
    const used = this.#usedBytes()
    const bytes = (chunks.length - 1) * chunkBytes + chunks.at(-1)!.length
    const memory = this.#view(bytes)
    this.#eachWritable(bytes, (i, at) => {
      if (!holds(memory, at, chunks[i]!)) memory.set(chunks[i]!, at)
    })
    this.#module.HEAPU8.fill(0, bytes, Math.max(bytes, used))
    this.#module.stackRestore(stack)
    this.#chunks = chunks
  }

  /** All chunks but those of constants, and of the stack where it has never been: 10 of 24 MB. */
  #eachWritable(bytes: number, visit: (chunk: number, at: number) => void): void {
    const memory = this.#view(bytes)
    const floor = stackFloor / chunkBytes
    for (let i = this.#deepest - 1; i >= Math.max(floor, this.#deepest - stackMargin); i--) {
      if (!holds(memory, i * chunkBytes, zeros)) this.#deepest = i
    }
    // A stack that ran over may have written anywhere.
    const first = this.#deepest < floor + stackMargin ? 0 : constantsEnd / chunkBytes
    // The null pointer is an address like others here.
    if (first > 0) visit(0, 0)
    for (let i = first; i < floor; i++) visit(i, i * chunkBytes)
    for (let i = this.#deepest; i * chunkBytes < bytes; i++) visit(i, i * chunkBytes)
  }

  #usedBytes(): number {
    return new DataView(this.#module.HEAPU8.buffer).getUint32(this.#breakAt, true)
  }

  #view(bytes: number): Buffer {
    return Buffer.from(this.#module.HEAPU8.buffer, 0, bytes)
  }
}

/** Whether a chunk of a state holds nothing. */
export const isEmpty = (chunk: Buffer): boolean => chunk.buffer === zeros.buffer

/** Whether memory holds this chunk at an address. */
export const holds = (memory: Buffer, at: number, chunk: Buffer): boolean =>
  memory.compare(chunk, 0, chunk.length, at, at + chunk.length) === 0
