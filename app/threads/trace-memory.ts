/**
 * A trace that several threads write at once. A row's number is drawn from one counter, so that the
 * order of the rows is one for all threads, and whoever was woken comes after what woke it. It lies
 * in the same columns as any other trace.
 */
import { headerFields } from '../engine/simulation-config.ts'
import {
  type Chunk,
  chunkBytes,
  chunkOf,
  chunkRows,
  Kind,
  payloadChunkBytes,
} from '../trace/format.ts'

// The services' realm takes these from its globals; what is written here runs in it too.
const { add, compareExchange, load, notify, store, wait } = Atomics

/** Threads of one run at most: instances in all their lives at one time, databases, the hub. */
export const maxThreads = 160
const maxNames = 60_000
/** How far back the rows a thread has reserved are looked for. */
const reservedAtMost = 100_000
const nameLetters = 4 << 20
/** Numbers of one thread's header: see `headerFields`; the last is the line of its last await. */
export const headerNumbers = 8
/** Where a thread's last await is told, among the numbers of its header. */
export const awaitLine = 7

const at = { rows: 0, payloadChunks: 1, nameLock: 2, names: 3, cut: 4 } as const
const openAt = 8
const turnAt = openAt + maxThreads
const payloadEndsAt = turnAt + maxThreads

/** The memory itself, as it is handed from thread to thread. */
export interface TraceMemory {
  readonly rows: readonly SharedArrayBuffer[]
  readonly payloads: readonly SharedArrayBuffer[]
  /** Counters; then each thread's open row, each thread's turns, each payload chunk's end. */
  readonly counters: SharedArrayBuffer
  /** Where each name ends, then the letters. */
  readonly names: SharedArrayBuffer
  readonly headers: SharedArrayBuffer
}

/** Memory for a trace of so many rows and bytes of payloads; pages cost nothing until written. */
export function allocateTrace(rows: number, payloadBytes: number): TraceMemory {
  const list = (count: number, bytes: number) =>
    Array.from({ length: Math.max(1, count) }, () => new SharedArrayBuffer(bytes))
  const payloads = list(Math.floor(payloadBytes / payloadChunkBytes), payloadChunkBytes)
  return {
    rows: list(Math.ceil(rows / chunkRows), chunkBytes),
    payloads,
    counters: new SharedArrayBuffer(4 * (payloadEndsAt + payloads.length)),
    names: new SharedArrayBuffer(4 * maxNames + 2 * nameLetters),
    headers: new SharedArrayBuffer(8 * headerNumbers * maxThreads),
  }
}

/** The memory as one thread sees it. */
export class SharedTrace {
  readonly chunks: Chunk[]
  readonly payloads: Uint8Array[]
  readonly headers: Float64Array
  readonly #counters: Int32Array
  readonly #nameEnds: Int32Array
  readonly #letters: Uint16Array
  readonly #numbers = new Map<string, number>()
  /** Names this thread has seen, by their numbers. */
  readonly names: string[] = []

  readonly #holder: number

  /** `thread` is whose view it is. */
  constructor(memory: TraceMemory, thread: number) {
    this.#holder = thread + 1
    this.chunks = memory.rows.map(chunkOf)
    this.payloads = memory.payloads.map((bytes) => new Uint8Array(bytes))
    this.headers = new Float64Array(memory.headers)
    this.#counters = new Int32Array(memory.counters)
    this.#nameEnds = new Int32Array(memory.names, 0, maxNames)
    this.#letters = new Uint16Array(memory.names, 4 * maxNames)
  }

