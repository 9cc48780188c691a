/**
 * What a row of the trace says, in words: short beside the drawing, whole in the log and the CLI.
 */

import { EventKind } from '../format.ts'
import { findRequestRow } from '../message-endpoints.ts'
import type { TraceReader } from '../reader.ts'
import { ofBroker } from './describe-broker-event.ts'
import { formatDuration, formatValue, pluralize, statement } from './format-value.ts'

const departures = new Set<number>([
  EventKind.send,
  EventKind.arrive,
  EventKind.reply,
  EventKind.fail,
  EventKind.publish,
  EventKind.ack,
  EventKind.nack,
  EventKind.drop,
  EventKind.duplicate,
  EventKind.delay,
  EventKind.partition,
  EventKind.heal,
])
const arrivals = new Set<number>([
  EventKind.receive,
  EventKind.resume,
  EventKind.reject,
  EventKind.accept,
  EventKind.confirm,
  EventKind.deliver,
])

/**
 * Whom a row concerns besides its own instance, and which method, topic or queue: `→ order
 * placeOrder`.
 */
export function partnersOf(trace: TraceReader, row: number): string {
  const kind = trace.kind(row)
  const name = trace.name(row)
  const peer = trace.lane(trace.peer(row)).name
  // Statements are told by `whatHappened`, with their parameters in place.
  if (kind >= EventKind.query && kind <= EventKind.refuse) return ''
  if (peer === '') return name
  const arrow = departures.has(kind) ? '→' : arrivals.has(kind) ? '←' : '·'
  return name === '' ? `${arrow} ${peer}` : `${arrow} ${peer} ${name}`
}

/**
 * What a row tells beyond who and whom: its payload, statement, reason or duration. May be empty.
 */
export function describeEventDetail(trace: TraceReader, row: number, room = 200): string {
  const kind = trace.kind(row)
  const ownDoing = ofBroker(trace, row)
  if (ownDoing !== undefined) return ownDoing
  if (kind < EventKind.publish) return ofCall(trace, row, room)
  if (kind < EventKind.query) return ofMessage(trace, row, room)
  if (kind < EventKind.sleep) return ofStatement(trace, row, room)
  if (kind < EventKind.ready) return ofCode(trace, row, room)
  return ofFault(trace, row, room)
}

function ofCall(trace: TraceReader, row: number, room: number): string {
  switch (trace.kind(row)) {
    case EventKind.send:
    case EventKind.arrive:
    case EventKind.receive:
    case EventKind.reply:
      return given(trace, payloadRow(trace, row), room)
    case EventKind.start: {
      const waited = sinceText(trace, trace.parent(row), row)
      return waited === '' ? 'begins' : `begins, waited ${waited}`
    }
    case EventKind.resume: {
      const result = given(trace, payloadRow(trace, row), room)
      const took = sinceText(trace, findRequestRow(trace, row), row)
      if (took === '') return result || 'answered'
      return result === '' ? `answered after ${took}` : `${result} after ${took}`
    }
    case EventKind.reject: {
      const error = trace.payload(row) as { code?: string } | null
      const text = errorText(error, room)
      // A time-out says itself how long it took.
      const took =
        error?.code === 'timeout' ? '' : sinceText(trace, findRequestRow(trace, row), row)
      return took === '' ? text : `${text} after ${took}`
    }
    default:
      return errorText(trace.payload(row), room)
  }
}

/** How long after `from` a row came; '' for at once, or if there is no `from`. */
function sinceText(trace: TraceReader, from: number, row: number): string {
  const us = from === 0 ? 0 : trace.time(row) - trace.time(from)
  return us > 0 ? formatDuration(us) : ''
}

