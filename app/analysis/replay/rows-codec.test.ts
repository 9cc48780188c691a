import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { createOutboxRun } from '../../../tests/fixtures/outbox-run.ts'
import { parseTestTrace } from '../../../tests/fixtures/trace.ts'
import { TraceReader } from '../../model/trace/reader.ts'
import { formatTrace } from '../../model/trace/text/format-trace.ts'
import { findFirstDivergence } from '../compare/divergence.ts'
import { decodeReplayRows, encodeReplayRows } from './rows-codec.ts'
import { maxReplayRows, packTrace, unpackTrace } from './trace-codec.ts'
import { VarintReader, VarintWriter } from './varint.ts'

function makeTrace(orders: number): TraceReader {
  const trace = new TraceReader()
  for (const part of createOutboxRun({ orders, crashEvery: 5 }).parts) trace.append(part)
  return trace
}

test('preserves every row of a trace', async () => {
  const trace = makeTrace(40)
  const lines = await encodeReplayRows(trace)
  const decoded = (await decodeReplayRows(lines)) as TraceReader
  expect(findFirstDivergence(trace, decoded)).toBeNull()
  expect(formatTrace(decoded)).toBe(formatTrace(trace))
  expect(decoded.lanes).toEqual(trace.lanes)
  for (let row = 1; row <= trace.count; row++) expect(decoded.line(row)).toBe(trace.line(row))
  for (const line of lines) expect(line.length).toBeLessThanOrEqual(96)
})

test('encodes a trace of several chunks in a few bytes per row', async () => {
  const trace = makeTrace(3_200)
  expect(trace.count).toBeGreaterThan(2 * 16_384)
  const lines = await encodeReplayRows(trace)
  expect(lines.join('').length / trace.count).toBeLessThan(12)
  expect(findFirstDivergence(trace, (await decodeReplayRows(lines)) as TraceReader)).toBeNull()
})

test('encodes no rows for an empty or oversized trace', async () => {
  const trace = makeTrace(1)
  trace.count = maxReplayRows + 1
  expect(await encodeReplayRows(trace)).toEqual([])
  expect(await encodeReplayRows(new TraceReader())).toEqual([])
  expect(await decodeReplayRows([])).toBeNull()
})

test('preserves any number through delta encoding', async () => {
  const number = fc.oneof(fc.double(), fc.maxSafeInteger(), fc.integer(), fc.constant(-0))
  await fc.assert(
    fc.property(fc.array(fc.tuple(number, number)), (pairs) => {
      const output = new VarintWriter()
      for (const [value, from] of pairs) output.difference(value, from)
      const input = new VarintReader(output.toBytes())
      for (const [value, from] of pairs) expect(input.difference(from)).toBe(value)
      expect(() => input.number()).toThrow('unexpected end of data')
    }),
  )
})

test('either decodes or rejects arbitrarily corrupted bytes', async () => {
  const packed = packTrace(makeTrace(3))!
  // Truncated bytes never decode, so half of the cases keep their length.
  const cuts = fc.oneof(fc.constant(0), fc.nat(40))
  const change = fc.record({
    at: fc.nat(packed.length - 1),
    bytes: fc.uint8Array({ minLength: 1, maxLength: 8 }),
  })
  await fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 4 }), cuts, (changes, cut) => {
      const bytes = packed.slice(0, packed.length - cut)
      for (const { at, bytes: written } of changes) {
        bytes.set(written.subarray(0, Math.max(0, bytes.length - at)), Math.min(at, bytes.length))
      }
      let trace: TraceReader
      try {
        trace = unpackTrace(bytes, new TraceReader())
      } catch {
        return
      }
      // Any trace that decodes must also be printable.
      expect(formatTrace(trace).split('\n').length).toBeGreaterThanOrEqual(trace.count)
    }),
    { numRuns: 500, seed: 1 },
  )
})

test('reports data that is not a compressed trace as damaged', async () => {
  expect(await decodeReplayRows(['AAAA'])).toBe('The events in this replay are damaged.')
  expect(await decodeReplayRows(['====', '!'])).toBe('The events in this replay are damaged.')
  const lines = await encodeReplayRows(parseTestTrace(''))
  expect(lines).toEqual([])
})

test('rejects a decompression bomb', async () => {
  const bomb = new Uint8Array(80 << 20)
  const stream = new Blob([bomb]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  const deflated = Buffer.from(await new Response(stream).arrayBuffer())
  expect(deflated.length).toBeLessThan(1 << 20)
  const lines = deflated.toString('base64').match(/.{1,96}/g)!
  expect(await decodeReplayRows(lines)).toBe('The events in this replay exceed the size limit.')
})
