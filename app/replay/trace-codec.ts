/**
 * A trace as bytes that deflate well: names and lanes, then each column by itself, its numbers as
 * differences from the row before, then the payloads. Read back with every byte distrusted.
 */
import {
  chunkBytes,
  chunkOf,
  chunkRows,
  kindNames,
  type Lane,
  payloadChunkBytes,
} from '../trace/format.ts'
import { PayloadWriter, payloadEnd, readPayload } from '../trace/payload.ts'
import type { TraceReader } from '../trace/reader.ts'
import { replayRows } from './replay.ts'
import { Input, Output } from './varint.ts'

/** The columns in the order they are packed: what a row's number is told as, and back. */
const columns = [
  { name: 'kind', from: () => 0 },
  { name: 'time', from: (before: number) => before },
  { name: 'instance', from: () => 0 },
  { name: 'peer', from: () => 0 },
  { name: 'name', from: () => 0 },
  { name: 'line', from: () => 0 },
  // What woke a row mostly lies right before it.
  { name: 'parent', from: (_before: number, row: number) => row },
  { name: 'request', from: (before: number) => before },
  { name: 'value', from: (before: number) => before },
] as const

/** Packs all rows of a trace. */
export function packTrace(trace: TraceReader): Uint8Array {
  const output = new Output()
  output.number(trace.count)
  const tables = new PayloadWriter(new Uint8Array(8 * payloadChunkBytes))
  const lanes = trace.lanes.map(({ name, service, kind }) => [name, service, kind])
  const end = tables.put([trace.names, lanes], 0)
  if (end < 0) throw new Error('replay: names and lanes take more than 8 MB')
  output.bytes(tables.bytes, 0, end)
  for (const { name, from } of columns) {
    let before = 0
    for (let row = 1; row <= trace.count; row++) {
      const value = cellOf(trace, name, row)
      output.difference(value, from(before, row))
      before = value
    }
  }
  for (let row = 1; row <= trace.count; row++) {
    const place = trace.payloadPlace(row)
    if (place === 0) {
      output.number(0)
      continue
    }
    const bytes = trace.arena[Math.floor((place - 1) / payloadChunkBytes)]!
    const start = (place - 1) % payloadChunkBytes
    const stop = payloadEnd(bytes, start)
    output.number(stop - start)
    output.bytes(bytes, start, stop)
  }
  return output.taken()
}

type Column = (typeof columns)[number]['name']

function cellOf(trace: TraceReader, column: Column, row: number): number {
  return trace.chunks[Math.floor((row - 1) / chunkRows)]![column][(row - 1) % chunkRows]!
}

/** Fills an empty reader, or throws on bytes that no trace was packed into. */
export function unpackTrace(bytes: Uint8Array, into: TraceReader): TraceReader {
  const input = new Input(bytes)
  const count = input.number()
  must(Number.isInteger(count) && count >= 0 && count <= replayRows)
  const start = input.at
  const end = payloadEnd(bytes, start)
  must(end <= bytes.length)
  readTables(readPayload(bytes, start), into)
  input.at = end
  for (let rows = 0; rows < count; rows += chunkRows) {
    into.chunks.push(chunkOf(new ArrayBuffer(chunkBytes)))
  }
  for (const { name, from } of columns) {
    let before = 0
    for (let row = 1; row <= count; row++) {
      const value = input.difference(from(before, row))
      must(isSound(name, value, before, row, into))
      into.chunks[Math.floor((row - 1) / chunkRows)]![name][(row - 1) % chunkRows] = value
      before = value
    }
  }
  readPayloads(input, count, into)
  must(input.at === bytes.length)
  into.count = count
  return into
}

function isSound(
  column: Column,
  value: number,
  before: number,
  row: number,
  { names, lanes }: TraceReader,
): boolean {
  if (column === 'value') return true
  if (!Number.isSafeInteger(value) || value < 0) return false
  switch (column) {
    case 'kind':
      return kindNames[value] !== undefined
    case 'time':
      return value >= before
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
  must(Array.isArray(tables) && tables.length === 2 && tables.every(Array.isArray))
  const [names, lanes] = tables as [unknown[], unknown[]]
  for (const name of names) {
    must(typeof name === 'string')
    into.names.push(name as string)
  }
  for (const lane of lanes) {
    must(Array.isArray(lane) && lane.length === 3)
    const [name, service, kind] = lane as [unknown, unknown, unknown]
    must(typeof name === 'string' && typeof service === 'string')
    must(['service', 'load', 'broker', 'database'].includes(kind as string))
    into.lanes.push({ name, service, kind } as Lane)
  }
}

function readPayloads(input: Input, count: number, into: TraceReader): void {
  let chunk = -1
  let at = payloadChunkBytes
  for (let row = 1; row <= count; row++) {
    const size = input.number()
    if (size === 0) continue
    const start = input.at
    must(Number.isInteger(size) && size > 0 && size <= payloadChunkBytes)
    must(start + size <= input.data.length && payloadEnd(input.data, start) === start + size)
    // Reading it here is the proof that a pane can.
    readPayload(input.data, start)
    if (at + size > payloadChunkBytes) {
      into.arena.push(new Uint8Array(payloadChunkBytes))
      chunk++
      at = 0
    }
    into.arena[chunk]!.set(input.data.subarray(start, start + size), at)
    const place = chunk * payloadChunkBytes + at + 1
    into.chunks[Math.floor((row - 1) / chunkRows)]!.payload[(row - 1) % chunkRows] = place
    at += size
    input.at = start + size
  }
}

function must(holds: boolean): void {
  if (!holds) throw new Error('replay: the packed rows are damaged')
}