function ofMessage(trace: TraceReader, row: number, room: number): string {
  const value = trace.value(row)
  switch (trace.kind(row)) {
    case EventKind.publish:
      return given(trace, row, room)
    case EventKind.accept:
      return accepted(trace, row, room)
    case EventKind.confirm:
      return 'the broker has it'
    case EventKind.deliver: {
      const text = given(trace, payloadRow(trace, row), room)
      return value > 1 ? `attempt ${value}${text === '' ? '' : `, ${text}`}` : text
    }
    case EventKind.ack:
      return whyOf(trace, row) || 'acknowledged'
    case EventKind.nack: {
      const text = errorText(trace.payload(row), room)
      return text === '' ? 'refused, comes again' : `${text}, comes again`
    }
    case EventKind.requeue:
      return `taken back: ${whyOf(trace, row) || 'it was not acknowledged'}`
    default:
      return `put aside: ${whyOf(trace, row) || 'delivered too often'}`
  }
}

function accepted(trace: TraceReader, row: number, room: number): string {
  const queues = trace.value(row)
  const text = given(trace, payloadRow(trace, row), room)
  const message = trace.payload(row)
  const key = isMessage(message) && message.key !== undefined ? `key ${message.key}` : ''
  const copies = queues > 1 ? `for ${pluralize(queues, 'queue')}` : ''
  return [text, key, copies].filter((part) => part !== '').join(', ')
}

/** How the broker writes a message: with its id, and its payload inside. */
function isMessage(payload: unknown): payload is { id: string; payload?: unknown; key?: string } {
  if (typeof payload !== 'object' || payload === null) return false
  return 'payload' in payload && 'id' in payload
}

function whyOf(trace: TraceReader, row: number): string {
  const payload = trace.payload(row)
  if (typeof payload === 'string') return payload
  if (typeof payload !== 'object' || payload === null || !('why' in payload)) return ''
  return String(payload.why)
}

function ofStatement(trace: TraceReader, row: number, room: number): string {
  const asked = trace.kind(row) === EventKind.query ? row : statementRow(trace, row)
  const sql =
    asked === 0 ? trace.name(row) : statement(trace.name(asked), trace.payload(asked), room)
  switch (trace.kind(row)) {
    case EventKind.query:
      return sql
    case EventKind.execute: {
      const payload = trace.payload(row)
      if (payload === undefined || payload === null) return sql
      const { pages } = payload as { pages?: number }
      return `${sql}: ${pages ? pluralize(pages, 'page') : errorText(payload, room)}`
    }
    case EventKind.rows:
      return rowsText(trace, row, room)
    default:
      return errorText(trace.payload(row), room)
  }
}

function rowsText(trace: TraceReader, row: number, room: number): string {
  const count = pluralize(trace.value(row), 'row')
  const rows = trace.payload(row)
  return Array.isArray(rows) && rows.length > 0 ? `${count} ${formatValue(rows, room)}` : count
}

function ofCode(trace: TraceReader, row: number, room: number): string {
  const value = trace.value(row)
  switch (trace.kind(row)) {
    case EventKind.log: {
      const text = trace.payload(row)
      return typeof text === 'string' ? text.slice(0, room) : formatValue(text, room)
    }
    case EventKind.state:
      return `= ${formatValue(trace.payload(row), room)}`
    case EventKind.count: {
      const { atMs } = trace.payload(row) as { atMs: number }
      return `${value < 0 ? '' : '+'}${value}, happened at ${formatDuration(atMs * 1_000)}`
    }
    case EventKind.rejoin:
      return `request #${trace.request(row)}, stored ${sinceText(trace, value, row) || '0 ms'} before`
    default:
      return value > 0 ? formatDuration(value) : ''
  }
}

function ofFault(trace: TraceReader, row: number, room: number): string {
  switch (trace.kind(row)) {
    case EventKind.ready:
      return 'code loaded'
    case EventKind.restart:
      return reason(trace, row, comesBack(trace, row))
    case EventKind.uncaught:
      return errorText(trace.payload(row), room)
    case EventKind.connect:
      return 'connected'
    case EventKind.launch:
      return ofLaunch(trace, row)
    case EventKind.drain: {
      const us = trace.value(row)
      return us > 0 ? `has ${formatDuration(us)} to finish` : 'at once'
    }
    case EventKind.obeyed: {
      const asked = trace.value(row)
      const isStart = asked > 0 && trace.kind(asked) === EventKind.launch
      return reason(trace, row, isStart ? 'is ready' : 'is gone')
    }
    default: {
      const value = trace.value(row)
      return reason(trace, row, value > 0 ? formatDuration(value) : '')
    }
  }
}

