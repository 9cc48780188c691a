/**
 * Computes the state of the map at the cursor: instance states, backlogs, and in-flight messages.
 */

import { databaseTargetPrefix } from '../../../../app/model/trace/fault-target-names.ts'
import { EventKind } from '../../../../app/model/trace/format.ts'
import { readHttpRequest } from '../../../../app/model/trace/http-rows.ts'
import type { ExecutingLocation } from '../../../../app/model/trace/indexes/executing-lines.ts'
import type { IndexedTrace } from '../../../../app/model/trace/indexes/indexed-trace.ts'
import type { Outage } from '../../../../app/model/trace/indexes/outages.ts'
import type { InstanceStateValue } from '../../../../app/model/trace/indexes/state-history.ts'
import type { TraceReader } from '../../../../app/model/trace/reader.ts'
import { readResponseStatus } from '../../../../app/model/trace/response-status.ts'
import { getMapEndpointForLane, type LanesByMapNode } from './build-topology.ts'
import type { MapEndpoint } from './layout/message-path.ts'

export type InstanceState =
  'idle' | 'working' | 'crashed' | 'frozen' | 'slow' | 'absent' | 'starting' | 'draining' | 'gone'

/** The state of an instance at one row. */
export interface InstanceSnapshot {
  readonly lane: number
  /** The instance name, such as `server#2`. */
  readonly name: string
  /** `v1`, or the version that the platform deployed. */
  readonly version: string
  readonly state: InstanceState
  /** The number of queued calls and messages. `activeHandlers` is the number in progress. */
  readonly waiting: number
  readonly activeHandlers: number
}

/**
 * Returns an instance's state after `row`. In a covered run, `fullTrace` identifies instances that
 * join later.
 */
export function getInstanceSnapshot(
  indexes: IndexedTrace,
  lane: number,
  row: number,
  fullTrace = indexes,
): InstanceSnapshot {
  const { name } = indexes.trace.lane(lane)
  const { waiting, activeHandlers } = indexes.queues.loadAt(lane, row)
  const common = {
    lane,
    name,
    version: indexes.lines.versionAt(lane, row),
    waiting,
    activeHandlers,
  }
  const state = getOutageState(indexes.outages.at(row), lane)
  if (state !== 'starting' && !hasJoined(fullTrace, lane, row))
    return { ...common, state: 'absent' }
  return { ...common, state: state ?? (activeHandlers > 0 ? 'working' : 'idle') }
}

export type DatabaseFaultState = 'crashed' | 'frozen' | 'slow'

/** Returns a database's fault state, or undefined if it is healthy. */
export function getDatabaseFaultState(
  { trace, outages }: IndexedTrace,
  database: string,
  row: number,
): DatabaseFaultState | undefined {
  const name = `${databaseTargetPrefix}${database}`
  const lane = trace.lanes.findIndex(
    (candidate) => candidate.kind === 'database' && candidate.name === name,
  )
  return lane < 0
    ? undefined
    : (getOutageState(outages.at(row), lane) as DatabaseFaultState | undefined)
}

function getOutageState(outages: readonly Outage[], lane: number): InstanceState | undefined {
  const kinds = outages.filter((outage) => outage.lane === lane).map(({ kind }) => kind)
  if (kinds.includes('crash')) return 'crashed'
  if (kinds.includes('gone')) return 'gone'
  if (kinds.includes('starting')) return 'starting'
  if (kinds.includes('pause')) return 'frozen'
  if (kinds.includes('draining')) return 'draining'
  return kinds.includes('slow') ? 'slow' : undefined
}

/** Initially deployed instances load their code at time 0. Other instances join later. */
export function hasJoined(indexes: IndexedTrace, lane: number, row: number): boolean {
  const first = indexes.lanes.firstRow(lane)
  return first === 0 || first <= row || indexes.trace.time(first) === 0
}

/** An instance's executing line and its reported state values. */
export interface InstanceActivity {
  readonly executing: ExecutingLocation | null
  readonly values: readonly InstanceStateValue[]
}

/**
 * Returns an instance's executing line and state values. An idle instance has no executing line.
 */
