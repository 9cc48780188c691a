/**
 * What a row is in the story of its run, said without row numbers, so that it can be found again in
 * another run: in the course of what it happened (its scope), and what it is there (its label). The
 * n-th row of a label in a scope is the same event in every run.
 *
 *   1 shop   send    placeOrder        scope: the run            label: call placeOrder of order
 *   2 order  receive                   scope: 1                  label: receive
 *   3 order  query   insert …          scope: 1, its handler     label: query insert …
 *   4 order  execute                   scope: 3                  label: execute
 *
 * What a handler does has the call it answers for its scope, not the row before: a statement more
 * leaves all that follows where it was. Stored work is taken up in the course of its request.
 */

import { Kind } from '../trace/format.ts'
import { Handlers } from '../trace/indexes/handlers.ts'
import { callOf } from '../trace/message-endpoints.ts'
import type { TraceReader } from '../trace/reader.ts'
import { statementRow } from '../trace/text/describe-event.ts'

/** Kinds that answer one question share a label: reply or fail, rows or refuse. */
const together = new Map<number, number>([
  [Kind.arrive, Kind.send],
  [Kind.fail, Kind.reply],
  [Kind.reject, Kind.resume],
  [Kind.confirm, Kind.resume],
  [Kind.nack, Kind.ack],
  [Kind.refuse, Kind.rows],
])
/** Follow from the row that caused them, whatever code runs. */
const echoes = new Set<number>([
  Kind.receive,
  Kind.accept,
  Kind.deliver,
  Kind.requeue,
  Kind.deadLetter,
  Kind.route,
  Kind.offset,
  Kind.wake,
  Kind.worked,
  Kind.fire,
  Kind.drop,
  Kind.duplicate,
  Kind.delay,
  Kind.start,
])
/** Happen to an instance, not in the course of any work. */
const fates = new Set<number>([
  Kind.ready,
  Kind.crash,
  Kind.restart,
  Kind.pause,
  Kind.unpause,
  Kind.slow,
  Kind.unslow,
  Kind.disconnect,
  Kind.connect,
  Kind.assign,
  Kind.stop,
])
/** May come to several instances of a service at once: each finds its own first. */
const spread = new Set<number>([Kind.deliver, Kind.requeue, Kind.deadLetter])
/** Told apart by what they are called; what follows from a row is called as that. */
const named = new Set<number>([
  Kind.send,
  Kind.arrive,
  Kind.publish,
  Kind.query,
  Kind.state,
  Kind.count,
  Kind.deliver,
])

/** Words of two runs as numbers they share. */
export class SharedWords {
  readonly #numbers = new Map<string, number>()

  of(text: string): number {
    const known = this.#numbers.get(text)
    if (known !== undefined) return known
    const number = this.#numbers.size + 1
    this.#numbers.set(text, number)
    return number
  }
}

/** Scope and labels of a trace's rows, by row. */
export interface Identities {
  /** The row it happened in the course of; below 0 the life of an instance, 0 the run itself. */
  readonly scopes: Int32Array
  /** As near as can be: instances by name where a message goes to several. */
  readonly exact: Int32Array
  /** Services in place of instances, statements by verb and table. */
  readonly wide: Int32Array
}

/** Rows looked at between two yields. */
const slice = 4_096

/** Finds scope and labels of all rows; yields now and then, for whoever must not wait. */
export function* identitiesOf(
  trace: TraceReader,
  words: SharedWords,
): Generator<undefined, Identities> {
  const { count } = trace
  const handlers = new Handlers(trace)
  const labels = new Labels(trace, words)
  const lives = new Lives(trace, words)
  const scopes = new Int32Array(count + 1)
  const exact = new Int32Array(count + 1)
  const wide = new Int32Array(count + 1)
  for (let row = 1; row <= count; row++) {
    handlers.extend(row)
    scopes[row] = scopeOf(trace, row, handlers, lives)
    labels.find(row)
    exact[row] = labels.exact
    wide[row] = labels.wide
    if (row % slice === 0) yield
  }
  return { scopes, exact, wide }
}

