/** What could have gone otherwise at an event: each a change to the faults of its run. */
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { Kind } from '../../app/trace/format.ts'
import type { Messages, SentMessage } from '../../app/trace/indexes/link-messages.ts'
import { isDown, type Outages } from '../../app/trace/indexes/outages.ts'
import type { TraceReader } from '../../app/trace/reader.ts'
import { ownName } from '../../app/trace/target-names.ts'
import { t } from '../i18n/translate.ts'
import { lasting } from '../run-settings/fault-text.ts'

/** One thing that could have gone otherwise. */
export interface WhatIf {
  readonly group: 'message' | 'call' | 'instance' | 'fault'
  /** As the menu says it: `Lose this message`. */
  readonly label: string
  /** What a branch with it is called: `the 5th message from order to broker is lost`. */
  readonly change: string
  /** Last row that a run with it has in common with this one. */
  readonly event: number
  /** All faults of the run with it. */
  readonly faults: readonly Fault[]
}

/** The run that is asked about. */
export interface AskedRun {
  readonly trace: TraceReader
  readonly messages: Messages
  readonly outages: Outages
  /** All its faults. */
  readonly faults: readonly Fault[]
  /** Says a fault in words. */
  readonly words: (fault: Fault) => string
}

const delaysMs = [50, 500, 5_000] as const
const pauseMs = 500
const slowFactor = 5
const slowMs = 1_000

/** What could have gone otherwise at a row, the nearest first. */
export function whatIfs(run: AskedRun, row: number): WhatIf[] {
  if (row < 1 || row > run.trace.count) return []
  return [
    ...withoutIt(run, row),
    ...aboutMessage(run, row),
    ...aboutCall(run, row),
    ...aboutInstance(run, row),
  ]
}

/** The fault whose work a row is, taken away. */
function withoutIt(run: AskedRun, row: number): WhatIf[] {
  const fault = faultOf(run, row)
  if (fault === undefined) return []
  const faults = run.faults.filter((one) => one !== fault)
  const change = t('runs.without', { fault: run.words(fault) })
  const label = t('runs.withoutThis', { what: fault.kind })
  return [{ group: 'fault', label, change, event: row - 1, faults }]
}

/** The fault that caused a crash or began an outage; undefined where none did. */
function faultOf({ trace, faults }: AskedRun, row: number): Fault | undefined {
  const kind = trace.kindName(row)
  const lane = trace.lane(trace.instance(row))
  const names = (name: string) => name === lane.name || name === lane.service
  const ms = trace.time(row) / 1_000
  return faults.find((fault) => {
    if (fault.kind !== kind) return false
    switch (fault.kind) {
      case 'crash':
        return names(fault.target) && becauseOf(fault) === trace.payload(row)
      case 'pause':
      case 'slow':
        return names(fault.target) && fault.fromMs === ms
      case 'partition':
        return fault.fromMs === ms && trace.payload(row) === `${fault.a} – ${fault.b}`
      default:
        return false
    }
  })
}

/** What the engine writes under a crash of this fault. */
export function becauseOf(fault: Extract<Fault, { kind: 'crash' }>): string {
  return `${momentOf(fault)}${fault.losesDisk ? ', with its disk' : ''}`
}

function momentOf({ when }: Extract<Fault, { kind: 'crash' }>): string {
  if ('atMs' in when) return `at ${Math.round(when.atMs * 1_000) / 1_000} ms`
  if ('event' in when) return `right after event ${when.event}`
  if ('call' in when) return `${when.side} its SDK call ${when.call}`
  return when.nth === 1 ? `${when.side} ${when.point}` : `${when.side} ${when.point} ${when.nth}`
}

function aboutMessage(run: AskedRun, row: number): WhatIf[] {
  const message = run.messages.at(row)
  if (message === null) return []
  const { from, to, nth, after } = message
  // What is said of the same message already would go before what is said now.
  const others = run.faults.filter((fault) => !isAbout(fault, message))
  const made = (label: string, fault: Fault): WhatIf => ({
    group: 'message',
    label,
    change: run.words(fault),
    event: after,
    faults: [...others, fault],
  })
  const way = { from, to, nth }
  const deliver: Fault = { kind: 'deliver', ...way }
  const kind = run.trace.kind(row)
  if (kind === Kind.drop) return [made(t('runs.deliverThisMessage'), deliver)]
  const isHurt = kind === Kind.duplicate || kind === Kind.delay
  return [
    ...(isHurt ? [made(t('runs.deliverItOnceIn'), deliver)] : []),
    made(t('runs.loseThisMessage'), { kind: 'drop', ...way }),
    made(t('runs.deliverThisMessageTwice'), { kind: 'duplicate', ...way }),
    ...delaysMs.map((byMs) =>
      made(t('runs.delayThisMessageBy', { byMs: lasting(byMs) }), { kind: 'delay', ...way, byMs }),
    ),
  ]
}

