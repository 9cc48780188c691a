/**
 * Identifies an event without using its row number, so that it can be found in another run. An
 * identity consists of a scope (the work that the event belongs to) and a label (its role in that
 * work). The n-th row with a given label in a scope is the same event in every run.
 *
 *   1 shop   send    placeOrder        scope: the run            label: call placeOrder of order
 *   2 order  receive                   scope: 1                  label: receive
 *   3 order  query   insert …          scope: 1, its handler     label: query insert …
 *   4 order  execute                   scope: 3                  label: execute
 *
 * The scope of a handler's events is the call that it serves, not the previous row, so an added
 * statement does not change the identity of later events. Stored work resumes in the scope of its
 * request.
 */

import { EventKind } from '../../model/trace/format.ts'
import { HandlerByRowIndex } from '../../model/trace/indexes/handler-by-row.ts'
import { findRequestRow } from '../../model/trace/message-endpoints.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { findStatementRow } from '../../model/trace/text/describe-event.ts'

/**
 * Alternative outcomes of one operation share a label, such as `reply` and `fail`, or `rows` and
 * `refuse`.
 */
const canonicalKinds = new Map<number, number>([
  [EventKind.arrive, EventKind.send],
  [EventKind.fail, EventKind.reply],
  [EventKind.reject, EventKind.resume],
  [EventKind.confirm, EventKind.resume],
  [EventKind.nack, EventKind.ack],
  [EventKind.refuse, EventKind.rows],
])
/** Event kinds whose scope is their parent row, regardless of which code is running. */
const consequenceKinds = new Set<number>([
  EventKind.receive,
  EventKind.accept,
  EventKind.deliver,
  EventKind.requeue,
  EventKind.deadLetter,
  EventKind.route,
  EventKind.offset,
  EventKind.wake,
  EventKind.worked,
  EventKind.fire,
  EventKind.drop,
  EventKind.duplicate,
  EventKind.delay,
  EventKind.block,
  EventKind.start,
])
/** Event kinds that affect a whole instance and belong to no handler. */
const lifecycleKinds = new Set<number>([
  EventKind.ready,
  EventKind.crash,
  EventKind.restart,
  EventKind.pause,
  EventKind.unpause,
  EventKind.slow,
  EventKind.unslow,
  EventKind.skew,
  EventKind.disconnect,
  EventKind.connect,
  EventKind.assign,
  EventKind.stop,
])
/**
 * Event kinds that can reach several instances of a service. They are matched by instance first.
 */
const fanOutKinds = new Set<number>([EventKind.deliver, EventKind.requeue, EventKind.deadLetter])
/**
 * Event kinds whose label includes their name. The events that they cause only repeat that name.
 */
const namedKinds = new Set<number>([
  EventKind.send,
  EventKind.arrive,
  EventKind.publish,
  EventKind.query,
  EventKind.state,
  EventKind.count,
  EventKind.deliver,
  EventKind.commitOffset,
])

/** Interns the strings of two runs as shared numbers. */
export class LabelInterner {
  readonly #numbers = new Map<string, number>()

  intern(text: string): number {
    const known = this.#numbers.get(text)
    if (known !== undefined) return known
    const number = this.#numbers.size + 1
    this.#numbers.set(text, number)
    return number
  }
}

/** The scope and labels of each row of a trace, indexed by row. */
export interface EventIdentities {
  /**
   * The enclosing row. A negative value is an incarnation of an instance, and 0 is the run itself.
   */
  readonly scopes: Int32Array
  /** The most specific label. It names the instance if a message can go to several. */
  readonly exact: Int32Array
  /**
   * The fallback label. It names services rather than instances, and statements by verb and table.
   */
  readonly wide: Int32Array
}

/** The number of rows to process between yields. */
const rowsPerYield = 4_096

/**
 * Computes the scope and labels of every row, and yields periodically so that the caller can stay
 * responsive.
 */
export function* computeEventIdentities(
  trace: TraceReader,
  interner: LabelInterner,
): Generator<undefined, EventIdentities> {
  const { count } = trace
  const handlers = new HandlerByRowIndex(trace)
  const labels = new Labels(trace, interner)
  const incarnations = new Incarnations(trace, interner)
  const scopes = new Int32Array(count + 1)
  const exact = new Int32Array(count + 1)
  const wide = new Int32Array(count + 1)
  for (let row = 1; row <= count; row++) {
    handlers.extend(row)
    scopes[row] = findScope(trace, row, handlers, incarnations)
    labels.find(row)
    exact[row] = labels.exact
    wide[row] = labels.wide
    if (row % rowsPerYield === 0) yield
  }
  return { scopes, exact, wide }
}

