/** The rows of a run's own tables, in the text that Postgres' COPY reads. */

import type { CheckResult, MetricTotal } from '../../protocol/run.ts'
import type { CallView } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'
import { Handlers } from '../../trace/indexes/handlers.ts'
import { Outages } from '../../trace/indexes/outages.ts'
import { callOf, departureOf, endsOf, isBefallen } from '../../trace/message-endpoints.ts'
import type { TraceReader } from '../../trace/reader.ts'
import { allSpans } from '../../trace/spans.ts'
import { callsOf } from './call-views.ts'

/** What the rows are made of. */
export interface RunSource {
  readonly reader: TraceReader
  readonly checks: readonly CheckResult[]
  readonly metrics: Readonly<Record<string, MetricTotal>>
}

/** One cell, before it is text; a {@link Json} is written as JSON. */
type Cell = string | number | boolean | null | undefined | Json
class Json {
  readonly value: unknown
  constructor(value: unknown) {
    this.value = value
  }
}

/** Each table's rows, in the order of `runTables`' columns. */
const rowsOf: Readonly<Record<string, (source: RunSource) => Iterable<readonly Cell[]>>> = {
  events: ({ reader }) => events(reader),
  messages: ({ reader }) => messages(reader),
  calls: ({ reader }) => calls(reader),
  spans: ({ reader }) => spans(reader),
  checks: (source) => checks(source.checks),
  metrics: (source) => metrics(source.metrics),
}

/** The rows of one of `runTables`; of their cells those at these places, or all. */
export function copyText(table: string, source: RunSource, places?: readonly number[]): string {
  let text = ''
  for (const cells of rowsOf[table]!(source)) {
    const count = (places ?? cells).length
    for (let i = 0; i < count; i++) {
      text += cellText(cells[places?.[i] ?? i]) + (i + 1 < count ? '\t' : '\n')
    }
  }
  return text
}

const hasSpecial = /[\\\t\n\r\0]/
const special = /[\\\t\n\r\0]/g
const escapes: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\t': '\\t',
  '\n': '\\n',
  '\r': '\\r',
  // No text of Postgres holds it.
  '\0': '\ufffd',
}

function cellText(cell: Cell): string {
  if (cell === null || cell === undefined) return '\\N'
  if (typeof cell === 'number') return Number.isFinite(cell) ? String(cell) : `${cell}`
  if (typeof cell === 'boolean') return cell ? 't' : 'f'
  const text = cell instanceof Json ? jsonText(cell.value) : cell
  if (text === null) return '\\N'
  return hasSpecial.test(text) ? text.replace(special, (character) => escapes[character]!) : text
}

/** Escapes in JSON that `jsonb` refuses: zero, and halves of a character. */
const refused = /(?<!\\)((?:\\\\)*)\\u(?:0000|d[89a-f][0-9a-f]{2})/gi

function jsonText(value: unknown): string | null {
  if (value === undefined) return null
  const plain = plainJson(value)
  if (plain !== undefined) return plain
  const text = JSON.stringify(value, (_key, part: unknown) => {
    if (typeof part === 'bigint')
      return Number.isSafeInteger(Number(part)) ? Number(part) : `${part}`
    return typeof part === 'number' && !Number.isFinite(part) ? String(part) : part
  })
  return text === undefined ? null : text.replace(refused, '$1\ufffd')
}

/** Three times as fast, where nothing has to be replaced; else undefined. */
function plainJson(value: unknown): string | undefined {
  try {
    const text = JSON.stringify(value)
    // What is no finite number has become null.
    return /null|\\u/.test(text) ? undefined : text
  } catch {
    return undefined
  }
}

const ms = (us: number): number => us / 1000
/** A row number, of which 0 is none. */
const orNull = (row: number): number | null => (row > 0 ? row : null)

function* events(reader: TraceReader): Generator<readonly Cell[]> {
  for (let row = 1; row <= reader.count; row++) {
    const lane = reader.lane(reader.instance(row))
    yield [
      row,
      ms(reader.time(row)),
      reader.kindName(row),
      lane.name || null,
      lane.service || null,
      reader.lane(reader.peer(row)).name || null,
      reader.name(row) || null,
      orNull(reader.line(row)),
      orNull(reader.parent(row)),
      orNull(reader.request(row)),
      reader.value(row),
      reader.hasPayload(row) ? new Json(reader.payload(row)) : null,
    ]
  }
}

