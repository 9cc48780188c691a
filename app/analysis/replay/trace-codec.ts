/**
 * Serializes a trace to bytes that compress well: first the names and lanes, then each
 * delta-encoded column, and then the payloads. Decoding treats every byte as untrusted.
 */

import {
  createTraceChunkViews,
  eventKindNames,
  payloadChunkBytes,
  type TraceLane,
  traceChunkBytes,
  traceChunkRows,
} from '../../model/trace/format.ts'
import { findPayloadEnd, readPayload, TracePayloadWriter } from '../../model/trace/payload-codec.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { createEmptyLane, type ModuleLineRange } from '../../model/trace/source-lines.ts'
import { VarintReader, VarintWriter } from './varint.ts'

/** More rows than this would rarely fit in a replay file. */
export const maxReplayRows = 250_000

/**
 * The columns in storage order. `from` returns the base value that each cell is encoded relative
 * to.
 */
const columns = [
  { name: 'kind', from: () => 0 },
  { name: 'time', from: (previous: number) => previous },
  { name: 'instance', from: () => 0 },
  { name: 'peer', from: () => 0 },
  { name: 'name', from: () => 0 },
  { name: 'line', from: () => 0 },
  // A row's parent usually comes just before it.
  { name: 'parent', from: (_before: number, row: number) => row },
  { name: 'request', from: (previous: number) => previous },
  { name: 'value', from: (previous: number) => previous },
] as const

/** Returns null if the names and lanes are too large. */
export function packTrace(trace: TraceReader): Uint8Array | null {
  const output = new VarintWriter()
  output.number(trace.count)
  const tables = new TracePayloadWriter(new Uint8Array(8 * payloadChunkBytes))
  const lanes = trace.lanes.map(({ name, service, kind }) => [name, service, kind])
  const modules = trace
    .lane(0)
    .modules?.map(({ file, offset, lineCount }) => [file, offset, lineCount])
  const end = tables.put(modules ? [trace.names, lanes, modules] : [trace.names, lanes], 0)
  if (end < 0) return null
  output.bytes(tables.bytes, 0, end)
  for (const column of columns) writeColumn(output, column, trace)
  for (let row = 1; row <= trace.count; row++) {
    const offset = trace.payloadPosition(row)
    if (offset === 0) {
      output.number(0)
      continue
    }
    const bytes = trace.arena[Math.floor((offset - 1) / payloadChunkBytes)]!
    const start = (offset - 1) % payloadChunkBytes
    const stop = findPayloadEnd(bytes, start)
    output.number(stop - start)
    output.bytes(bytes, start, stop)
  }
  return output.toBytes()
}

type Column = (typeof columns)[number]

/** Returns the cells of a column in each chunk, up to the last row. */
const listCells = ({ chunks, count }: TraceReader, { name }: Column) =>
  chunks.map((chunk, index) => chunk[name].subarray(0, Math.max(0, count - index * traceChunkRows)))

function writeColumn(output: VarintWriter, column: Column, trace: TraceReader): void {
  let previous = 0
  let row = 1
  for (const cells of listCells(trace, column)) {
    for (let index = 0; index < cells.length; index++, row++) {
      const value = cells[index]!
      output.difference(value, column.from(previous, row))
      previous = value
    }
  }
}

function readColumn(input: VarintReader, column: Column, into: TraceReader): void {
  let previous = 0
  let row = 1
  for (const cells of listCells(into, column)) {
    for (let index = 0; index < cells.length; index++, row++) {
      const value = input.difference(column.from(previous, row))
      assertValid(isValidCell(column.name, value, previous, row, into))
      cells[index] = value
      previous = value
    }
  }
}

/** Fills an empty reader. Throws if the bytes are not a valid packed trace. */
export function unpackTrace(bytes: Uint8Array, into: TraceReader): TraceReader {
  const input = new VarintReader(bytes)
  const count = input.number()
  assertValid(Number.isInteger(count) && count >= 0 && count <= maxReplayRows)
  const start = input.offset
  const end = findPayloadEnd(bytes, start)
  assertValid(end <= bytes.length)
  readTables(readPayload(bytes, start), into)
  input.offset = end
  for (let rows = 0; rows < count; rows += traceChunkRows) {
    into.chunks.push(createTraceChunkViews(new ArrayBuffer(traceChunkBytes)))
  }
  into.count = count
  for (const column of columns) readColumn(input, column, into)
  readPayloads(input, count, into)
  assertValid(input.offset === bytes.length)
  return into
}

function isValidCell(
  column: Column['name'],
  value: number,
  previous: number,
  row: number,
  { names, lanes }: TraceReader,
): boolean {
  if (column === 'value') return true
  if (!Number.isSafeInteger(value) || value < 0) return false
  switch (column) {
    case 'kind':
      return eventKindNames[value] !== undefined
    case 'time':
      return value >= previous
    case 'instance':
    case 'peer':
      return value < lanes.length
    case 'name':
      return value < names.length
    case 'line':
      return value < 65_536
    case 'parent':
      return value < row
    case 'request':
      return value <= row
  }
}

function readTables(tables: unknown, into: TraceReader): void {
  assertValid(
    Array.isArray(tables) && [2, 3].includes(tables.length) && tables.every(Array.isArray),
  )
  const [names, lanes, modules] = tables as [unknown[], unknown[], unknown[]?]
  for (const name of names) {
    assertValid(typeof name === 'string')
    into.names.push(name as string)
  }
  for (const lane of lanes) {
    assertValid(Array.isArray(lane) && lane.length === 3)
    const [name, service, kind] = lane as [unknown, unknown, unknown]
    assertValid(typeof name === 'string' && typeof service === 'string')
    assertValid(['service', 'load', 'broker', 'database'].includes(kind as string))
    into.lanes.push({ name, service, kind } as TraceLane)
  }
  if (modules !== undefined) into.lanes[0] = createEmptyLane(modules.map(readModuleRange))
}

function readModuleRange(range: unknown): ModuleLineRange {
  assertValid(Array.isArray(range) && range.length === 3)
  const [file, offset, lineCount] = range as [string, number, number]
  assertValid(typeof file === 'string' && Number.isInteger(offset) && Number.isInteger(lineCount))
  return { file, offset, lineCount }
}

function readPayloads(input: VarintReader, count: number, into: TraceReader): void {
  let chunk = -1
  let at = payloadChunkBytes
  for (let row = 1; row <= count; row++) {
    const size = input.number()
    if (size === 0) continue
    const start = input.offset
    assertValid(Number.isInteger(size) && size > 0 && size <= payloadChunkBytes)
    assertValid(
      start + size <= input.data.length && findPayloadEnd(input.data, start) === start + size,
    )
    // Decoding the payload here guarantees that a pane can decode it later.
    readPayload(input.data, start)
    if (at + size > payloadChunkBytes) {
      into.arena.push(new Uint8Array(payloadChunkBytes))
      chunk++
      at = 0
    }
    into.arena[chunk]!.set(input.data.subarray(start, start + size), at)
    const offset = chunk * payloadChunkBytes + at + 1
    into.chunks[Math.floor((row - 1) / traceChunkRows)]!.payload[(row - 1) % traceChunkRows] =
      offset
    at += size
    input.offset = start + size
  }
}

function assertValid(condition: boolean): void {
  if (!condition) throw new Error('replay: the packed rows are damaged')
}