function findScope(
  trace: TraceReader,
  row: number,
  handlers: HandlerByRowIndex,
  incarnations: Incarnations,
): number {
  const kind = trace.kind(row)
  const instance = trace.instance(row)
  if (lifecycleKinds.has(kind)) return incarnations.at(instance, kind === EventKind.restart)
  const call = kind === EventKind.start ? 0 : findRequestRow(trace, row)
  if (call !== 0) return call
  if (kind === EventKind.execute || kind === EventKind.rows || kind === EventKind.refuse)
    return findStatementRow(trace, row)
  if (consequenceKinds.has(kind)) return trace.parent(row)
  if (kind === EventKind.rejoin) return trace.request(row)
  if (kind === EventKind.partition || kind === EventKind.heal || kind === EventKind.limit) return 0
  if (trace.lane(instance).kind === 'load') return 0
  const handler = handlers.getArrivalRow(row)
  if (handler === 0) return incarnations.at(instance, false)
  // An `arrive` call has no `receive` row. In both cases, the scope of the handler is the call.
  return trace.kind(handler) === EventKind.receive ? trace.parent(handler) || handler : handler
}

/** Tracks the current incarnation of each instance. */
class Incarnations {
  readonly #trace: TraceReader
  readonly #interner: LabelInterner
  readonly #counts = new Map<number, number>()
  readonly #scopes = new Map<number, number>()

  constructor(trace: TraceReader, interner: LabelInterner) {
    this.#trace = trace
    this.#interner = interner
  }

  at(lane: number, isRestart: boolean): number {
    if (isRestart) {
      this.#counts.set(lane, (this.#counts.get(lane) ?? 0) + 1)
      this.#scopes.delete(lane)
    }
    let scope = this.#scopes.get(lane)
    if (scope === undefined) {
      const { name } = this.#trace.lane(lane)
      scope = -this.#interner.intern(`life ${this.#counts.get(lane) ?? 0} of ${name}`)
      this.#scopes.set(lane, scope)
    }
    return scope
  }
}

/** Computes row labels, and builds each distinct label only once. */
class Labels {
  exact = 0
  wide = 0
  readonly #trace: TraceReader
  readonly #interner: LabelInterner
  /** Maps an instance and peer to a dense pair index. */
  readonly #pairs = new Map<number, number>()
  /** Caches both labels by kind, name, and pair. */
  readonly #cache = new Map<number, readonly [exact: number, wide: number]>()

  constructor(trace: TraceReader, interner: LabelInterner) {
    this.#trace = trace
    this.#interner = interner
  }

  /** Sets {@link exact} and {@link wide} for a row. */
  find(row: number): void {
    const trace = this.#trace
    const kind = trace.kind(row)
    const name = namedKinds.has(kind) ? trace.nameIndex(row) : 0
    const lanes = trace.instance(row) * 65_536 + trace.peer(row)
    let pair = this.#pairs.get(lanes)
    if (pair === undefined) {
      pair = this.#pairs.size
      this.#pairs.set(lanes, pair)
    }
    const key = (pair * 65_536 + name) * 64 + kind
    let found = this.#cache.get(key)
    if (found === undefined) {
      found = this.#buildLabels(row, kind, name === 0 ? '' : getNormalizedRowName(trace, row))
      this.#cache.set(key, found)
    }
    this.exact = found[0]
    this.wide = found[1]
  }

  #buildLabels(row: number, kind: number, name: string): readonly [number, number] {
    const trace = this.#trace
    const canonicalKind = canonicalKinds.get(kind) ?? kind
    const instance = trace.lane(trace.instance(row))
    const peer = trace.lane(trace.peer(row))
    const exact = fanOutKinds.has(kind) || lifecycleKinds.has(kind)
    const head = kind === EventKind.query ? summarizeStatement(name) : name
    const label = (text: string, lanes: readonly string[]) =>
      this.#interner.intern(`${canonicalKind} ${text} ${lanes.join(' ')}`)
    return [
      label(name, exact ? [instance.name, peer.name] : [instance.service, peer.service]),
      label(head, [instance.service, peer.service]),
    ]
  }
}

/** Returns the name of a row, with the whitespace of SQL statements normalized. */
export function getNormalizedRowName(trace: TraceReader, row: number): string {
  const name = trace.name(row)
  return trace.kind(row) === EventKind.query ? name.replace(/\s+/g, ' ').trim() : name
}

/**
 * Returns the verb and table of a statement, such as `insert orders`, which usually survive an
 * edit.
 */
function summarizeStatement(sql: string): string {
  const verb = /^\s*(\w+)/.exec(sql)?.[1]?.toLowerCase() ?? ''
  const table = /\b(?:into|from|update|table)\s+"?([\w.]+)/i.exec(sql)?.[1]?.toLowerCase() ?? ''
  return `${verb} ${table}`
}
