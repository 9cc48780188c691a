/** Validates the exported files with parsers that are stricter than any viewer. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { writeChromeTrace } from '../../app/analysis/formats/chrome-trace.ts'
import { type CsvCell, writeCsvChunks } from '../../app/analysis/formats/csv.ts'
import { writeOtlpLogs } from '../../app/analysis/formats/otlp-logs.ts'
import { writeOtlpMetrics } from '../../app/analysis/formats/otlp-metrics.ts'
import { writeOtlpTrace } from '../../app/analysis/formats/otlp-trace.ts'
import {
  writeMetricSeriesCsv,
  writeMetricTotalsCsv,
  writeTableCsv,
  writeTraceCsv,
} from '../../app/analysis/formats/run-csv.ts'
import {
  type ExportableRun,
  traceExportFormats,
  writeTraceExport,
} from '../../app/analysis/formats/trace-export.ts'
import { createZipArchive } from '../../app/analysis/formats/zip.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import { listZipFiles } from '../../workers/cli/grade/submitted-files.ts'
import { createOutboxRun } from '../fixtures/outbox-run.ts'
import { validateChromeTrace } from './chrome.ts'
import { parseStrictCsv } from './csv.ts'
import { validateOtlpJson } from './otlp.ts'
import { arbitraryTraceRows, buildTraceFromRows } from './random-traces.ts'

const options = { seed: 20_260, numRuns: 300 } as const
const joinChunks = (chunks: Iterable<string>) => [...chunks].join('')

function sample(orders = 30): ExportableRun {
  const { parts, done } = createOutboxRun({ orders, crashEvery: 7 })
  const trace = new TraceReader()
  for (const part of parts) trace.append(part)
  return { trace, result: done.result, series: done.series }
}
const { result, series } = sample()

test('exports valid OTLP for a synthetic run and for arbitrary traces', async () => {
  const run = sample()
  expect(validateOtlpJson('traces', joinChunks(writeTraceExport('otlp', run)))).toEqual([])
  expect(validateOtlpJson('logs', joinChunks(writeTraceExport('otlp-logs', run)))).toEqual([])
  expect(validateOtlpJson('metrics', joinChunks(writeTraceExport('otlp-metrics', run)))).toEqual([])
  await fc.assert(
    fc.property(arbitraryTraceRows, (rows) => {
      const trace = buildTraceFromRows(rows)
      expect(validateOtlpJson('traces', joinChunks(writeOtlpTrace(trace, result)))).toEqual([])
      expect(validateOtlpJson('logs', joinChunks(writeOtlpLogs(trace, result)))).toEqual([])
    }),
    options,
  )
})

test('exports valid OTLP for every kind of metric, with and without samples', async () => {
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
  await fc.assert(
    fc.property(fc.array(metric, { maxLength: 5 }), (sample) => {
      const text = joinChunks(writeOtlpMetrics(sample as ExportableRun['series'], [], run))
      expect(validateOtlpJson('metrics', text)).toEqual([])
    }),
    options,
  )
})

test.each(['otlp', 'otlp-logs', 'otlp-metrics'] as const)('%s is one line', (format) => {
  expect(joinChunks(writeTraceExport(format, sample()))).toMatch(/^\{.*\}\n$/)
})

test('every failed span has an error type', () => {
  const text = joinChunks(writeTraceExport('otlp', sample()))
  expect(text.match(/"error\.type"/g)).toHaveLength(text.match(/"status":\{"code":2/g)!.length)
})

test('detects invalid OTLP', () => {
  const text = joinChunks(writeTraceExport('otlp', sample(2)))
  const findProblemAfter = (from: string | RegExp, to: string) => {
    const corrupted = text.replace(from, to)
    expect(corrupted).not.toBe(text)
    return validateOtlpJson('traces', corrupted)[0]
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

test('exports valid Chrome slices, flows, and names for arbitrary traces', async () => {
  expect(validateChromeTrace(joinChunks(writeTraceExport('chrome', sample())))).toEqual([])
  await fc.assert(
    fc.property(arbitraryTraceRows, (rows) => {
      const trace = buildTraceFromRows(rows)
      expect(validateChromeTrace(joinChunks(writeChromeTrace(trace, result)))).toEqual([])
    }),
    options,
  )
})

test('detects invalid Chrome traces', () => {
  const text = joinChunks(writeTraceExport('chrome', sample(2)))
  const findProblemAfter = (from: RegExp, to: string) => {
    const corrupted = text.replace(from, to)
    expect(corrupted).not.toBe(text)
    return validateChromeTrace(corrupted)[0]
  }
  expect(findProblemAfter(/"ph":"i"/, '"ph":"z"')).toMatch(/an unknown phase/)
  expect(findProblemAfter(/"dur":/, '"duration":')).toMatch(/X has no duration|without a length/)
  const slice = { ph: 'X', cat: 'server', name: 'a', pid: 1, tid: 1, dur: 10 }
  const named = ['process_name', 'thread_name'].map((name) => {
    return { ph: 'M', name, pid: 1, tid: 1, ts: 0, args: { name: 'order' } }
  })
  const overlapping = { traceEvents: [...named, { ...slice, ts: 0 }, { ...slice, ts: 5 }] }
  expect(validateChromeTrace(JSON.stringify(overlapping))[0]).toMatch(/sticks out/)
  expect(findProblemAfter(/(?<="ph":"f".*?"id":")/, '9')).toMatch(/comes from nowhere/)
  expect(findProblemAfter(/(?<="ph":"s".*"ts":)\d+/, '99999999')).toMatch(/hangs in the air/)
  expect(findProblemAfter(/.*"thread_name".*"order".*\n/, '')).toMatch(/has no name/)
})

test('round-trips CSV and distinguishes null from an empty string', async () => {
  const cell = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: fc.constantFrom('=', '+', '-', '@', "'", '"', ',', '\r', '\n', '\t', '1') }),
    fc.constantFrom(null, '', 'null', '-5', "'-5", '=1+1', "'=1+1", '-1e9', '- 1', '\u{1f600}'),
  )
  const file = fc
    .integer({ min: 1, max: 4 })
    .chain((width) => fc.array(fc.array(cell, { minLength: width, maxLength: width })))
  await fc.assert(
    fc.property(file, (records) => {
      const header = (records[0] ?? ['a']).map((_, i) => `column ${i}`)
      expect(parseStrictCsv(joinChunks(writeCsvChunks(header, records)))).toEqual([
        header,
        ...records,
      ])
    }),
    { ...options, numRuns: 1_000 },
  )
})

test('escapes spreadsheet formulas in CSV but leaves numbers and nulls unchanged', () => {
  const record: CsvCell[] = [
    '=1+1',
    '-5',
    -5,
    '@x',
    null,
    '',
    'a"b',
    'two\nlines',
    true,
    10n ** 20n,
  ]
  expect(joinChunks(writeCsvChunks(['h'], [record]))).toBe(
    `h\r\n"'=1+1",-5,-5,"'@x",,"","a""b","two\nlines",true,100000000000000000000\r\n`,
  )
})

test('exports the trace, metrics, and tables as CSV with a header and one record per item', () => {
  const { trace } = sample()
  expect(parseStrictCsv(joinChunks(writeTraceCsv(trace)))).toHaveLength(trace.count + 1)
  const [header, first] = parseStrictCsv(joinChunks(writeMetricSeriesCsv(series)))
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
  expect(parseStrictCsv(joinChunks(writeMetricSeriesCsv(series)))).toHaveLength(points + 1)
  const totals = { a: { count: 3, rate: 1.5 } }
  expect(parseStrictCsv(joinChunks(writeMetricTotalsCsv(totals)))[1]).toEqual([
    'a',
    '3',
    '1.5',
    ...Array<null>(7).fill(null),
  ])
  const table = { columns: ['id', 'note'], slots: [['1', null], null, ['2', '']] }
  expect(joinChunks(writeTableCsv(table))).toBe('id,note\r\n1,\r\n2,""\r\n')
})

test('exports an empty trace in every format', () => {
  const empty = { trace: new TraceReader(), result, series: [] }
  for (const format of traceExportFormats) {
    const text = joinChunks(writeTraceExport(format, empty))
    if (format === 'csv') expect(parseStrictCsv(text)).toHaveLength(1)
    else expect(() => JSON.parse(text)).not.toThrow()
  }
})

test('writes a ZIP archive that an independent reader can extract', async () => {
  const texts = { 'größe.csv': 'id\r\n1\r\n', 'lib/empty.csv': '' }
  const files = Object.entries(texts).map(([name, text]) => ({ name, bytes: Buffer.from(text) }))
  const entries = await listZipFiles(Buffer.from(createZipArchive(files)))
  const extracted = entries.map(async ({ name, read }) => ({ name, bytes: await read() }))
  expect(await Promise.all(extracted)).toEqual(files)
})
