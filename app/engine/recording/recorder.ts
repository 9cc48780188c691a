/** Writes the trace: rows into columns, payloads into an arena, both into the fingerprint. */
import { type Chunk, chunkBytes, chunkOf, chunkRows, type Lane } from '../../trace/format.ts'
import { PayloadWriter } from '../../trace/payload.ts'
import { hashRows } from './fingerprint.ts'
import { Payloads } from './payload-store.ts'
import type { RecorderOptions, RecorderPorts } from './recorder-types.ts'

/** Rows hashed together; divides {@link chunkRows}. */
const batchRows = 1024
const batchMask = batchRows - 1
const rowMask = chunkRows - 1
const maxNames = 60_000

/** One run's trace as it grows. */
export class Recorder {
  readonly chunks: Chunk[] = []
  readonly payloads: Payloads
  readonly names: string[] = []
  readonly lanes: Lane[] = []
  /** Rows written; the last row's number. */
  count = 0
  /** Rows kept from the start; fewer than {@link count} when a limit cut the trace. */
  kept = 0
  /** Those of them that whoever watches has too. */
  shown = 0
  /**
   * The fingerprint so far after each full batch of rows, 16 digits: two runs' first difference
   * lies in the first batch that differs. Over the names that came with the batch too.
   */
  readonly batches: string[] = []
  readonly #options: RecorderOptions
  readonly #ports: RecorderPorts
  readonly #numbers = new Map<string, number>()
  #chunk: Chunk
  #keeping: boolean
  #showing = false
  #rowsTruncated = false
  #namesInBatches = 0

  constructor(options: RecorderOptions, ports: RecorderPorts) {
    this.#options = options
    this.#ports = ports
    this.#keeping = options.rows > 0
    this.#chunk = this.#newChunk()
    const { hash, payloadBytes: limitBytes, shown } = options
    const shownBytes = shown?.payloadBytes ?? limitBytes
    this.payloads = new Payloads({ keep: this.#keeping, limitBytes, shownBytes, hash }, (bytes) =>
      ports.allocate('payloads', bytes),
    )
    this.nameOf('')
    this.lane({ name: '', service: '', kind: 'service' })
  }

  #newChunk(): Chunk {
    const { rows, shown } = this.#options
    const isShown = this.count === 0 || this.count < (shown?.rows ?? rows)
    const chunk = chunkOf(
      isShown ? this.#ports.allocate('rows', chunkBytes) : new ArrayBuffer(chunkBytes),
    )
    this.#showing = isShown && this.#keeping
    if (this.#keeping) this.chunks.push(chunk)
    return chunk
  }

  /** A limit cut rows or payloads, also for the checks. */
  get truncated(): boolean {
    return this.#rowsTruncated || this.payloads.truncated
  }

  /** Whoever watches the run has all of its trace. */
  get isShownWhole(): boolean {
    return this.shown === this.count && this.payloads.isShownWhole && !this.truncated
  }

  /** Number of a name, given at first use. Past the limit all further names share one number. */
  nameOf(name: string): number {
    const known = this.#numbers.get(name)
    if (known !== undefined) return known
    if (this.names.length >= maxNames && name !== '…') return this.nameOf('…')
    const number = this.names.length
    this.#numbers.set(name, number)
    this.names.push(name)
    this.#ports.named(name)
    return number
  }

  /** Number of a new lane. */
  lane(lane: Lane): number {
    this.lanes.push(lane)
    this.#ports.joined(lane)
    return this.lanes.length - 1
  }

  /** Appends a row and returns its number (from 1). */
  row(
    time: number,
    kind: number,
    instance: number,
    peer: number,
    name: number,
    line: number,
    parent: number,
    request: number,
    value: number,
  ): number {
    const index = this.count & rowMask
    if (index === 0 && this.count !== 0) this.#turnPage()
    const chunk = this.#chunk
    chunk.time[index] = time
    chunk.value[index] = value
    chunk.parent[index] = parent
    chunk.request[index] = request
    chunk.payload[index] = 0
    chunk.name[index] = name
    chunk.instance[index] = instance
    chunk.peer[index] = peer
    chunk.line[index] = line
    chunk.kind[index] = kind
    const row = ++this.count
    if ((row & batchMask) === 0 && this.#options.hash !== null) this.#endBatch(row - batchRows)
    if (this.#keeping) this.kept = row
    if (this.#showing) this.shown = row
    return row
  }

  #turnPage(): void {
    if (this.#keeping && this.count >= this.#options.rows) {
      this.#keeping = false
      this.#showing = false
      this.#rowsTruncated = true
      this.payloads.keepNoMore()
      this.#chunk = chunkOf(new ArrayBuffer(chunkBytes))
    }
    if (this.#keeping) this.#chunk = this.#newChunk()
  }

  /** Gives the row just written a payload; returns its size in bytes. */
  payload(value: unknown): number {
    const { payloads } = this
    const bytes = payloads.put(value)
    if (payloads.keeping && this.#keeping) {
      this.#chunk.payload[(this.count - 1) & rowMask] = payloads.end - bytes + 1
    }
    return bytes
  }

  /** Hashes the rows after `from` up to the present one; they lie in the present chunk. */
  #hashRows(from: number): void {
    hashRows(this.#options.hash!, this.#chunk, from & rowMask, this.count - from)
    this.payloads.hashNew()
  }

  #endBatch(from: number): void {
    this.#hashRows(from)
    const fresh = this.names.slice(this.#namesInBatches).join('\0')
    this.#namesInBatches = this.names.length
    const tables = new PayloadWriter(new Uint8Array(5 + 2 * fresh.length))
    tables.put(fresh, 0)
    this.batches.push(this.#options.hash!.sofar(tables.bytes).slice(0, 16))
  }

  /** SHA-256 over all rows, payloads, names and lanes, in hexadecimal; '' when not hashing. */
  fingerprint(): string {
    const { hash } = this.#options
    if (hash === null) return ''
    if ((this.count & batchMask) !== 0) this.#hashRows(this.count - (this.count & batchMask))
    const lists = [this.names, this.lanes.map(({ name }) => name)]
    const texts = lists.flat()
    const mostBytes = 5 * (texts.length + 3) + 2 * texts.join('').length
    const tables = new PayloadWriter(new Uint8Array(mostBytes))
    hash.update(tables.bytes.subarray(0, tables.put(lists, 0)))
    return hash.digest()
  }
}

/** What a run needs of its recorder. */
export type RunRecorder = Pick<
  Recorder,
  | 'lanes'
  | 'names'
  | 'count'
  | 'kept'
  | 'shown'
  | 'isShownWhole'
  | 'chunks'
  | 'truncated'
  | 'nameOf'
  | 'lane'
  | 'row'
> &
  Pick<Recorder, 'payload' | 'fingerprint' | 'batches'> & {
    readonly payloads: Pick<Payloads, 'chunks' | 'end'>
  }