function scopeOf(trace: TraceReader, row: number, handlers: Handlers, lives: Lives): number {
  const kind = trace.kind(row)
  const instance = trace.instance(row)
  if (fates.has(kind)) return lives.at(instance, kind === Kind.restart)
  const call = kind === Kind.start ? 0 : callOf(trace, row)
  if (call !== 0) return call
  if (kind === Kind.execute || kind === Kind.rows || kind === Kind.refuse)
    return statementRow(trace, row)
  if (echoes.has(kind)) return trace.parent(row)
  if (kind === Kind.rejoin) return trace.request(row)
  if (kind === Kind.partition || kind === Kind.heal || kind === Kind.limit) return 0
  if (trace.lane(instance).kind === 'load') return 0
  const handler = handlers.of(row)
  if (handler === 0) return lives.at(instance, false)
  // A call at the door has no receive: the scope of its handler is the call in both cases.
  return trace.kind(handler) === Kind.receive ? trace.parent(handler) || handler : handler
}

/** Which life of an instance is going on. */
class Lives {
  readonly #trace: TraceReader
  readonly #words: SharedWords
  readonly #counts = new Map<number, number>()
  readonly #scopes = new Map<number, number>()

  constructor(trace: TraceReader, words: SharedWords) {
    this.#trace = trace
    this.#words = words
  }

  at(lane: number, begins: boolean): number {
    if (begins) {
      this.#counts.set(lane, (this.#counts.get(lane) ?? 0) + 1)
      this.#scopes.delete(lane)
    }
    let scope = this.#scopes.get(lane)
    if (scope === undefined) {
      const { name } = this.#trace.lane(lane)
      scope = -this.#words.of(`life ${this.#counts.get(lane) ?? 0} of ${name}`)
      this.#scopes.set(lane, scope)
    }
    return scope
  }
}

/** Labels of rows; each different one is put into words once. */
class Labels {
  exact = 0
  wide = 0
  readonly #trace: TraceReader
  readonly #words: SharedWords
  /** Instance and peer → their place among the pairs seen. */
  readonly #pairs = new Map<number, number>()
  /** Kind, name and pair → both labels. */
  readonly #known = new Map<number, readonly [exact: number, wide: number]>()

  constructor(trace: TraceReader, words: SharedWords) {
    this.#trace = trace
    this.#words = words
  }

  /** Sets {@link exact} and {@link wide} for a row. */
  find(row: number): void {
    const trace = this.#trace
    const kind = trace.kind(row)
    const name = named.has(kind) ? trace.nameIndex(row) : 0
    const lanes = trace.instance(row) * 65_536 + trace.peer(row)
    let pair = this.#pairs.get(lanes)
    if (pair === undefined) {
      pair = this.#pairs.size
      this.#pairs.set(lanes, pair)
    }
    const key = (pair * 65_536 + name) * 64 + kind
    let found = this.#known.get(key)
    if (found === undefined) {
      found = this.#worded(row, kind, name === 0 ? '' : nameOf(trace, row))
      this.#known.set(key, found)
    }
    this.exact = found[0]
    this.wide = found[1]
  }

  #worded(row: number, kind: number, name: string): readonly [number, number] {
    const trace = this.#trace
    const what = together.get(kind) ?? kind
    const one = trace.lane(trace.instance(row))
    const other = trace.lane(trace.peer(row))
    const exact = spread.has(kind) || fates.has(kind)
    const head = kind === Kind.query ? statementHead(name) : name
    const label = (text: string, lanes: readonly string[]) =>
      this.#words.of(`${what} ${text} ${lanes.join(' ')}`)
    return [
      label(name, exact ? [one.name, other.name] : [one.service, other.service]),
      label(head, [one.service, other.service]),
    ]
  }
}

/** What a row is called; a statement as it reads, however it is broken into lines. */
export function nameOf(trace: TraceReader, row: number): string {
  const name = trace.name(row)
  return trace.kind(row) === Kind.query ? name.replace(/\s+/g, ' ').trim() : name
}

/** `insert into orders`, `select from stock`: what stays when the rest of a statement is edited. */
function statementHead(sql: string): string {
  const verb = /^\s*(\w+)/.exec(sql)?.[1]?.toLowerCase() ?? ''
  const table = /\b(?:into|from|update|table)\s+"?([\w.]+)/i.exec(sql)?.[1]?.toLowerCase() ?? ''
  return `${verb} ${table}`
}
