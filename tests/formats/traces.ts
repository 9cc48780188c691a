/**
 * Small traces by chance: rows of any kind between any lanes, in order of time, each woken by and
 * answering to rows before it. Most are of no run there could be; their writers must stand that.
 */
import fc from 'fast-check'
import { EventKind, type KindName } from '../../app/trace/format.ts'
import { TraceWriter } from '../fixtures/trace.ts'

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
  kind: fc.constantFrom(...(Object.keys(EventKind) as KindName[])),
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

/** What a trace of at most 40 rows is made of; {@link traceOf} makes it. */
export const drafts = fc.array(draft, { maxLength: 40 })

/** The trace of some drafts, which print better when a property fails. */
export function traceOf(rows: typeof drafts extends fc.Arbitrary<infer Drafts> ? Drafts : never) {
  const writer = new TraceWriter()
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
