/**
 * Builds the spans of one request for the waterfall view.
 *
 *   clients  placeOrder  ▐████████████████▌
 *   order      placeOrder  ▐███████████▌
 *   order        commit       ▐███▌
 *   stock      order.created            ▐████▌
 */

import { findWorkStartUs } from './find-work-start.ts'
import { EventKind } from './format.ts'
import { readHttpResponse } from './http-rows.ts'
import type { HandlerByRowIndex } from './indexes/handler-by-row.ts'
import { isInstanceDownOutage, type OutageIndex } from './indexes/outages.ts'
import { findRequestRow } from './message-endpoints.ts'
import type { TraceReader } from './reader.ts'
import { readRpcStatus } from './response-status.ts'
import { findStatementRow } from './text/describe-event.ts'

export type RequestSpanKind =
  | 'call'
  | 'handler'
  | 'delivery'
  | 'queued'
  | 'stored'
  | 'publish'
  | 'statement'
  | 'sleep'
  | 'work'
  | 'core-wait'

/** An interval of work on one lane. Times are in virtual microseconds. */
export interface RequestSpan {
  readonly kind: RequestSpanKind
  readonly row: number
  /** The row that ended the span, or 0 if it is unfinished. */
  readonly endRow: number
  readonly fromUs: number
  /** Null if the span is unfinished. */
  readonly toUs: number | null
  readonly lane: number
  readonly name: string
  readonly depth: number
  /** True if the span ended with an error or its instance went down. */
  readonly failed: boolean
  /** The status of the HTTP response that ended the span. */
  readonly httpStatus?: number
  /** The status of an RPC whose HTTP status is 200, such as `NOT_FOUND`. */
  readonly rpcStatus?: string
}

interface SpanNode {
  kind: RequestSpanKind
  row: number
  endRow: number
  lane: number
  failed: boolean
  above: SpanNode | null
  below: SpanNode[]
}

/**
 * The maximum number of spans per request. A larger request is truncated and marked with
 * `isTruncated`.
 */
export const maxSpansPerRequest = 2_000

/** Returns the spans of one request in display order, with each parent before its children. */
export function buildRequestSpans(
  trace: TraceReader,
  handlers: HandlerByRowIndex,
  outages: OutageIndex,
  request: number,
  rows: Iterable<number> = findRowsOfRequest(trace, request),
): { spans: RequestSpan[]; isTruncated: boolean } {
  const builder = new SpanBuilder(trace, handlers, maxSpansPerRequest)
  for (const row of rows) builder.add(row)
  builder.endCrashedSpans(outages)
  const spans: RequestSpan[] = []
  for (const root of builder.roots) appendSpans(trace, root, 0, spans)
  return {
    spans: spans.flatMap((span) => separateCoreWait(trace, outages, span)),
    isTruncated: builder.isTruncated,
  }
}

/** Divides a CPU job into its wait for a core and its work. Both spans keep the job's rows. */
function separateCoreWait(
  trace: TraceReader,
  outages: OutageIndex,
  span: RequestSpan,
): RequestSpan[] {
  if (span.kind !== 'work' || span.endRow === 0 || span.failed) return [span]
  const startUs = findWorkStartUs(trace, outages, span.endRow)
  if (startUs === span.fromUs) return [span]
  return [
    { ...span, kind: 'core-wait', toUs: startUs },
    { ...span, fromUs: startUs },
  ]
}

/** Returns all rows of a request, starting with the request's own row. */
export function findRowsOfRequest(trace: TraceReader, request: number): number[] {
  const rows: number[] = []
  for (let row = request; row <= trace.count; row++) {
    if (row === request || trace.request(row) === request) rows.push(row)
  }
  return rows
}

/** A span with the start row of its parent in `above`, or 0 for a root. */
export interface SpanWithParent extends RequestSpan {
  readonly above: number
}

/** Returns the spans of a whole trace, with the roots in start order. */
export function buildAllRequestSpans(
  trace: TraceReader,
  handlers: HandlerByRowIndex,
  outages: OutageIndex,
): SpanWithParent[] {
  const builder = new SpanBuilder(trace, handlers, Number.POSITIVE_INFINITY)
  for (let row = 1; row <= trace.count; row++) builder.add(row)
  builder.endCrashedSpans(outages)
  const spans: SpanWithParent[] = []
  const visit = (node: SpanNode, depth: number, above: number) => {
    spans.push({ ...toSpan(trace, node, depth), above })
    for (const child of node.below) visit(child, depth + 1, node.row)
  }
  for (const root of builder.roots) visit(root, 0, 0)
  return spans
}

function appendSpans(
  trace: TraceReader,
  node: SpanNode,
  depth: number,
  spans: RequestSpan[],
): void {
  spans.push(toSpan(trace, node, depth))
  for (const child of node.below) appendSpans(trace, child, depth + 1, spans)
}

function toSpan(trace: TraceReader, node: SpanNode, depth: number): RequestSpan {
  const { kind, row, endRow, lane, failed } = node
  const response = readHttpResponse(trace, endRow)
  const rpcStatus = response && readRpcStatus(response)
  return {
    kind,
    row,
    endRow,
    fromUs: trace.time(row),
    toUs: endRow === 0 ? null : trace.time(endRow),
    lane,
    // The start row of stored work belongs to another operation, so its name does not apply.
    name: kind === 'stored' ? '' : trace.name(row),
    depth,
    failed,
    ...(response && { httpStatus: response.status }),
    ...(rpcStatus && { rpcStatus }),
  }
}

/** Span kinds that are not indexed by start row, because another span can start at the same row. */
const handlerSpanKinds: ReadonlySet<RequestSpanKind> = new Set([
  'handler',
  'delivery',
  'queued',
  'stored',
])

