/**
 * Spans: what has a beginning and an end, nested as one caused the other. For tools that know
 * traces only in this form.
 *
 *   client ├─ send ──────────────────────────── resume ┤
 *   server      ├─ receive ───────────── reply ┤
 *   client          ├─ query ──── rows ┤
 */

import { endsLife, Kind } from '../trace/format.ts'
import { Handlers } from '../trace/indexes/handlers.ts'
import { callOf } from '../trace/message-endpoints.ts'
import type { TraceReader } from '../trace/reader.ts'

/** One span. Rows are trace rows, times virtual µs. */
export interface Span {
  /** Row that begins it; its identity. */
  readonly row: number
  /** Row that ended it; 0 if nothing did. */
  endRow: number
  /** Row of the span it happened within; 0 for none. */
  readonly parent: number
  /** Row that its whole tree is known by: the same for all of one tree. */
  readonly root: number
  /** Row of the span of the request it is work for, where that is another tree's; else 0. */
  readonly link: number
  /** Row of the request it is work for; 0 for none. */
  readonly request: number
  /** Number of the lane it happened on. */
  readonly lane: number
  readonly role: 'server' | 'client' | 'producer' | 'consumer' | 'internal'
  /** Method, topic, queue or statement. */
  readonly name: string
  readonly startUs: number
  endUs: number
  /** Why it failed; empty if it did not. */
  failure: string
}

/** The spans of a trace. */
export interface Spans {
  /** In the order they begin. */
  readonly all: readonly Span[]
  /** By the row that begins each. */
  readonly byRow: ReadonlyMap<number, Span>
  /** Has seen all rows of the trace. */
  readonly handlers: Handlers
}

const endings = new Set<number>([
  Kind.reply,
  Kind.fail,
  Kind.ack,
  Kind.nack,
  Kind.resume,
  Kind.reject,
  Kind.confirm,
  Kind.rows,
  Kind.refuse,
  Kind.worked,
  Kind.wake,
])
const failures = new Set<number>([Kind.fail, Kind.nack, Kind.reject, Kind.refuse])
const roles: Partial<Record<number, Span['role']>> = {
  [Kind.arrive]: 'server',
  [Kind.receive]: 'server',
  [Kind.deliver]: 'consumer',
  [Kind.send]: 'client',
  [Kind.query]: 'client',
  [Kind.publish]: 'producer',
  [Kind.fire]: 'internal',
  [Kind.rejoin]: 'internal',
  [Kind.work]: 'internal',
  [Kind.sleep]: 'internal',
}

/**
 * All spans of a trace. One that nothing ended lasts until its instance crashed, else until the end
 * of the trace; a timer's or of work taken up again, which no row ends, until the last row of its
 * code.
 */
export function spansOf(trace: TraceReader): Spans {
  const handlers = new Handlers(trace)
  handlers.extend(trace.count)
  const all: Span[] = []
  const byRow = new Map<number, Span>()
  const open = new Map<number, Span>()
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (endings.has(kind)) end(trace, open, beginningOf(trace, handlers, row), row)
    else if (endsLife(kind)) crash(trace, open, row)
    lengthen(trace, handlers, byRow, row)
    const span = begin(trace, handlers, byRow, row)
    if (span === null) continue
    all.push(span)
    byRow.set(row, span)
    if (!isEndless(kind)) open.set(row, span)
  }
  const lastUs = trace.count === 0 ? 0 : trace.time(trace.count)
  for (const span of open.values()) span.endUs = lastUs
  return { all, byRow, handlers }
}

/** No row ends the code of a timer, or of stored work that is taken up again. */
const isEndless = (kind: number) => kind === Kind.fire || kind === Kind.rejoin

