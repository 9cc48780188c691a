import fc from 'fast-check'
import { expect, test } from 'vitest'
import { outboxRun } from '../../tests/fixtures/outbox-run.ts'
import { drawn } from '../../tests/fixtures/trace.ts'
import { firstDivergence } from '../compare/divergence.ts'
import { TraceReader } from '../trace/reader.ts'
import { traceText } from '../trace/text/format-trace.ts'
import { replayRows } from './replay.ts'
import { packedRows, unpackedRows } from './rows-codec.ts'
import { packTrace, unpackTrace } from './trace-codec.ts'
import { Input, Output } from './varint.ts'

function made(orders: number): TraceReader {
  const trace = new TraceReader()
  for (const part of outboxRun({ orders, crashEvery: 5 }).parts) trace.append(part)
  return trace
}

test('rows: a trace comes back row by row', async () => {
  const trace = made(40)
  const lines = await packedRows(trace)
  const back = (await unpackedRows(lines)) as TraceReader
  expect(firstDivergence(trace, back)).toBeNull()
  expect(traceText(back)).toBe(traceText(trace))
  expect(back.lanes).toEqual(trace.lanes)
  for (let row = 1; row <= trace.count; row++) expect(back.line(row)).toBe(trace.line(row))
  for (const line of lines) expect(line.length).toBeLessThanOrEqual(96)
})

test('rows: over several chunks, in a few bytes each', async () => {
  const trace = made(3_200)
  expect(trace.count).toBeGreaterThan(2 * 16_384)
  const lines = await packedRows(trace)
  expect(lines.join('').length / trace.count).toBeLessThan(12)
  expect(firstDivergence(trace, (await unpackedRows(lines)) as TraceReader)).toBeNull()
})

test('rows: too many are left out, and none are none', async () => {
  const trace = made(1)
  trace.count = replayRows + 1
  expect(await packedRows(trace)).toEqual([])
  expect(await packedRows(new TraceReader())).toEqual([])
  expect(await unpackedRows([])).toBeNull()
})

test('numbers: any number comes back', () => {
  const number = fc.oneof(fc.double(), fc.maxSafeInteger(), fc.integer(), fc.constant(-0))
  fc.assert(
    fc.property(fc.array(fc.tuple(number, number)), (pairs) => {
      const output = new Output()
      for (const [value, from] of pairs) output.difference(value, from)
      const input = new Input(output.taken())
      for (const [value, from] of pairs) expect(input.difference(from)).toBe(value)
      expect(() => input.number()).toThrow('the bytes have ended')
    }),
  )
})

test('rows: whatever is done to the bytes, they are read or refused', () => {
  const packed = packTrace(made(3))
  const change = fc.record({
    at: fc.nat(packed.length - 1),
    bytes: fc.uint8Array({ minLength: 1, maxLength: 8 }),
  })
  fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 4 }), fc.nat(40), (changes, cut) => {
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
      // What was read can be shown.
      expect(traceText(trace).split('\n').length).toBeGreaterThanOrEqual(trace.count)
    }),
    { numRuns: 500, seed: 1 },
  )
})

test('rows: what is no deflated trace is said to be damaged', async () => {
  expect(await unpackedRows(['AAAA'])).toBe('The rows in this replay are damaged.')
  expect(await unpackedRows(['====', '!'])).toBe('The rows in this replay are damaged.')
  const lines = await packedRows(drawn(''))
  expect(lines).toEqual([])
})

test('rows: a few bytes that would fill the memory are not let out', async () => {
  const bomb = new Uint8Array(80 << 20)
  const stream = new Blob([bomb]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  const deflated = Buffer.from(await new Response(stream).arrayBuffer())
  expect(deflated.length).toBeLessThan(1 << 20)
  const lines = deflated.toString('base64').match(/.{1,96}/g)!
  expect(await unpackedRows(lines)).toBe('The rows in this replay are too many to be read.')
})
