/** The parts of the bundled `stream` and `buffer` packages that `node:http` uses. */

export type Listener = (...args: unknown[]) => unknown

export interface Emitter {
  on(event: string, listener: Listener): this
  once(event: string, listener: Listener): this
  emit(event: string, ...args: unknown[]): boolean
  listenerCount(event: string): number
}

export interface Readable extends Emitter {
  readonly readableFlowing: boolean | null
  readonly readableEnded: boolean
  push(chunk: string | Uint8Array | null): boolean
  resume(): this
  destroy(error?: Error): this
}

export interface BufferClass {
  from(text: string, encoding?: string): Uint8Array
  concat(parts: Uint8Array[]): Uint8Array
}
