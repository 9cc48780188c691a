/** What a run has to tell as CSV: its trace, its metrics by step and in total, its tables. */
import type { MetricTotal } from '../protocol/run.ts'
import type { MetricSeries } from '../trace/format.ts'
import type { TableAt } from '../trace/indexes/table-history.ts'
import type { TraceReader } from '../trace/reader.ts'
import { type Cell, csvPieces } from './csv.ts'
import { toJson } from './json.ts'

/** A file of a run. */
export interface CsvFile {
  readonly name: string
  readonly pieces: Iterable<string>
}

/** Every row of the trace; payloads as JSON. */
export function traceCsv(trace: TraceReader): Iterable<string> {
  const header = ['row', 'at_ms', 'kind', 'instance', 'peer', 'name', 'parent', 'request', 'line']
  return csvPieces([...header, 'value', 'payload'], traceRecords(trace))
}

function* traceRecords(trace: TraceReader): Generator<Cell[]> {
  for (let row = 1; row <= trace.count; row++) {
    const payload = trace.payload(row)
    yield [
      row,
      trace.time(row) / 1_000,
      trace.kindName(row),
      trace.lane(trace.instance(row)).name || null,
      trace.lane(trace.peer(row)).name || null,
      trace.name(row) || null,
      trace.parent(row) || null,
      trace.request(row) || null,
      trace.line(row) || null,
      trace.value(row),
      payload === undefined ? null : toJson(payload),
    ]
  }
}

/**
 * Metrics by step of virtual time, a record for each point. `value` is what {@link MetricSeries}
 * says of its kind; percentiles are in ms where the kind is `latency`.
 */
export function seriesCsv(series: readonly MetricSeries[]): Iterable<string> {
  const header = ['metric', 'kind', 'from_ms', 'until_ms', 'value', 'p50', 'p95', 'p99', 'max']
  return csvPieces(header, seriesRecords(series))
}

function* seriesRecords(series: readonly MetricSeries[]): Generator<Cell[]> {
  for (const { name, kind, stepMs, points } of series) {
    for (const { atMs, value, p50, p95, p99, max } of points) {
      yield [name, kind, atMs - stepMs, atMs, value, p50, p95, p99, max]
    }
  }
}

/** Metrics over the whole run, a record each. */
export function totalsCsv(metrics: Readonly<Record<string, MetricTotal>>): Iterable<string> {
  const header = ['metric', 'count', 'per_second', 'mean', 'p50', 'p95', 'p99', 'p999', 'max']
  const records = Object.entries(metrics).map(([name, total]): Cell[] => {
    const { count, rate, mean, p50, p95, p99, p999, max, value } = total
    return [name, count, rate, mean, p50, p95, p99, p999, max, value]
  })
  return csvPieces([...header, 'last'], records)
}

/** A table as it is at an instant; cells as Postgres prints them. */
export function tableCsv(table: Pick<TableAt, 'columns' | 'slots'>): Iterable<string> {
  return csvPieces(
    table.columns,
    table.slots.filter((cells) => cells !== null),
  )
}

/** A CSV for each table, named by its service and its own name. */
export function tableFiles(tables: readonly TableAt[]): CsvFile[] {
  return tables.map((table) => ({
    name: `${table.service}.${table.table}.csv`,
    pieces: tableCsv(table),
  }))
}
