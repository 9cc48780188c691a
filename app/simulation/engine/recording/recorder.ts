import {
  createTraceChunkViews,
  type TraceChunk,
  type TraceLane,
  traceChunkBytes,
  traceChunkRows,
} from '../../../model/trace/format.ts'
import { TracePayloadWriter } from '../../../model/trace/payload-codec.ts'
import { createEmptyLane } from '../../../model/trace/source-lines.ts'
import { hashTraceRows } from './fingerprint.ts'
import { TracePayloadStore } from './payload-store.ts'
import type { TraceRecorderCallbacks, TraceRecorderOptions } from './trace-recorder-types.ts'

/** The number of rows that are hashed together. It must divide {@link traceChunkRows}. */
const batchRows = 1024
const batchMask = batchRows - 1
const rowMask = traceChunkRows - 1
const maxNames = 60_000

/** Records a run's trace. Rows go into columns, payloads go into chunks, and both are hashed. */
export class TraceRecorder {
  readonly chunks: TraceChunk[] = []
  readonly payloads: TracePayloadStore
  readonly names: string[] = []
  readonly lanes: TraceLane[] = []
  /** The number of rows recorded, which is also the number of the last row. */
  count = 0
  /** The number of rows stored. It is less than {@link count} if a limit truncated the trace. */
  storedRows = 0
  /** The number of stored rows that are also visible to observers. */
  visibleRows = 0
  /**
   * The first 16 digits of the running hash after each full batch of rows, including the batch's
   * new names. Two runs diverge in the first batch whose digests differ.
   */
  readonly batches: string[] = []
  readonly #options: TraceRecorderOptions
  readonly #ports: TraceRecorderCallbacks
  readonly #nameIds = new Map<string, number>()
  #chunk: TraceChunk
  #isStoring: boolean
  #isVisible = false
  #rowsTruncated = false
  #namesInBatches = 0

  constructor(options: TraceRecorderOptions, ports: TraceRecorderCallbacks) {
    this.#options = options
    this.#ports = ports
    this.#isStoring = options.rows > 0
    this.#chunk = this.#newChunk()
    const { hash, payloadBytes: limitBytes, visibleLimits } = options
    const shownBytes = visibleLimits?.payloadBytes ?? limitBytes
    this.payloads = new TracePayloadStore(
      { keep: this.#isStoring, limitBytes, shownBytes, hash },
      (bytes) => ports.allocate('payloads', bytes),
    )
    this.nameOf('')
    this.lane(createEmptyLane(options.moduleLines))
  }

  #newChunk(): TraceChunk {
    const { rows, visibleLimits } = this.#options
    const isShown = this.count === 0 || this.count < (visibleLimits?.rows ?? rows)
    const chunk = createTraceChunkViews(
      isShown ? this.#ports.allocate('rows', traceChunkBytes) : new ArrayBuffer(traceChunkBytes),
    )
    this.#isVisible = isShown && this.#isStoring
    if (this.#isStoring) this.chunks.push(chunk)
    return chunk
  }

  /** Whether a limit truncated the rows or payloads that checks can read. */
  get truncated(): boolean {
    return this.#rowsTruncated || this.payloads.truncated
  }

  /** Whether observers have the complete trace. */
  get isFullyVisible(): boolean {
    return this.visibleRows === this.count && this.payloads.isFullyVisible && !this.truncated
  }

  /** Interns a name and returns its ID. After the limit is reached, all new names share one ID. */
  nameOf(name: string): number {
    const known = this.#nameIds.get(name)
    if (known !== undefined) return known
    if (this.names.length >= maxNames && name !== '…') return this.nameOf('…')
    const number = this.names.length
    this.#nameIds.set(name, number)
    this.names.push(name)
    this.#ports.onNameAdded(name)
    return number
  }

  /** Adds a lane and returns its index. */
  lane(lane: TraceLane): number {
    this.lanes.push(lane)
    this.#ports.onLaneAdded(lane)
    return this.lanes.length - 1
  }

  /** Appends a row and returns its number, starting at 1. */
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
    if (index === 0 && this.count !== 0) this.#startNextChunk()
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
    if (this.#isStoring) this.storedRows = row
    if (this.#isVisible) this.visibleRows = row
    return row
  }

  #startNextChunk(): void {
    if (this.#isStoring && this.count >= this.#options.rows) {
      this.#isStoring = false
      this.#isVisible = false
      this.#rowsTruncated = true
      this.payloads.stopAfterCurrentChunk()
      this.#chunk = createTraceChunkViews(new ArrayBuffer(traceChunkBytes))
    }
    if (this.#isStoring) this.#chunk = this.#newChunk()
  }

  /** Attaches a payload to the latest row and returns its size in bytes. */
  payload(value: unknown): number {
    const { payloads } = this
    const bytes = payloads.put(value)
    if (payloads.isStoring && this.#isStoring) {
      this.#chunk.payload[(this.count - 1) & rowMask] = payloads.end - bytes + 1
    }
    return bytes
  }

  /** Makes the fingerprint cover `summary` instead of the next payload. */
  hashNextPayloadAs(summary: string): void {
    this.payloads.hashNextAs(summary)
  }

  /** Hashes the rows after `from`, which must all be in the current chunk. */
  #hashRows(from: number): void {
    hashTraceRows(this.#options.hash!, this.#chunk, from & rowMask, this.count - from)
    this.payloads.hashNew()
  }

  #endBatch(from: number): void {
    this.#hashRows(from)
    const newNames = this.names.slice(this.#namesInBatches).join('\0')
    this.#namesInBatches = this.names.length
    const tables = new TracePayloadWriter(new Uint8Array(5 + 2 * newNames.length))
    tables.put(newNames, 0)
    this.batches.push(this.#options.hash!.peekDigest(tables.bytes).slice(0, 16))
  }

  /**
   * Returns the hexadecimal SHA-256 of all rows, payloads, names, and lanes, or '' if hashing is
   * off.
   */
  fingerprint(): string {
    const { hash } = this.#options
    if (hash === null) return ''
    if ((this.count & batchMask) !== 0) this.#hashRows(this.count - (this.count & batchMask))
    const lists = [this.names, this.lanes.map(({ name }) => name)]
    const texts = lists.flat()
    const maxBytes = 5 * (texts.length + 3) + 2 * texts.join('').length
    const tables = new TracePayloadWriter(new Uint8Array(maxBytes))
    hash.update(tables.bytes.subarray(0, tables.put(lists, 0)))
    return hash.digest()
  }
}

/** The part of the recorder that a simulation uses. */
export type RunRecorder = Pick<
  TraceRecorder,
  | 'lanes'
  | 'names'
  | 'count'
  | 'storedRows'
  | 'visibleRows'
  | 'isFullyVisible'
  | 'chunks'
  | 'truncated'
  | 'nameOf'
  | 'lane'
  | 'row'
> &
  Pick<TraceRecorder, 'payload' | 'fingerprint' | 'batches'> &
  Partial<Pick<TraceRecorder, 'hashNextPayloadAs'>> & {
    readonly payloads: Pick<TracePayloadStore, 'chunks' | 'end'>
  }
