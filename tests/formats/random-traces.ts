/**
 * Generates small random traces. Rows are in time order and refer only to earlier rows. Most of
 * these traces cannot occur in a real run, but the exporters must still handle them.
 */
import * as fc from 'fast-check'
import { EventKind, type EventKindName } from '../../app/model/trace/format.ts'
import { TestTraceWriter } from '../fixtures/trace.ts'

const lanes = ['', 'shop', 'broker', 'order#1', 'order#2', 'stock'] as const
const payloads = [
  undefined,
  null,
  'in words',
  { message: 'no "such" row\n=1+1', code: '42P01' },
  { id: 'm-1', payload: { n: 1 } },
  [1, 2n ** 70n, new Date(0)],
]

const draft = fc.record({
  kind: fc.constantFrom(...(Object.keys(EventKind) as EventKindName[])),
  gapUs: fc.nat(3),
  lane: fc.constantFrom(...lanes),
  peer: fc.constantFrom(...lanes),
  name: fc.constantFrom('', 'placeOrder', 'order.created', 'select *\n  from "t"', 'ü, "q"'),
  back: fc.nat(5),
  requestBack: fc.nat(12),
  valueBack: fc.nat(6),
  line: fc.nat(90),
  payload: fc.constantFrom(...payloads),
})

/** Generates up to 40 rows for {@link buildTraceFromRows}. */
export const arbitraryTraceRows = fc.array(draft, { maxLength: 40 })

/**
 * Builds a trace from generated rows. Tests generate rows because they are easier to read in a
 * failure report.
 */
export function buildTraceFromRows(
  rows: typeof arbitraryTraceRows extends fc.Arbitrary<infer Drafts> ? Drafts : never,
) {
  const writer = new TestTraceWriter()
  writer.lane('shop', 'load')
  writer.lane('broker', 'broker')
  for (const lane of lanes.slice(3)) writer.lane(lane)
  let timeUs = 0
  for (const [i, { kind, gapUs, back, requestBack, valueBack, ...rest }] of rows.entries()) {
    timeUs += gapUs
    const rowBack = (by: number) => Math.max(0, i - by)
    const parent = rowBack(back)
    writer.row(kind, {
      ...rest,
      timeUs,
      parent,
      request: rowBack(requestBack),
      value: rowBack(valueBack),
    })
  }
  return writer.reader()
}
