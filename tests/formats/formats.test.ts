/** Validates the exported files with parsers that are stricter than any viewer. */
import { gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { chromePieces } from '../../app/formats/chrome.ts'
import { type Cell, csvPieces } from '../../app/formats/csv.ts'
import { otlpLogsPieces } from '../../app/formats/otlp-logs.ts'
import { otlpMetricsPieces } from '../../app/formats/otlp-metrics.ts'
import { otlpTracePieces } from '../../app/formats/otlp-trace.ts'
import { seriesCsv, tableCsv, totalsCsv, traceCsv } from '../../app/formats/run-csv.ts'
import { type Recorded, traceFormats, tracePieces } from '../../app/formats/trace-files.ts'
import { zipped } from '../../app/formats/zip.ts'
import { TraceReader } from '../../app/trace/reader.ts'
import { outboxRun } from '../fixtures/outbox-run.ts'
import { chromeProblems } from './chrome.ts'
import { readCsv } from './csv.ts'
import { otlpProblems } from './otlp.ts'
import { drafts, traceOf } from './traces.ts'

const options = { seed: 20_260, numRuns: 300 } as const
const joinChunks = (chunks: Iterable<string>) => [...chunks].join('')

function sample(orders = 30): Recorded {
  const { parts, done } = outboxRun({ orders, crashEvery: 7 })
  const trace = new TraceReader()
  for (const part of parts) trace.append(part)
  return { trace, result: done.result, series: done.series }
}
const { result, series } = sample()

test('exports valid OTLP for a synthetic run and for arbitrary traces', () => {
  const run = sample()
  expect(otlpProblems('traces', joinChunks(tracePieces('otlp', run)))).toEqual([])
  expect(otlpProblems('logs', joinChunks(tracePieces('otlp-logs', run)))).toEqual([])
  expect(otlpProblems('metrics', joinChunks(tracePieces('otlp-metrics', run)))).toEqual([])
  fc.assert(
    fc.property(drafts, (rows) => {
      const trace = traceOf(rows)
      expect(otlpProblems('traces', joinChunks(otlpTracePieces(trace, result)))).toEqual([])
      expect(otlpProblems('logs', joinChunks(otlpLogsPieces(trace, result)))).toEqual([])
    }),
    options,
  )
})

test('exports valid OTLP for every kind of metric, with and without samples', () => {
  const point = fc.record(
    {
      value: fc.double({ noNaN: true, noDefaultInfinity: true }),
      p50: fc.double({ noNaN: true, noDefaultInfinity: true }),
    },
    { requiredKeys: ['value'] },
  )
  const metric = fc.record({
    name: fc.constantFrom('order.placeOrder', 'server#2.work', '9 lives', 'order.ü', 'shop'),
    kind: fc.constantFrom('latency', 'count', 'gauge', 'observe'),
    stepMs: fc.constantFrom(1, 50),
    points: fc.array(point, { maxLength: 4 }).map((points) => {
      return points.map((rest, i) => ({ atMs: (i + 1) * 50, ...rest }))
    }),
  })
  const total = { count: 2, rate: 1, mean: 0.5, p50: 1, p95: 1, p99: 1, p999: 1, max: 1 }
  const run = { ...result, metrics: { 'order.placeOrder': total, shop: { count: 0, rate: 0 } } }
  fc.assert(
    fc.property(fc.array(metric, { maxLength: 5 }), (sample) => {
      const text = joinChunks(otlpMetricsPieces(sample as Recorded['series'], [], run))
      expect(otlpProblems('metrics', text)).toEqual([])
    }),
    options,
  )
})

test('detects invalid OTLP', () => {
  const text = joinChunks(tracePieces('otlp', sample(2)))
  const findProblemAfter = (from: string | RegExp, to: string) => {
    const corrupted = text.replace(from, to)
    expect(corrupted).not.toBe(text)
    return otlpProblems('traces', corrupted)[0]
  }
  expect(findProblemAfter('"spanId":', '"span_id":')).toMatch(/a Span has no field span_id/)
  expect(findProblemAfter(/"spanId":"0/, '"spanId":"A')).toMatch(/spanId is no bytes/)
  expect(findProblemAfter(/"spanId":"00/, '"spanId":"')).toMatch(/spanId is no bytes/)
  expect(findProblemAfter(/"traceId":"\w+"/, `"traceId":"${'0'.repeat(32)}"`)).toMatch(
    /traceId is no bytes/,
  )
  expect(findProblemAfter(/"kind":\d/, '"kind":9')).toMatch(/kind is no SpanKind: 9/)
  expect(findProblemAfter(/"kind":\d/, '"kind":"SPAN_KIND_SERVER"')).toMatch(/kind is no SpanKind/)
  expect(findProblemAfter(/UnixNano":"(\d+)"/, 'UnixNano":$1')).toMatch(/is no fixed64/)
  expect(findProblemAfter(/"intValue":"(\d+)"/, '"intValue":$1')).toMatch(/is no int64/)
  expect(findProblemAfter('"stringValue"', '"boolValue"')).toMatch(/is no bool/)
  expect(findProblemAfter('{"stringValue":', '{"boolValue":true,"stringValue":')).toMatch(
    /both boolValue/,
  )
  expect(findProblemAfter(/"parentSpanId":"0/, '"parentSpanId":"f')).toMatch(
    /has a parent that is not there/,
  )
})

test('exports valid Chrome slices, flows, and names for arbitrary traces', () => {
  expect(chromeProblems(joinChunks(tracePieces('chrome', sample())))).toEqual([])
  fc.assert(
    fc.property(drafts, (rows) => {
      const trace = traceOf(rows)
      expect(chromeProblems(joinChunks(chromePieces(trace, result)))).toEqual([])
    }),
    options,
  )
})

test('detects invalid Chrome traces', () => {
  const text = joinChunks(tracePieces('chrome', sample(2)))
  const findProblemAfter = (from: RegExp, to: string) => {
    const corrupted = text.replace(from, to)
    expect(corrupted).not.toBe(text)
    return chromeProblems(corrupted)[0]
  }
  expect(findProblemAfter(/"ph":"i"/, '"ph":"z"')).toMatch(/an unknown phase/)
  expect(findProblemAfter(/"dur":/, '"duration":')).toMatch(/X has no duration|without a length/)
  const slice = { ph: 'X', cat: 'server', name: 'a', pid: 1, tid: 1, dur: 10 }
  const named = ['process_name', 'thread_name'].map((name) => {
    return { ph: 'M', name, pid: 1, tid: 1, ts: 0, args: { name: 'order' } }
  })
  const overlapping = { traceEvents: [...named, { ...slice, ts: 0 }, { ...slice, ts: 5 }] }
  expect(chromeProblems(JSON.stringify(overlapping))[0]).toMatch(/sticks out/)
  expect(findProblemAfter(/(?<="ph":"f".*?"id":")/, '9')).toMatch(/comes from nowhere/)
  expect(findProblemAfter(/(?<="ph":"s".*"ts":)\d+/, '99999999')).toMatch(/hangs in the air/)
  expect(findProblemAfter(/.*"thread_name".*"order".*\n/, '')).toMatch(/has no name/)
})

test('round-trips CSV and distinguishes null from an empty string', () => {
  const cell = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: fc.constantFrom('=', '+', '-', '@', "'", '"', ',', '\r', '\n', '\t', '1') }),
    fc.constantFrom(null, '', 'null', '-5', "'-5", '=1+1', "'=1+1", '-1e9', '- 1', '\u{1f600}'),
  )
  const file = fc
    .integer({ min: 1, max: 4 })
    .chain((width) => fc.array(fc.array(cell, { minLength: width, maxLength: width })))
  fc.assert(
    fc.property(file, (records) => {
      const header = (records[0] ?? ['a']).map((_, i) => `column ${i}`)
      expect(readCsv(joinChunks(csvPieces(header, records)))).toEqual([header, ...records])
    }),
    { ...options, numRuns: 1_000 },
  )
})

test('escapes spreadsheet formulas in CSV but leaves numbers and nulls unchanged', () => {
  const record: Cell[] = ['=1+1', '-5', -5, '@x', null, '', 'a"b', 'two\nlines', true, 10n ** 20n]
  expect(joinChunks(csvPieces(['h'], [record]))).toBe(
    `h\r\n'=1+1,-5,-5,'@x,,"","a""b","two\nlines",true,100000000000000000000\r\n`,
  )
})

test('exports the trace, metrics, and tables as CSV with a header and one record per item', () => {
  const { trace } = sample()
  expect(readCsv(joinChunks(traceCsv(trace)))).toHaveLength(trace.count + 1)
  const [header, first] = readCsv(joinChunks(seriesCsv(series)))
  expect(header).toEqual([
    'metric',
    'kind',
    'from_ms',
    'until_ms',
    'value',
    'p50',
    'p95',
    'p99',
    'max',
  ])
  expect(first![0]).toBe(series[0]!.name)
  const points = series.reduce((sum, metric) => sum + metric.points.length, 0)
  expect(readCsv(joinChunks(seriesCsv(series)))).toHaveLength(points + 1)
  const totals = { a: { count: 3, rate: 1.5 } }
  expect(readCsv(joinChunks(totalsCsv(totals)))[1]).toEqual([
    'a',
    '3',
    '1.5',
    ...Array<null>(7).fill(null),
  ])
  const table = { columns: ['id', 'note'], slots: [['1', null], null, ['2', '']] }
  expect(joinChunks(tableCsv(table))).toBe('id,note\r\n1,\r\n2,""\r\n')
})

test('exports an empty trace in every format', () => {
  const empty = { trace: new TraceReader(), result, series: [] }
  for (const format of traceFormats) {
    const text = joinChunks(tracePieces(format, empty))
    if (format === 'csv') expect(readCsv(text)).toHaveLength(1)
    else expect(() => JSON.parse(text)).not.toThrow()
  }
})

test('writes a ZIP archive that an independent reader can extract', () => {
  const files = [
    { name: 'größe.csv', bytes: new TextEncoder().encode('id\r\n1\r\n') },
    { name: 'empty.csv', bytes: new Uint8Array() },
  ]
  const archive = Buffer.concat(zipped(files))
  expect(extractZip(archive)).toEqual(
    new Map([
      ['größe.csv', 'id\r\n1\r\n'],
      ['empty.csv', ''],
    ]),
  )
})

/**
 * Reads an archive through its central directory, and verifies the checksums with Node's
 * implementation.
 */
function extractZip(archive: Buffer): Map<string, string> {
  const end = archive.length - 22
  expect(archive.readUInt32LE(end)).toBe(0x06054b50)
  const files = new Map<string, string>()
  let at = archive.readUInt32LE(end + 16)
  for (let count = archive.readUInt16LE(end + 10); count > 0; count--) {
    expect(archive.readUInt32LE(at)).toBe(0x02014b50)
    const [sum, size] = [archive.readUInt32LE(at + 16), archive.readUInt32LE(at + 24)]
    const nameLength = archive.readUInt16LE(at + 28)
    const local = archive.readUInt32LE(at + 42)
    expect(archive.readUInt32LE(local)).toBe(0x04034b50)
    const from = local + 30 + archive.readUInt16LE(local + 26) + archive.readUInt16LE(local + 28)
    const bytes = archive.subarray(from, from + size)
    // A gzip stream of the same bytes holds the same CRC-32, eight bytes before its end.
    expect(sum).toBe(gzipSync(bytes).readUInt32LE(gzipSync(bytes).length - 8))
    files.set(archive.toString('utf8', at + 46, at + 46 + nameLength), bytes.toString('utf8'))
    at += 46 + nameLength
  }
  expect(at).toBe(end)
  return files
}
