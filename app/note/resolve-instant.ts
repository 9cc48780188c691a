/** Finds the events of a run that a note's links name. */
import { instead, listed } from '../lab/suggestions.ts'
import type { LabDescription } from '../protocol/lab-description.ts'
import type { RunResult } from '../protocol/run.ts'
import { Kind, type KindCode } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { firstFaults, firstRequests, stateWord, type Word, words } from './event-selectors.ts'
import type { RunName } from './link-syntax.ts'
import { checkOf } from './resolve-number.ts'

/** `[killed](@crash:order)`: an instant of a run. */
export interface Instant {
  /** Null where no run was named so far. */
  readonly run: RunName | null
  /** `crash:order,2`; empty for where a run is best entered: see {@link beginningOf}. */
  readonly what: string
  /** The link's title: the pane to look at. */
  readonly pane: string | null
  /** The one before it in its paragraph and of the same run. */
  readonly after: Instant | null
}

/** A finished run whose whole trace is there. */
export interface Traced {
  readonly trace: TraceReader
  readonly result: Pick<RunResult, 'checks' | 'scenario'>
}

/** The row of an event, or a sentence about why there is none. */
export type Place = number | string

type Known = Pick<LabDescription, 'checks'>

/** Where the story stands: at a row, in a request; 0 for none. */
interface Standing {
  readonly row: number
  readonly request: number
}

/**
 * The event that is meant: the next after the one before it in its paragraph, in the same request
 * if that has one, else in any. `,n` is the nth of the run, wherever it stands.
 */
export function placeOf(instant: Instant, lab: Known, run: Traced): Place {
  return found(instant, reached(instant.after, lab, run), lab, run)
}

function found(instant: Instant, from: Standing, lab: Known, run: Traced): Place {
  const place = meantRow(instant, from, lab, run)
  return typeof place === 'number' ? carriedOut(run.trace, place) : place
}

/** Rows within which a database answers. */
const nearRows = 10_000

/** A statement is shown where its database has carried it out, if it has. */
function carriedOut(trace: TraceReader, row: number): number {
  if (row === 0 || trace.kind(row) !== Kind.query) return row
  const last = Math.min(trace.count, row + nearRows)
  for (let at = row + 1; at <= last; at++) {
    if (trace.kind(at) === Kind.execute && trace.parent(at) === row) return at
  }
  return row
}

function meantRow({ what, after }: Instant, from: Standing, lab: Known, run: Traced): Place {
  const { trace } = run
  if (what === '') return beginningOf(trace)
  if (what === 'end') return trace.count
  if (what.startsWith('check:')) return witnessOf(what.slice('check:'.length), lab, run)
  const counted = /^(.*),(\d+)$/.exec(what)
  const [, named = what, count] = counted ?? []
  const meant = meaningOf(named)
  if (typeof meant === 'string') return meant
  const rows = rowsNamed(trace, meant)
  if (rows.length === 0) return neverSeen(trace, named, meant)
  if (count !== undefined) {
    return rows[Number(count) - 1] ?? `\`${what}\` does not happen: there are ${rows.length}.`
  }
  const next = rows.filter((row) => row > from.row)
  const isSame = (row: number) => from.request > 0 && requestOf(trace, row) === from.request
  const same = next.find(isSame)
  return same ?? next[0] ?? onlyBefore(named, after!)
}

/** Where the links up to that one have led; one that does not happen leads nowhere. */
function reached(instant: Instant | null, lab: Known, run: Traced): Standing {
  if (instant === null) return { row: 0, request: 0 }
  const before = reached(instant.after, lab, run)
  const row = found(instant, before, lab, run)
  if (typeof row === 'string') return before
  return { row, request: requestOf(run.trace, row) || before.request }
}

/** The request an event belongs to: a call from outside is its own. */
function requestOf(trace: TraceReader, row: number): number {
  return trace.request(row) || (firstRequests.includes(trace.kind(row)) ? row : 0)
}

/** A word, and what it is said of: null for anything. */
interface Meaning {
  readonly word: Word
  readonly whom: string | null
}

