/** What the broker does by its rules, in words: copies, places in a log, declarations. */
import { Kind } from '../format.ts'
import type { TraceReader } from '../reader.ts'
import { literal } from './format-value.ts'

/** Payload of such a row. */
export interface Declared {
  readonly exchange?: { readonly type: string }
  readonly queue?: Readonly<Record<string, boolean>>
  readonly bind?: string
  readonly unbind?: string
  readonly by?: { readonly key?: string; readonly headers?: object }
  readonly refused?: string
}

/** What such a row tells; undefined for rows of other kinds. */
export function ofBroker(trace: TraceReader, row: number): string | undefined {
  const value = trace.value(row)
  const name = trace.name(row)
  switch (trace.kind(row)) {
    case Kind.route:
      return name.endsWith(']') ? `has it as record ${value}` : 'gets a copy'
    case Kind.offset:
      return name.includes('/') ? `goes on at record ${value}` : `begins at record ${value} now`
    case Kind.assign:
      return `reads on from record ${value}`
    case Kind.declare:
      return declared((trace.payload(row) ?? {}) as Declared)
    default:
      return undefined
  }
}

function declared({ exchange, queue, bind, unbind, by, refused }: Declared): string {
  const asked =
    exchange !== undefined
      ? `exchange of type ${exchange.type}`
      : queue !== undefined
        ? ['queue', ...Object.keys(queue).map((name) => `${name}: ${queue[name]}`)].join(', ')
        : `${bind === undefined ? 'no longer gets' : 'gets'} ${wanted(by)} from ${bind ?? unbind}`
  return refused === undefined ? asked : `${asked}: refused, ${refused}`
}

/** What a binding lets through. */
export function wanted({ key, headers }: NonNullable<Declared['by']> = {}): string {
  if (key !== undefined) return `'${key}'`
  return headers === undefined ? 'all' : literal(headers)
}
