/** Makes the sketch of where the stage stands. */

import type { Readings } from '../../app/trace/indexes/indexed-trace.ts'
import { servicesOf } from '../../app/trace/indexes/lane-order.ts'
import { type Sketch, sketchSize } from '../store/timeline-thumbnail.ts'
import type { Span } from '../viewer/timeline/time-window.ts'

const { columns } = sketchSize
/** Of a longer span only every so-manieth row is looked at. */
const mostRows = 20_000

/** Who did something in a span, and who was down. It tells no more than the readings have read. */
export function sketchOf(readings: Readings, { fromUs, toUs }: Span, nowUs: number): Sketch {
  const { trace, rows, outages } = readings
  const shareOf = (us: number) => Math.max(0, Math.min(1, (us - fromUs) / (toUs - fromUs)))
  const columnOf = (us: number) => Math.min(columns - 1, Math.floor(shareOf(us) * columns))
  const services = servicesOf(trace)
  const parties = new Map<string, { name: string; service: number; marks: string[] }>()
  const marksOf = new Map<number, string[]>()
  for (const number of readings.lanes.shown) {
    const { kind, service: name } = trace.lane(number)
    const service = kind === 'service' ? services.indexOf(name) : -1
    const key = `${kind} ${name}`
    if (!parties.has(key)) parties.set(key, { name, service, marks: Array(columns).fill('.') })
    marksOf.set(number, parties.get(key)!.marks)
  }
  const [first, last] = [Math.max(1, trace.rowAt(fromUs)), Math.min(rows, trace.rowAt(toUs))]
  const step = Math.max(1, Math.ceil((last - first) / mostRows))
  for (let row = first; row <= last; row += step) {
    if (trace.time(row) < fromUs) continue
    const column = columnOf(trace.time(row))
    for (const lane of [trace.instance(row), trace.peer(row)]) {
      marksOf.get(lane)?.fill('|', column, column + 1)
    }
  }
  for (const { kind, lane, from, to } of outages.all) {
    const [downUs, upUs] = [trace.time(Math.max(1, from)), trace.time(Math.min(rows, to))]
    if (kind !== 'crash' || downUs > toUs || upUs < fromUs) continue
    marksOf.get(lane)?.fill('x', columnOf(downUs), columnOf(upUs) + 1)
  }
  const all = [...parties.values()].map((party) => ({ ...party, marks: party.marks.join('') }))
  // Where there are too many, those stay to whom most happens.
  const weightOf = ({ marks }: { marks: string }) =>
    marks.includes('x') ? columns + 1 : marks.replaceAll('.', '').length
  const kept = all.toSorted((a, b) => weightOf(b) - weightOf(a)).slice(0, sketchSize.lanes)
  const now = Math.round(shareOf(nowUs) * 1_000) / 1_000
  return { lanes: all.filter((lane) => kept.includes(lane)), now }
}