  /** Rows that can be kept. */
  get capacity(): number {
    return this.chunks.length * chunkRows
  }
  /** Rows numbered so far, by all threads. */
  get count(): number {
    return load(this.#counters, at.rows)
  }
  /** Rows or payloads were more than can be kept. */
  get isCut(): boolean {
    return this.count > this.capacity || load(this.#counters, at.cut) !== 0
  }

  /** The numbers in which a thread tells where it is. */
  header(thread: number): Float64Array {
    return this.headers.subarray(headerNumbers * thread, headerNumbers * (thread + 1))
  }

  /** The next row's number, which is then the thread's open one: its payload may still come. */
  nextRow(thread: number): number {
    const row = add(this.#counters, at.rows, 1) + 1
    store(this.#counters, openAt + thread, row)
    return row
  }
  /** The row a thread writes next is this one, which another has reserved. */
  open(thread: number, row: number): void {
    store(this.#counters, openAt + thread, row)
  }
  /** Says that the thread's last row has all that belongs to it. */
  closeRow(thread: number): void {
    store(this.#counters, openAt + thread, 0)
  }
  /** The row whose payload may still come; 0 for none. */
  openRow(thread: number): number {
    return load(this.#counters, openAt + thread)
  }

  /** Begins or ends a turn of a thread's code; odd while it runs. */
  turn(thread: number): void {
    add(this.#counters, turnAt + thread, 1)
  }
  /** Turns begun and ended. */
  turnsOf(thread: number): number {
    return load(this.#counters, turnAt + thread)
  }

  /** Changes with every turn, and within a long one whose loops are counted. */
  stepsOf(thread: number): number {
    return this.turnsOf(thread) + this.header(thread)[headerFields.events]!
  }

  /** A chunk for payloads of one thread alone; −1 when there is none left. */
  claimPayloads(): number {
    const index = add(this.#counters, at.payloadChunks, 1)
    if (index < this.payloads.length) return index
    store(this.#counters, at.cut, 1)
    return -1
  }
  /** Says up to where a chunk is written. */
  setPayloadEnd(index: number, end: number): void {
    store(this.#counters, payloadEndsAt + index, end)
  }
  payloadEnd(index: number): number {
    return load(this.#counters, payloadEndsAt + index)
  }

  /** Number of a name, the same for all threads. Past the limit further names share one. */
  nameOf(name: string): number {
    const known = this.#numbers.get(name)
    if (known !== undefined) return known
    const counters = this.#counters
    for (;;) {
      const holder = compareExchange(counters, at.nameLock, 0, this.#holder)
      if (holder === 0) break
      wait(counters, at.nameLock, holder, 5)
    }
    const number = this.#named(name)
    store(counters, at.nameLock, 0)
    notify(counters, at.nameLock, 1)
    return number
  }

  #named(name: string): number {
    this.readNames()
    const known = this.#numbers.get(name)
    if (known !== undefined) return known
    const number = this.names.length
    const start = number === 0 ? 0 : this.#nameEnds[number - 1]!
    if (number >= maxNames - 1 || start + name.length > nameLetters - 1)
      return name === '…' ? 0 : this.#overflow()
    for (let i = 0; i < name.length; i++) this.#letters[start + i] = name.charCodeAt(i)
    this.#nameEnds[number] = start + name.length
    this.names.push(name)
    this.#numbers.set(name, number)
    store(this.#counters, at.names, number + 1)
    return number
  }

  #overflow(): number {
    return this.#numbers.get('…') ?? this.#named('…')
  }

  /** Learns the names other threads have given numbers. */
  readNames(): void {
    const count = load(this.#counters, at.names)
    while (this.names.length < count) {
      const number = this.names.length
      const start = number === 0 ? 0 : this.#nameEnds[number - 1]!
      let name = ''
      for (let i = start; i < this.#nameEnds[number]!; i++)
        name += String.fromCharCode(this.#letters[i]!)
      this.#numbers.set(name, number)
      this.names.push(name)
    }
  }

  /**
   * Rows that are there from `from` (counted from 0) on, up to the first that is not or, while a
   * thread may still add to its last row, up to that. Clocks read by two threads may be a few µs
   * apart in the other order than their rows: times are made to never go back.
   */
  readyRows(from: number, isOver: (thread: number, row: number) => boolean): number {
    const most = Math.min(this.count, this.capacity)
    let ready = from
    let last = from === 0 ? 0 : this.#timeOf(from - 1)
    for (; ready < most; ready++) {
      const chunk = this.chunks[Math.floor(ready / chunkRows)]!
      const index = ready % chunkRows
      if (chunk.kind[index] === 0) break
      last = Math.max(last, chunk.time[index]!)
      chunk.time[index] = last
    }
    for (let thread = 0; thread < maxThreads; thread++) {
      const open = this.openRow(thread)
      if (open > 0 && open <= ready && !isOver(thread, open)) ready = Math.max(from, open - 1)
    }
    return ready
  }

  #timeOf(index: number): number {
    return this.chunks[Math.floor(index / chunkRows)]!.time[index % chunkRows]!
  }

  /** All threads have ended: a row that one of them left unwritten is called a line of the log. */
  settle(): void {
    const most = Math.min(this.count, this.capacity)
    for (let ready = 0; ready < most; ready++) {
      ready = this.readyRows(ready, () => true)
      if (ready < most)
        this.chunks[Math.floor(ready / chunkRows)]!.kind[ready % chunkRows] = Kind.log
    }
  }

  /** Frees what a thread held when it was ended. */
  forget(thread: number): void {
    this.closeRow(thread)
    const most = Math.min(this.count, this.capacity)
    // Rows it had reserved for messages that died with it.
    for (let index = Math.max(0, most - reservedAtMost); index < most; index++) {
      const chunk = this.chunks[Math.floor(index / chunkRows)]!
      const place = index % chunkRows
      if (chunk.kind[place] === 0 && chunk.instance[place] === thread) chunk.kind[place] = Kind.log
    }
    if (load(this.#counters, turnAt + thread) % 2 === 1) this.turn(thread)
    compareExchange(this.#counters, at.nameLock, thread + 1, 0)
  }
}