class SpanBuilder {
  readonly roots: SpanNode[] = []
  isTruncated = false
  readonly #trace: TraceReader
  readonly #handlers: HandlerByRowIndex
  readonly #maxSpans: number
  /**
   * The spans by start row. Handlers are separate, because one row can start both a call and its
   * handler.
   */
  readonly #spans = new Map<number, SpanNode>()
  readonly #handling = new Map<number, SpanNode>()

  constructor(trace: TraceReader, handlers: HandlerByRowIndex, maxSpans: number) {
    this.#trace = trace
    this.#handlers = handlers
    this.#maxSpans = maxSpans
  }

  add(row: number): void {
    const trace = this.#trace
    const parent = trace.parent(row)
    switch (trace.kind(row)) {
      case EventKind.send:
        this.#begin('call', row, this.#runningAt(row))
        break
      case EventKind.arrive:
        this.#handle('handler', row, this.#begin('call', row, null))
        break
      case EventKind.receive:
        this.#handle('handler', row, this.#spans.get(parent) ?? null)
        break
      case EventKind.deliver:
        this.#handle('delivery', row, this.#spans.get(trace.parent(parent)) ?? null)
        break
      case EventKind.start:
        this.#addQueueWait(row, parent)
        break
      case EventKind.rejoin:
        this.#addStoredWork(row)
        break
      case EventKind.publish:
        this.#begin('publish', row, this.#runningAt(row))
        break
      case EventKind.query:
        if (trace.name(row) !== 'begin') this.#begin('statement', row, this.#runningAt(row))
        break
      case EventKind.sleep:
        this.#begin('sleep', row, this.#runningAt(row))
        break
      case EventKind.work:
        this.#begin('work', row, this.#runningAt(row))
        break
      default:
        this.#close(row, parent)
    }
  }

  #close(row: number, parent: number): void {
    const trace = this.#trace
    switch (trace.kind(row)) {
      case EventKind.reply:
      case EventKind.fail:
      case EventKind.ack:
      case EventKind.nack:
        this.#endHandler(row)
        break
      case EventKind.resume:
      case EventKind.reject:
      case EventKind.confirm:
        this.#end(
          this.#spans.get(findRequestRow(trace, row)),
          row,
          trace.kind(row) === EventKind.reject,
        )
        break
      case EventKind.accept:
        // A publisher that has not asked for a confirmation gets no response.
        if (parent !== 0 && trace.value(parent) === 1)
          this.#end(this.#spans.get(parent), row, false)
        break
      case EventKind.rows:
      case EventKind.refuse:
        this.#end(
          this.#spans.get(findStatementRow(trace, row)),
          row,
          trace.kind(row) === EventKind.refuse,
        )
        break
      case EventKind.wake:
      case EventKind.worked:
        this.#end(this.#spans.get(parent), row, false)
        break
    }
  }

  #runningAt(row: number): SpanNode | null {
    return this.#handling.get(this.#handlers.getArrivalRow(row)) ?? null
  }

  #begin(kind: RequestSpanKind, row: number, above: SpanNode | null): SpanNode {
    const lane = this.#trace.instance(row)
    const node: SpanNode = { kind, row, endRow: 0, lane, failed: false, above, below: [] }
    if (this.#spans.size + this.#handling.size >= this.#maxSpans) {
      this.isTruncated = true
      return node
    }
    if (!handlerSpanKinds.has(kind)) this.#spans.set(row, node)
    if (above === null) this.roots.push(node)
    else above.below.push(node)
    return node
  }

  #handle(kind: 'handler' | 'delivery', row: number, above: SpanNode | null): void {
    const node = this.#begin(kind, row, above)
    node.lane = this.#handlers.laneOf(row)
    this.#handling.set(row, node)
  }

  /** Adds a span for the time that a handler was queued. */
  #addQueueWait(row: number, arrival: number): void {
    const above = this.#handling.get(this.#handlers.getArrivalRow(row))
    if (above === undefined) return
    const node = this.#begin('queued', arrival, above)
    node.lane = above.lane
    node.endRow = row
  }

  /** Adds a span for stored work, from the end of the handler that stored it until it resumes. */
  #addStoredWork(row: number): void {
    const capturedAt = this.#trace.value(row)
    const above = this.#runningAt(capturedAt)
    const node = this.#begin('stored', above?.endRow || capturedAt, above)
    node.lane = above?.lane ?? node.lane
    node.endRow = row
    this.#handling.set(row, node)
  }

  #endHandler(row: number): void {
    const kind = this.#trace.kind(row)
    const failed = kind === EventKind.fail || kind === EventKind.nack
    const handling = this.#handling.get(this.#handlers.getArrivalRow(row))
    this.#end(handling, row, failed)
    if (this.#handlers.respondsImmediately(row))
      this.#end(handling?.above ?? undefined, row, failed)
  }

  #end(node: SpanNode | undefined, row: number, failed: boolean): void {
    if (node === undefined || node.endRow !== 0) return
    node.endRow = row
    node.failed = failed
  }

  /** Ends the open spans of each instance at its crash. */
  endCrashedSpans(outages: OutageIndex): void {
    const crashes = outages.all.filter(({ kind }) => isInstanceDownOutage(kind))
    if (crashes.length === 0) return
    for (const node of [...this.#spans.values(), ...this.#handling.values()]) {
      if (node.endRow !== 0) continue
      const crash = crashes.find(({ lane, from }) => lane === node.lane && from > node.row)
      if (crash !== undefined) this.#end(node, crash.from, true)
    }
  }
}
