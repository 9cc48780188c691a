/** What a note may say of an instant: `crash:order`, `call:billing.capture`, `breaker=open`. */
import { Kind, type KindCode } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'

/** A word of the grammar: which rows it may mean, and by which names each of them is called. */
export interface Word {
  readonly kinds: readonly KindCode[]
  /** None for a row that the word does not mean. */
  readonly names: (trace: TraceReader, row: number) => readonly string[]
}

type Names = Word['names']
const word = (kinds: readonly KindCode[], names: Names): Word => ({ kinds, names })

/** Instance and service, and of a link both its ends. */
const parties: Names = (trace, row) => {
  const lanes = [trace.lane(trace.instance(row)), trace.lane(trace.peer(row))]
  return lanes.flatMap(({ name, service }) => [name, service]).filter((name) => name !== '')
}

/** Whom the platform was asked to start or stop. */
const other: Names = (trace, row) => {
  const { name, service } = trace.lane(trace.peer(row))
  return [name, service]
}

const named: Names = (trace, row) => [trace.name(row)]

/** `charge` and `payments.charge`, where `lane` says who is called. */
const method =
  (lane: 'instance' | 'peer'): Names =>
  (trace, row) => {
    const name = trace.name(row)
    return [name, `${trace.lane(trace[lane](row)).service}.${name}`]
  }

/** Where no network lies between, a load has its answer in the instant in which it leaves. */
const answered: Names = (trace, row) => {
  if (trace.kind(row) === Kind.resume) return method('peer')(trace, row)
  const { kind } = trace.lane(trace.peer(row))
  const request = trace.request(row)
  const isThere = kind === 'load' && request > 0 && trace.kind(request) === Kind.arrive
  return isThere ? method('instance')(trace, row) : []
}

/** What an error's payload says. */
const said = (trace: TraceReader, row: number, field: 'code' | 'name'): unknown =>
  (trace.payload(row) as Readonly<Record<string, unknown>> | null | undefined)?.[field]

const rejected = (code: string): Word => {
  const called = method('peer')
  return word([Kind.reject], (trace, row) =>
    said(trace, row, 'code') === code ? called(trace, row) : [],
  )
}

const failed: Names = (trace, row) => {
  const error = said(trace, row, 'name')
  return [...method('instance')(trace, row), ...(typeof error === 'string' ? [error] : [])]
}

/** An instance that joins: it has not died before. */
const joined: Names = (trace, row) => {
  const lane = trace.instance(row)
  // It may have asked others before it was ready.
  let restart = trace.parent(row)
  while (
    restart !== 0 &&
    (trace.kind(restart) !== Kind.restart || trace.instance(restart) !== lane)
  )
    restart = trace.parent(restart)
  if (restart === 0) return []
  for (let before = restart - 1; before > 0; before--) {
    if (trace.instance(before) !== lane) continue
    if (trace.kind(before) === Kind.crash) return []
    if (trace.kind(before) === Kind.stop) break
  }
  return parties(trace, row)
}

/** Tables that a statement names behind certain words: a statement of its own, or within `with`. */
const statement = (behind: string, of = /^/): Word => {
  const pattern = new RegExp(`${behind}\\s+(?:only\\s+)?("[^"]+"|[\\w.]+)`, 'gi')
  return word([Kind.query], (trace, row) => {
    const sql = trace.name(row).trim()
    const tables = of.test(sql) ? [...sql.matchAll(pattern)].map(([, table]) => table!) : []
    return tables.map((table) => table.replaceAll('"', ''))
  })
}

const committed: Names = (trace, row) =>
  trace.name(row).trim().toLowerCase() === 'commit' ? parties(trace, row) : []

/** All words that stand before a colon, but for `check`. */
export const words: ReadonlyMap<string, Word> = new Map([
  ['crash', word([Kind.crash], parties)],
  ['restart', word([Kind.restart], parties)],
  ['start', word([Kind.ready], joined)],
  ['launch', word([Kind.launch], other)],
  ['drain', word([Kind.drain], other)],
  ['stop', word([Kind.stop], parties)],
  ['pause', word([Kind.pause], parties)],
  ['unpause', word([Kind.unpause], parties)],
  ['slow', word([Kind.slow], parties)],
  ['unslow', word([Kind.unslow], parties)],
  ['partition', word([Kind.partition], parties)],
  ['heal', word([Kind.heal], parties)],
  ['drop', word([Kind.drop], named)],
  ['duplicate', word([Kind.duplicate], named)],
  ['delay', word([Kind.delay], named)],
  ['call', word([Kind.send, Kind.arrive], method('peer'))],
  ['answer', word([Kind.resume, Kind.reply], answered)],
  ['timeout', rejected('timeout')],
  ['refused', rejected('refused')],
  ['lost', rejected('lost')],
  ['fail', word([Kind.fail, Kind.nack], failed)],
  ['publish', word([Kind.publish], named)],
  ['deliver', word([Kind.deliver], named)],
  ['dead', word([Kind.deadLetter], named)],
  ['copy', word([Kind.route], named)],
  ['assign', word([Kind.assign], parties)],
  ['select', statement(String.raw`(?<!delete\s+)\b(?:from|join)`, /^(?:select|with)\b/i)],
  ['insert', statement(String.raw`(?:^|\()\s*insert\s+into`)],
  ['update', statement(String.raw`(?:^|\()\s*update`)],
  ['delete', statement(String.raw`(?:^|\()\s*delete\s+from`)],
  ['commit', word([Kind.query], committed)],
])

/** `breaker=open`: a name in `state`, and the value it takes. */
export function stateWord(name: string): Word {
  return word([Kind.state], (trace, row) =>
    trace.name(row) === name ? [String(trace.payload(row))] : [],
  )
}

/** Faults at which a run is entered where no instant of it is named. */
export const firstFaults: readonly KindCode[] = [
  Kind.crash,
  Kind.partition,
  Kind.slow,
  Kind.pause,
  Kind.drop,
  Kind.duplicate,
  Kind.delay,
]
/** See {@link firstFaults}; one from outside goes before a service's own. */
export const firstRequests: readonly KindCode[] = [Kind.send, Kind.arrive]