const messageKinds = new Map<number, string>([
  [Kind.send, 'call'],
  [Kind.arrive, 'call'],
  [Kind.reply, 'reply'],
  [Kind.fail, 'error'],
  [Kind.publish, 'publish'],
  [Kind.deliver, 'delivery'],
])
/** One row tells of both ends. */
const atOnce = new Set<number>([Kind.arrive, Kind.deliver])

/** What answers a load at its door is there at once, and no row tells of it. */
function answersAtOnce(reader: TraceReader, row: number): boolean {
  const call = callOf(reader, row)
  return call > 0 && reader.kind(call) === Kind.arrive && !isBefallen(reader, row)
}

function* messages(reader: TraceReader): Generator<readonly Cell[]> {
  /** Where each arrived, or minus where it was lost, by where it left. */
  const ended = new Map<number, number>()
  for (let row = 1; row <= reader.count; row++) {
    const left = departureOf(reader, row)
    if (left === 0 || ended.has(left)) continue
    ended.set(left, reader.kind(row) === Kind.drop ? -row : row)
  }
  for (let row = 1; row <= reader.count; row++) {
    const kind = reader.kind(row)
    const called = messageKinds.get(kind)
    if (called === undefined) continue
    const ends = endsOf(reader, row)
    const to = reader.lane(ends.to)
    const isThere = atOnce.has(kind) || answersAtOnce(reader, row)
    const end = ended.get(row) ?? (isThere ? row : 0)
    yield [
      row,
      ms(reader.time(row)),
      called,
      reader.name(row) || null,
      reader.lane(ends.from).name || null,
      to.name || null,
      to.service || null,
      orNull(reader.request(row)),
      reader.hasPayload(row) ? new Json(reader.payload(row)) : null,
      end === 0 ? null : Math.abs(end),
      end > 0 ? ms(reader.time(end)) : null,
      end < 0,
    ]
  }
}

function* calls(reader: TraceReader): Generator<readonly Cell[]> {
  for (const call of callsOf(reader)) {
    const { endMs, sentMs, outcome } = call
    yield [
      call.event,
      sentMs,
      call.from,
      call.to || null,
      call.service || null,
      call.method,
      new Json(call.payload),
      call.request,
      reader.lane(reader.instance(call.event)).kind === 'load',
      orNull(call.endEvent),
      outcome,
      endMs,
      latency(call),
      outcome === 'ok' ? new Json(call.result) : null,
      call.error,
    ]
  }
}

/** In whole µs first: a difference of two fractions is none that one would write down. */
function latency({ sentMs, endMs }: CallView): number | null {
  return endMs === undefined ? null : ms(Math.round(endMs * 1000) - Math.round(sentMs * 1000))
}

function* spans(reader: TraceReader): Generator<readonly Cell[]> {
  const handlers = new Handlers(reader)
  const outages = new Outages(reader)
  handlers.extend(reader.count)
  outages.extend(reader.count)
  for (const span of allSpans(reader, handlers, outages)) {
    const lane = reader.lane(span.lane)
    yield [
      span.row,
      ms(span.fromUs),
      span.kind,
      span.name || null,
      lane.name || null,
      lane.service || null,
      orNull(span.above),
      orNull(reader.request(span.row)),
      orNull(span.endRow),
      span.toUs === null ? null : ms(span.toUs),
      span.toUs === null ? null : ms(span.toUs - span.fromUs),
      span.endRow === 0 ? null : span.failed,
    ]
  }
}

function* checks(results: readonly CheckResult[]): Generator<readonly Cell[]> {
  for (const { name, kind, judged, held, witness, count } of results) {
    yield [name, kind, judged ? held : null, witness?.event, witness?.because, count, judged]
  }
}

function* metrics(totals: RunSource['metrics']): Generator<readonly Cell[]> {
  for (const [name, total] of Object.entries(totals)) {
    const { count, rate, mean, p50, p95, p99, p999, max, value } = total
    yield [name, count, rate, mean, p50, p95, p99, p999, max, value]
  }
}
