/** One connection to a server, from the simulation's side. */
import type { LinePort } from '../../../app/postgres/server/port.ts'
import { Buffers } from '../embedded/buffers.ts'

const firstBytes = 1 << 14

/** A connection by its place among those of the server, and the number of the server's process. */
export interface Connected {
  readonly line: number
  readonly process: number
}

type Send = (bytes: Uint8Array, timeUs: number | null) => number

/** A connection; `send` takes what `exec` is given. */
export class LineBuffers extends Buffers implements LinePort {
  readonly waitedUs = 0
  connected: Connected
  /** How the server ended; null while it lives. */
  ended: string | null = null
  readonly #send: Send
  /** Told with the next message only. */
  #timeUs: number | null = null

  constructor(connected: Connected, send: Send) {
    super(firstBytes, 0)
    this.connected = connected
    this.#send = send
  }

  get process(): number {
    return this.connected.process
  }

  get answered(): number {
    return this.answer.length
  }

  /** What came back. */
  take(bytes: Uint8Array): void {
    this.answer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  }

  exec(length: number): number {
    const timeUs = this.#timeUs
    this.#timeUs = null
    try {
      return this.#send(this.out.slice(0, length), timeUs)
    } catch (error) {
      this.ended = (error as Error).message
      throw error
    }
  }

  clock(timeUs: number): void {
    this.#timeUs = timeUs
  }

  /** A server's disk is not taken back in the middle of a run. */
  rewind(): boolean {
    return false
  }
}
