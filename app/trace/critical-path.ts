/**
 * What the end of a request waited for: from its last row back along the rows that woke one
 * another, each wait with the span it was spent in. Work beside it could take longer and nobody
 * would notice.
 *
 *   order   placeOrder   ▐███━━▌
 *   order     work          ▐██▌
 *   order     stored          ▐━━━━━━━━▌
 *   order       publish                ▐━▌
 */
import { EventKind, endsLife } from './format.ts'
import type { TraceReader } from './reader.ts'
import type { Span } from './spans.ts'

/** A stretch of time on the way to the end, virtual µs. */
export interface Wait {
  readonly fromUs: number
  readonly toUs: number
}

/** The waits that lie on the critical path, by the span they were spent in. */
export function criticalPath(trace: TraceReader, spans: readonly Span[]): Map<Span, Wait[]> {
  const waits = new Map<Span, Wait[]>()
  const first = spans[0]?.row ?? 0
  let row = lastRow(trace, spans)
  while (row > first) {
    const cause = causeOf(trace, spans, row)
    // Causes lie before what they cause; a damaged trace must not hang the window.
    if (cause < first || cause >= row) break
    const span = trace.time(cause) < trace.time(row) ? spentIn(trace, spans, cause, row) : undefined
    if (span !== undefined) {
      const own = waits.get(span) ?? []
      waits.set(span, [{ fromUs: trace.time(cause), toUs: trace.time(row) }, ...own])
    }
    row = cause
  }
  return waits
}

/** The row that a row had to wait for: of stored work that of who stored it, not the clock's. */
function causeOf(trace: TraceReader, spans: readonly Span[], row: number): number {
  if (trace.kind(row) !== EventKind.rejoin) return trace.parent(row)
  return spans.find(({ kind, endRow }) => kind === 'stored' && endRow === row)?.row ?? 0
}

/** The last that is known of the request; what a crash cut off waited for nothing more. */
function lastRow(trace: TraceReader, spans: readonly Span[]): number {
  let last = 0
  for (const { row, endRow } of spans) {
    last = Math.max(last, row, endRow > 0 && !endsLife(trace.kind(endRow)) ? endRow : 0)
  }
  return last
}

/** The span that the time between a row and its cause was spent in: the one it begins or ends. */
function spentIn(
  trace: TraceReader,
  spans: readonly Span[],
  cause: number,
  row: number,
): Span | undefined {
  // A message that waited at the broker leads into its delivery.
  if (trace.kind(row) === EventKind.deliver) return spans.findLast((span) => span.row === row)
  return (
    spans.findLast((span) => span.endRow === row && span.row <= cause) ??
    spans.findLast((span) => span.row === cause) ??
    spans.findLast((span) => span.row < cause && (span.endRow === 0 || span.endRow > row))
  )
}