function isAbout(fault: Fault, { from, to, nth }: SentMessage): boolean {
  return 'from' in fault && fault.from === from && fault.to === to && fault.nth === nth
}

/** Kinds of rows that are SDK calls, with the word a crash point knows them by. */
const calls = new Map<number, string>([
  [Kind.send, 'call'],
  [Kind.publish, 'publish'],
  [Kind.query, 'query'],
  [Kind.sleep, 'sleep'],
  [Kind.work, 'work'],
])

function aboutCall(run: AskedRun, at: number): WhatIf[] {
  const { trace } = run
  // A statement is pointed at where its database executes it; its call is what woke that.
  const row = trace.kind(at) === Kind.execute ? trace.parent(at) : at
  const lane = trace.lane(trace.instance(row))
  if (lane.kind !== 'service' || !calls.has(trace.kind(row))) return []
  const target = ownName(lane, trace.lanes)
  const when = (side: 'before' | 'after') => pointOf(trace, row, side)
  const made = (side: 'before' | 'after'): WhatIf => {
    const fault: Fault = { kind: 'crash', target, when: when(side) }
    const what = callName(trace, row)
    return {
      group: 'call',
      label: t('runs.crashThis', { target, side, what }),
      change: run.words(fault),
      event: side === 'before' ? row - 1 : row,
      faults: [...run.faults, fault],
    }
  }
  return [made('before'), made('after')]
}

function callName(trace: TraceReader, row: number): string {
  const kind = trace.kind(row)
  if (kind !== Kind.query) return calls.get(kind)!
  const name = trace.name(row)
  return /^(begin|commit|rollback)$/.test(name) ? name : 'statement'
}

type Point = Extract<Extract<Fault, { kind: 'crash' }>['when'], { side: string }>

/**
 * A side of an SDK call as a crash point: by its word where the trace tells it for certain, else by
 * its number among all of the instance's calls. Both count over all lives.
 */
function pointOf(trace: TraceReader, row: number, side: 'before' | 'after'): Point {
  const kind = trace.kind(row)
  const lane = trace.instance(row)
  const name = trace.name(row)
  const isCommit = kind === Kind.query && name === 'commit'
  const point = isCommit
    ? 'commit'
    : kind === Kind.send
      ? `call:${name}`
      : kind === Kind.sleep || kind === Kind.work
        ? calls.get(kind)!
        : null
  let nth = 0
  for (let at = 1; at <= row; at++) {
    if (trace.instance(at) !== lane) continue
    const one = trace.kind(at)
    if (one === Kind.crash) {
      // A call it died before was counted, but left no row.
      const because = String(trace.payload(at))
      const hidden = point === null ? /^before / : new RegExp(`^before ${escaped(point)}( |$)`)
      if (hidden.test(because)) nth++
    } else if (point === null ? calls.has(one) : one === kind && matches(trace, at, kind, name))
      nth++
  }
  return point === null ? { side, call: nth } : { side, point, nth }
}

function matches(trace: TraceReader, row: number, kind: number, name: string): boolean {
  return kind === Kind.sleep || kind === Kind.work || trace.name(row) === name
}

function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
}

function aboutInstance(run: AskedRun, row: number): WhatIf[] {
  const { trace, outages, faults, words } = run
  const number = trace.instance(row)
  const target = ownName(trace.lane(number), trace.lanes)
  if (trace.lane(number).kind !== 'service') return []
  const isGone = outages.at(row).some(({ kind, lane }) => isDown(kind) && lane === number)
  if (isGone) return []
  const made = (label: string, fault: Fault): WhatIf => {
    const rest = { change: words(fault), event: row, faults: [...faults, fault] }
    return { group: 'instance', label, ...rest }
  }
  // A microsecond later, so that all that shares this instant is as it was.
  const fromMs = (trace.time(row) + 1) / 1_000
  const during = (ms: number) => ({ target, fromMs, untilMs: (trace.time(row) + 1) / 1_000 + ms })
  return [
    made(t('runs.crashRightHere', { target }), { kind: 'crash', target, when: { event: row } }),
    made(t('runs.pauseFromHereFor', { target, pauseMs: lasting(pauseMs) }), {
      kind: 'pause',
      ...during(pauseMs),
    }),
    made(t('runs.slowDownFoldFrom', { target, slowFactor, slowMs: lasting(slowMs) }), {
      kind: 'slow',
      factor: slowFactor,
      ...during(slowMs),
    }),
  ]
}