export function getInstanceActivity(
  indexes: IndexedTrace,
  { lane, state }: InstanceSnapshot,
  row: number,
  maxValues = Number.POSITIVE_INFINITY,
): InstanceActivity {
  const isInactive = ['idle', 'absent', 'starting', 'gone'].includes(state)
  const values = indexes.values.at(lane, row, maxValues)
  // Numbered names such as `server#1` are sorted like their cards, regardless of which was reported
  // first.
  if (values.every(({ name }) => /\d$/.test(name))) {
    values.sort((a, b) => numericCollator.compare(a.name, b.name))
  }
  return { executing: isInactive ? null : indexes.lines.at(lane, row), values }
}
const numericCollator = new Intl.Collator('en', { numeric: true })

/** An in-flight message. `share` is its progress from 0 to 1. */
export interface InFlightMapMessage {
  /** The row at which the message was sent. */
  readonly key: number
  readonly from: MapEndpoint
  readonly to: MapEndpoint
  readonly share: number
  /** True if the message will be lost in transit. */
  readonly lost: boolean
}

/** Returns the messages in flight at a row, positioned according to the playhead. */
export function getInFlightMessages(
  indexes: IndexedTrace,
  lanes: LanesByMapNode,
  row: number,
  nowUs: number,
): InFlightMapMessage[] {
  if (row === 0) return []
  const { trace } = indexes
  return indexes.queues.listMessagesAt(row).map(({ from, to, left, arrivalRow }) => {
    const start = trace.time(left)
    // A message that never arrives has no known position, so it is shown halfway.
    const end = arrivalRow === 0 ? 0 : trace.time(arrivalRow)
    const share = arrivalRow === 0 ? 0.5 : end === start ? 1 : (nowUs - start) / (end - start)
    const kind = arrivalRow === 0 ? 0 : trace.kind(arrivalRow)
    return {
      key: left,
      from: getMapEndpointForLane(indexes, lanes, from, trace.name(left)),
      to: getMapEndpointForLane(indexes, lanes, to, trace.name(left)),
      share: Math.max(0, Math.min(1, share)),
      lost: kind === EventKind.drop || kind === EventKind.reject,
    }
  })
}

/**
 * Returns the possible labels of the message that was sent at a row, longest first: the route and
 * the method of an HTTP request, the status of an HTTP response, or the ID in any other payload.
 */
export function listMessageLabels(trace: TraceReader, row: number): string[] {
  const request = readHttpRequest(trace, row)
  if (request !== null) return [trace.name(row), request.method]
  return [String(readResponseStatus(trace, row)?.label ?? getMessageLabelId(trace.payload(row)))]
}

const maxIdLength = 9

/** Returns a message's ID for use as a label, or '' if it has no short ID. */
export function getMessageLabelId(payload: unknown): string {
  if (typeof payload === 'string' || typeof payload === 'number') return toShortId(payload)
  if (typeof payload !== 'object' || payload === null) return ''
  const fields = Object.entries(payload)
  const idField =
    fields.find(([name]) => name === 'id') ?? fields.find(([name]) => /id$/i.test(name))
  const value = idField?.[1]
  return typeof value === 'string' || typeof value === 'number' ? toShortId(value) : ''
}

const toShortId = (value: string | number): string => {
  const text = String(value)
  return text.length > maxIdLength ? '' : text
}

/** A message that an instance was about to send when it crashed. */
export interface MessageUnsentAtCrash {
  /** The request's ID, if it has one. */
  readonly id: string
  /** The destination topic, queue, or service, as written in the source line. */
  readonly name: string
}

const sendCallPattern = /\b(publish|enqueue|call)\s*(?:<[^>]*>)?\(\s*['"`]([\w.-]+)['"`]/

/**
 * Returns undefined unless the instance crashed immediately before a send. `line` is the source
 * line of the crash.
 */
export function findUnsentMessage(
  indexes: IndexedTrace,
  { executing }: InstanceActivity,
  line: string,
): MessageUnsentAtCrash | undefined {
  const { trace } = indexes
  if (executing === null || trace.kind(executing.row) !== EventKind.crash) return undefined
  const reason = trace.payload(executing.row)
  if (typeof reason !== 'string' || !/^before (publish|call)\b/.test(reason)) return undefined
  const name = sendCallPattern.exec(line)?.[2]
  const request = trace.request(executing.row)
  if (name === undefined) return undefined
  return { name, id: request === 0 ? '' : getMessageLabelId(trace.payload(request)) }
}
