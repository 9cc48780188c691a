import type { CallView, Visit } from '../../../model/sdk/orrery.d.ts'
import { EventKind } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'

type OpenVisit = { -readonly [Key in keyof Visit]: Visit[Key] }

/** Follows calls through the instances that received them. */
export function listVisits(reader: TraceReader, calls: readonly CallView[]): Visit[] {
  const callsByRow = new Map(calls.map((call) => [call.event, call]))
  const visits = new Map<number, OpenVisit>()
  /** The visit to which a row belongs, until the visit has requested CPU time. */
  const owners = new Map<number, OpenVisit>()
  const waiting = new Map<number, OpenVisit>()
  /** The running jobs and the `work` rows that wait for a core, by lane. */
  const queues = new Map<number, { running: number; rows: number[] }>()
  const startsMs = new Map<number, number>()

  for (let row = 1; row <= reader.count; row++) {
    const kind = reader.kind(row)
    const parent = reader.parent(row)
    const atMs = reader.time(row) / 1_000
    const lane = reader.instance(row)
    if (kind === EventKind.arrive || kind === EventKind.receive) {
      const call = callsByRow.get(kind === EventKind.arrive ? row : findSend(reader, parent))
      if (call === undefined || visits.has(call.event)) continue
      const visit = { call, event: row, servedMs: atMs, endEvent: undefined }
      visits.set(call.event, visit)
      owners.set(row, visit)
    } else if (kind === EventKind.reply || kind === EventKind.fail) {
      const visit = visits.get(reader.value(row))
      if (visit !== undefined) visit.endEvent ??= row
    } else if (kind === EventKind.start) {
      const visit = visits.get(reader.value(row))
      if (visit !== undefined && owners.has(visit.event)) owners.set(row, visit)
    } else if (kind === EventKind.work) {
      const queue = queues.get(lane) ?? { running: 0, rows: [] }
      queues.set(lane, queue)
      if (queue.running < (reader.lane(lane).cores ?? 1)) {
        queue.running += 1
        startsMs.set(row, atMs)
      } else queue.rows.push(row)
      const visit = owners.get(parent)
      if (visit === undefined || !owners.delete(visit.event)) continue
      visit.servedMs = undefined
      waiting.set(row, visit)
    } else if (kind === EventKind.worked) {
      const queue = queues.get(lane)
      const visit = waiting.get(parent)
      // A job with priority overtakes the queue, so its start follows from its duration.
      if (visit !== undefined)
        visit.servedMs = startsMs.get(parent) ?? atMs - reader.value(parent) / 1_000
      if (queue === undefined) continue
      const overtaker = queue.rows.indexOf(parent)
      if (overtaker >= 0) queue.rows.splice(overtaker, 1)
      else if (queue.rows.length > 0) startsMs.set(queue.rows.shift()!, atMs)
      else queue.running -= 1
    } else if (kind === EventKind.crash) queues.delete(lane)
    else if (owners.has(parent) && kind !== EventKind.send) owners.set(row, owners.get(parent)!)
  }
  return [...visits.values()]
}

/** A delayed or duplicated message has further rows between its `send` and its `receive`. */
function findSend(reader: TraceReader, row: number): number {
  let found = row
  while (found > 0 && reader.kind(found) !== EventKind.send) found = reader.parent(found)
  return found
}