function meaningOf(named: string): Meaning | string {
  const [, state, value] = /^([^=:]+)=(.*)$/.exec(named) ?? []
  if (state !== undefined) return { word: stateWord(state), whom: value! }
  const colon = named.indexOf(':')
  const name = colon < 0 ? named : named.slice(0, colon)
  const word = words.get(name)
  if (word !== undefined) return { word, whom: colon < 0 ? null : named.slice(colon + 1) }
  const all = [...words.keys(), 'check', 'end']
  return `There is no "${name}": ${instead(name, all)} A value in \`state\` is name=value.`
}

function rowsNamed(trace: TraceReader, { word, whom }: Meaning): readonly number[] {
  return rowsOf(trace, word.kinds).filter((row) => {
    const names = word.names(trace, row)
    return whom === null ? names.length > 0 : names.includes(whom)
  })
}

const indexes = new WeakMap<TraceReader, readonly (readonly number[])[]>()

/** Rows of some kinds, ascending; found once for a trace, which must be whole. */
function rowsOf(trace: TraceReader, kinds: readonly KindCode[]): readonly number[] {
  let index = indexes.get(trace)
  if (index === undefined) {
    const found: number[][] = []
    for (let row = 1; row <= trace.count; row++) {
      const kind = trace.kind(row)
      found[kind] ??= []
      found[kind].push(row)
    }
    index = found
    indexes.set(trace, index)
  }
  const rows = kinds.flatMap((kind) => index[kind] ?? [])
  return kinds.length > 1 ? rows.sort((a, b) => a - b) : rows
}

/**
 * Where a run is best entered: at the first fault that meets it at work, since one that was there
 * from the beginning is no event; else where its first request is deepest in the system.
 */
function beginningOf(trace: TraceReader): Place {
  const requests = rowsOf(trace, firstRequests)
  const fromOutside = requests.find((row) => trace.lane(trace.instance(row)).kind === 'load')
  const first = fromOutside ?? requests[0]
  const faults = rowsOf(trace, firstFaults)
  if (first === undefined) return faults[0] ?? 'Nothing happens in this run: no fault, no request.'
  return faults.find((row) => row > first) ?? depthOf(trace, first)
}

const answers: ReadonlySet<number> = new Set([Kind.reply, Kind.fail, Kind.resume, Kind.reject])

/** The last place in the code that a request comes to before anything in it is answered. */
function depthOf(trace: TraceReader, request: number): number {
  const last = Math.min(trace.count, request + nearRows)
  let deepest = request
  for (let row = request + 1; row <= last; row++) {
    if (trace.request(row) !== request) continue
    if (answers.has(trace.kind(row))) break
    if (trace.line(row) > 0) deepest = row
  }
  return deepest
}

function witnessOf(beginning: string, lab: Known, { trace, result }: Traced): Place {
  const check = checkOf(beginning, lab, result)
  if (typeof check === 'string') return check
  const { name, kind, held, judged, witness } = check
  if (!judged) return `"${name}" was not judged: ${witness?.because ?? 'there is no reason.'}`
  if (held !== (kind === 'sometimes')) {
    return held
      ? `"${name}" held: there is no place where it fails.`
      : `"${name}" was not seen: there is no place where it happens.`
  }
  // What is true of no single event is true of the run: seen from its end.
  return witness?.event || trace.count
}

/** What is there instead, in the run's own names. */
function neverSeen(trace: TraceReader, named: string, { word, whom }: Meaning): string {
  const never = `\`${named}\` does not happen`
  const [state] = named.split('=')
  const seen = new Set(rowsOf(trace, word.kinds).flatMap((row) => word.names(trace, row)))
  if (named.includes('=') && !named.includes(':')) {
    if (seen.size > 0) return `${never}: \`${state}\` was ${listed([...seen])}.`
    const names = new Set(rowsOf(trace, word.kinds).map((row) => trace.name(row)))
    return `${never}: in \`state\` ${instead(state!, [...names])}`
  }
  if (whom === null || seen.size === 0) return `${never}, nor anything of the kind.`
  return `${never}: ${instead(whom, [...seen])}`
}

function onlyBefore(named: string, { what }: Instant): string {
  const link = what === '' ? 'the run’s first fault' : `\`${what}\``
  return `\`${named}\` happens only before ${link}, the link in front of it: tell it first, or count (\`${named},1\`).`
}
