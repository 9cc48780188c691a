/** The map at one instant: who is up and what they do, what waits, what is on its way. */

import { Kind } from '../../../app/trace/format.ts'
import type { Executing } from '../../../app/trace/indexes/executing-lines.ts'
import type { Readings } from '../../../app/trace/indexes/indexed-trace.ts'
import type { Outage } from '../../../app/trace/indexes/outages.ts'
import type { StateValue } from '../../../app/trace/indexes/state-history.ts'
import { databasePrefix } from '../../../app/trace/target-names.ts'
import type { End } from './layout/message-path.ts'
import { endOf, type Lanes } from './nodes.ts'

/** How an instance is. */
export type InstanceState =
  | 'idle'
  | 'working'
  | 'crashed'
  | 'frozen'
  | 'slow'
  | 'absent'
  | 'starting'
  | 'draining'
  | 'gone'

/** One instance at an instant. */
export interface InstanceAt {
  readonly lane: number
  /** `server#2` */
  readonly name: string
  /** `v1`, or what the platform started it with. */
  readonly version: string
  readonly state: InstanceState
  /** Calls and messages that wait for it, and those it works on. */
  readonly waiting: number
  readonly working: number
}

/** An instance when `row` has happened; `whole` knows who is still to come in a covered run. */
export function instanceAt(
  readings: Readings,
  lane: number,
  row: number,
  whole = readings,
): InstanceAt {
  const { name } = readings.trace.lane(lane)
  const { waiting, working } = readings.queues.loadAt(lane, row)
  const rest = { lane, name, version: readings.lines.versionAt(lane, row), waiting, working }
  const state = stateOf(readings.outages.at(row), lane)
  if (state !== 'starting' && !hasJoined(whole, lane, row)) return { ...rest, state: 'absent' }
  return { ...rest, state: state ?? (working > 0 ? 'working' : 'idle') }
}

/** What may befall a database. */
export type Ailment = 'crashed' | 'frozen' | 'slow'

/** What ails a database; undefined while it is well. */
export function databaseStateAt(
  { trace, outages }: Readings,
  database: string,
  row: number,
): Ailment | undefined {
  const name = `${databasePrefix}${database}`
  const lane = trace.lanes.findIndex((one) => one.kind === 'database' && one.name === name)
  return lane < 0 ? undefined : (stateOf(outages.at(row), lane) as Ailment | undefined)
}

function stateOf(outages: readonly Outage[], lane: number): InstanceState | undefined {
  const own = outages.filter((outage) => outage.lane === lane).map(({ kind }) => kind)
  if (own.includes('crash')) return 'crashed'
  if (own.includes('gone')) return 'gone'
  if (own.includes('starting')) return 'starting'
  if (own.includes('pause')) return 'frozen'
  if (own.includes('draining')) return 'draining'
  return own.includes('slow') ? 'slow' : undefined
}

/** All instances that are deployed from the start load their code at time 0; others join later. */
function hasJoined(readings: Readings, lane: number, row: number): boolean {
  const first = readings.lanes.firstRow(lane)
  return first === 0 || first <= row || readings.trace.time(first) === 0
}

/** The line an instance is at, and what it told of its state. */
export interface Inside {
  readonly executing: Executing | null
  readonly values: readonly StateValue[]
}

/** What an instance shows of itself; who has nothing to do stands at no line. */
export function insideOf(
  readings: Readings,
  { lane, state }: InstanceAt,
  row: number,
  most: number,
): Inside {
  const rests = ['idle', 'absent', 'starting', 'gone'].includes(state)
  const values = readings.values.at(lane, row, most)
  // `server#1` to `server#4` stand as their cards do, whichever was told of first.
  if (values.every(({ name }) => /\d$/.test(name))) {
    values.sort((a, b) => byNumber.compare(a.name, b.name))
  }
  return { executing: rests ? null : readings.lines.at(lane, row), values }
}
const byNumber = new Intl.Collator('en', { numeric: true })

/** Pairs of parties between which the network is cut, both ways. */
export function cutsAt(readings: Readings, lanes: Lanes, row: number): ReadonlySet<string> {
  const cuts = new Set<string>()
  for (const { kind, lane, peer } of readings.outages.at(row)) {
    if (kind !== 'partition') continue
    const [a, b] = [lane, peer].map((one) =>
      readings.trace.lane(one).kind === 'broker' ? 'broker' : endOf(readings, lanes, one, '').party,
    )
    cuts.add(`${a} ${b}`).add(`${b} ${a}`)
  }
  return cuts
}

/** A message on its way: how far it is, from 0 to 1. */
export interface Travelling {
  /** The row where it left. */
  readonly key: number
  readonly from: End
  readonly to: End
  readonly share: number
  /** It will be lost on its way. */
  readonly lost: boolean
}

/** Messages on their way at a row, each as far as the playhead says. */
export function travellingAt(
  readings: Readings,
  lanes: Lanes,
  row: number,
  nowUs: number,
): Travelling[] {
  if (row === 0) return []
  const { trace } = readings
  return readings.queues.flightsAt(row).map(({ from, to, left, landed }) => {
    const start = trace.time(left)
    // One that never lands is shown half way: nobody knows where it is.
    const end = landed === 0 ? 0 : trace.time(landed)
    const share = landed === 0 ? 0.5 : end === start ? 1 : (nowUs - start) / (end - start)
    const kind = landed === 0 ? 0 : trace.kind(landed)
    return {
      key: left,
      from: endOf(readings, lanes, from, trace.name(left)),
      to: endOf(readings, lanes, to, trace.name(left)),
      share: Math.max(0, Math.min(1, share)),
      lost: kind === Kind.drop || kind === Kind.reject,
    }
  })
}

const mostId = 9

/** What a message is known by: its id, if it has a short one. */
export function idOfMessage(payload: unknown): string {
  if (typeof payload === 'string' || typeof payload === 'number') return cut(payload)
  if (typeof payload !== 'object' || payload === null) return ''
  const fields = Object.entries(payload)
  const named = fields.find(([name]) => name === 'id') ?? fields.find(([name]) => /id$/i.test(name))
  const value = named?.[1]
  return typeof value === 'string' || typeof value === 'number' ? cut(value) : ''
}

const cut = (value: string | number): string => {
  const text = String(value)
  return text.length > mostId ? '' : text
}

/** What a crashed instance was about to send, and never did. */
export interface NeverSent {
  /** The request's id, if it has one. */
  readonly id: string
  /** Topic, queue or service it was meant for, as the line says it. */
  readonly name: string
}

const sending = /\b(publish|enqueue|call)\s*(?:<[^>]*>)?\(\s*['"`]([\w.-]+)['"`]/

/** Undefined unless the instance died right before it sent something. `line` is where it died. */
export function neverSent(
  readings: Readings,
  { executing }: Inside,
  line: string,
): NeverSent | undefined {
  const { trace } = readings
  if (executing === null || trace.kind(executing.row) !== Kind.crash) return undefined
  const why = trace.payload(executing.row)
  if (typeof why !== 'string' || !/^before (publish|call)\b/.test(why)) return undefined
  const name = sending.exec(line)?.[2]
  const request = trace.request(executing.row)
  if (name === undefined) return undefined
  return { name, id: request === 0 ? '' : idOfMessage(trace.payload(request)) }
}