function comesBack(trace: TraceReader, row: number): string {
  const { kind } = trace.lane(trace.instance(row))
  if (kind === 'broker') return 'what is durable is there again'
  if (kind === 'database') return 'takes statements again'
  return isFirstLife(trace, row) ? 'joins' : 'memory empty, database kept'
}

/** `v2 in eu, takes 500 ms`, as far as it was said. */
function ofLaunch(trace: TraceReader, row: number): string {
  const { version = '', place } = (trace.payload(row) ?? {}) as { version?: string; place?: string }
  const us = trace.value(row)
  const which = [version, place === undefined ? '' : `in ${place}`].filter((part) => part !== '')
  return [which.join(' '), us > 0 ? `takes ${formatDuration(us)}` : '']
    .filter((part) => part !== '')
    .join(', ')
}

function reason(trace: TraceReader, row: number, otherwise: string): string {
  const payload = trace.payload(row)
  if (payload === undefined || payload === null) return otherwise
  return typeof payload === 'string' ? payload : formatValue(payload)
}

function given(trace: TraceReader, row: number, room: number): string {
  if (row === 0 || !trace.hasPayload(row)) return ''
  const payload = trace.payload(row)
  const kind = trace.kind(row)
  const brokers = kind === EventKind.accept || kind === EventKind.deliver
  const own = brokers && isMessage(payload) ? payload.payload : payload
  return own === undefined ? '' : formatValue(own, room)
}

/** `TypeError: x is not a function`, `23505: duplicate key …`, whatever of it there is. */
function errorText(payload: unknown, room: number): string {
  if (typeof payload === 'string') return payload
  if (typeof payload !== 'object' || payload === null) return ''
  const { name, code, message } = payload as { name?: unknown; code?: unknown; message?: unknown }
  const head = code ?? name
  if (head === undefined && message === undefined) return formatValue(payload, room)
  return [head, message].filter((part) => part !== undefined && part !== '').join(': ')
}

/** A replica that joins late has a lane behind the broker's and no row before. */
function isFirstLife(trace: TraceReader, row: number): boolean {
  const lane = trace.instance(row)
  const broker = trace.lanes.findIndex(({ kind }) => kind === 'broker')
  if (broker < 0 || lane < broker) return false
  for (let at = row - 1; at > 0; at--) {
    if (trace.instance(at) === lane) return trace.kind(at) === EventKind.stop
  }
  return true
}

/** An arrival often leaves its payload where it was sent: the row that holds it, 0 for none. */
export function payloadRow(trace: TraceReader, row: number): number {
  for (let at = row, hops = 0; at !== 0 && hops < 4; at = trace.parent(at), hops++) {
    if (trace.hasPayload(at)) return at
    const kind = trace.kind(at)
    if (kind === EventKind.send || kind === EventKind.publish || kind === EventKind.arrive) return 0
  }
  return 0
}

/** The `query` row behind an `execute`, `rows` or `refuse`; 0 if it is not in the trace. */
export function statementRow(trace: TraceReader, row: number): number {
  for (let at = row, hops = 0; at !== 0 && hops < 4; at = trace.parent(at), hops++) {
    if (trace.kind(at) === EventKind.query) return at
  }
  return 0
}

/** Everything a row says in one line: kind, partners and what happened. */
export function sentence(trace: TraceReader, row: number, room = 200): string {
  const partners = partnersOf(trace, row)
  const what = describeEventDetail(trace, row, room)
  return [trace.lane(trace.instance(row)).name, trace.kindName(row), partners, what]
    .filter((part) => part !== '')
    .join(' ')
}