function begin(
  trace: TraceReader,
  handlers: Handlers,
  byRow: ReadonlyMap<number, Span>,
  row: number,
): Span | null {
  const kind = trace.kind(row)
  const role = roles[kind]
  if (role === undefined) return null
  const isArrival = handlers.of(row) === row
  const above = byRow.get(isArrival ? causeOf(trace, handlers, row) : handlers.of(row))
  const request = trace.request(row)
  const root = above?.root ?? (request || row)
  return {
    row,
    endRow: 0,
    parent: above?.row ?? 0,
    root,
    link: request !== root && request !== above?.row && byRow.has(request) ? request : 0,
    request: request || row,
    lane: isArrival ? handlers.laneOf(row) : trace.instance(row),
    role,
    name: nameOf(trace, row),
    startUs: trace.time(row),
    endUs: trace.time(row),
    failure: '',
  }
}

function nameOf(trace: TraceReader, row: number): string {
  if (trace.kind(row) === Kind.fire) return 'timer'
  if (trace.kind(row) === Kind.rejoin) return 'stored work'
  return trace.name(row) || trace.kindName(row)
}

/** The span behind an arrival: a send or publish, who set a request's timer, or who stored it. */
function causeOf(trace: TraceReader, handlers: Handlers, row: number): number {
  let at = trace.parent(row)
  if (trace.kind(row) === Kind.fire) return trace.request(row) === 0 ? 0 : handlers.of(at)
  if (trace.kind(row) === Kind.rejoin) return handlers.of(trace.value(row))
  for (let hops = 0; at !== 0 && hops < 4; at = trace.parent(at), hops++) {
    const kind = trace.kind(at)
    if (kind === Kind.send || kind === Kind.publish) return at
  }
  // A load that calls at the door leaves from nowhere.
  return 0
}

/** The row that began what `row` ends; 0 if it cannot be told. */
function beginningOf(trace: TraceReader, handlers: Handlers, row: number): number {
  const parent = trace.parent(row)
  switch (trace.kind(row)) {
    case Kind.reply:
    case Kind.fail:
    case Kind.ack:
    case Kind.nack:
      return handlers.of(row)
    case Kind.resume:
    case Kind.reject: {
      if (parent === 0) return callOf(trace, row)
      const callee = handlers.of(parent)
      const answered = trace.kind(parent) === Kind.reply || trace.kind(parent) === Kind.fail
      return answered && callee !== 0 ? trace.parent(callee) : callOf(trace, row)
    }
    default:
      return ancestor(trace, row)
  }
}

/** The nearest row above that begins a statement, a publication, work or sleep. */
function ancestor(trace: TraceReader, row: number): number {
  let at = trace.parent(row)
  for (let hops = 0; at !== 0 && hops < 4; at = trace.parent(at), hops++) {
    const kind = trace.kind(at)
    const begins = [Kind.query, Kind.publish, Kind.work, Kind.sleep] as readonly number[]
    if (begins.includes(kind)) return at
  }
  return 0
}

function end(trace: TraceReader, open: Map<number, Span>, begun: number, row: number): void {
  const span = open.get(begun)
  if (span === undefined) return
  open.delete(begun)
  span.endRow = row
  span.endUs = trace.time(row)
  if (failures.has(trace.kind(row))) span.failure = messageOf(trace.payload(row))
}

/** Such code goes on as long as rows come of it. */
function lengthen(
  trace: TraceReader,
  handlers: Handlers,
  byRow: ReadonlyMap<number, Span>,
  row: number,
): void {
  const handler = handlers.of(row)
  if (handler === 0 || handler === row || !isEndless(trace.kind(handler))) return
  const span = byRow.get(handler)!
  if (span.lane !== trace.instance(row)) return
  span.endRow = row
  span.endUs = trace.time(row)
}

function crash(trace: TraceReader, open: Map<number, Span>, row: number): void {
  for (const [begun, span] of open) {
    if (span.lane !== trace.instance(row)) continue
    open.delete(begun)
    span.endRow = row
    span.endUs = trace.time(row)
    span.failure = 'the instance crashed'
  }
}

function messageOf(payload: unknown): string {
  const { message } = (payload ?? {}) as { message?: unknown }
  return typeof message === 'string' && message !== '' ? message : 'failed'
}
