/**
 * Where work belongs in a trace, as text that outlives the code that does it: W3C's `traceparent`,
 * as OpenTelemetry sends it along. Its ids are the rows of the request and of where it was taken,
 * the same as in exported traces, which have the run's own half before the request's.
 *
 *   00-0000000000000000000000000000002a-0000000000000031-01      request 42, taken at row 49
 */

/** A place in a trace. */
export interface TraceContext {
  /** Row of the request. */
  readonly request: number
  /** Row that the code descended from which took it. */
  readonly row: number
}

const shape = /00-0{16}([0-9a-f]{16})-([0-9a-f]{16})-01/
const whole = new RegExp(`^${shape.source}$`)
/** Characters of a context. */
const length = 55

/** A row as the eight bytes that other tools know a span by. */
export const spanId = (row: number) => row.toString(16).padStart(16, '0')

/** Writes it down. */
export const contextText = ({ request, row }: TraceContext) =>
  `00-${spanId(0)}${spanId(request)}-${spanId(row)}-01`

/** Reads it back; null for whatever else it is. */
export function contextOf(text: unknown): TraceContext | null {
  const found = typeof text === 'string' ? whole.exec(text) : null
  if (found === null) return null
  return { request: Number.parseInt(found[1]!, 16), row: Number.parseInt(found[2]!, 16) }
}

/** Where the context ends that the byte at `at` is part of; 0 if it is part of none. */
export function contextEnd(bytes: Uint8Array, at: number): number {
  const from = Math.max(0, at - length + 1)
  const text = String.fromCharCode(...bytes.subarray(from, at + length))
  const found = shape.exec(text)
  return found !== null && from + found.index <= at ? from + found.index + length : 0
}
