/** Copies a trace with other names and payloads. */
import {
  createTraceChunkViews,
  payloadChunkBytes,
  traceChunkBytes,
  traceChunkRows,
  traceColumns,
} from '../../../app/model/trace/format.ts'
import { TracePayloadWriter } from '../../../app/model/trace/payload-codec.ts'
import { TraceReader } from '../../../app/model/trace/reader.ts'

export interface TraceMapping {
  mapName(name: string): string
  mapPayload(payload: unknown): unknown
}

export class TraceCopy {
  readonly trace = new TraceReader()
  readonly #mapping: TraceMapping
  #writer = new TracePayloadWriter(new Uint8Array(0))
  #writtenBytes = 0

  constructor(mapping: TraceMapping) {
    this.#mapping = mapping
  }

  /** Appends the rows that the source has gained since the previous call. */
  update(source: TraceReader): TraceReader {
    const { trace } = this
    const { names, lanes, chunks } = trace
    for (const name of source.names.slice(names.length)) names.push(this.#mapping.mapName(name))
    lanes.push(...source.lanes.slice(lanes.length))
    for (; trace.count < source.count; trace.count++) {
      const index = Math.floor(trace.count / traceChunkRows)
      const at = trace.count % traceChunkRows
      chunks[index] ??= createTraceChunkViews(new ArrayBuffer(traceChunkBytes))
      const chunk = chunks[index]
      for (const { name } of traceColumns) chunk[name][at] = source.chunks[index]![name][at]!
      const row = trace.count + 1
      chunk.payload[at] = source.hasPayload(row)
        ? this.#write(this.#mapping.mapPayload(source.payload(row)))
        : 0
    }
    return trace
  }

  /** Returns the position of the payload, or 0 if it no longer fits in a chunk. */
  #write(payload: unknown): number {
    const { arena } = this.trace
    let end = this.#writer.put(payload, this.#writtenBytes)
    if (end < 0) {
      this.#writer = new TracePayloadWriter(new Uint8Array(payloadChunkBytes))
      this.#writtenBytes = 0
      arena.push(this.#writer.bytes)
      end = this.#writer.put(payload, 0)
      if (end < 0) return 0
    }
    const position = (arena.length - 1) * payloadChunkBytes + this.#writtenBytes + 1
    this.#writtenBytes = end
    return position
  }
}
