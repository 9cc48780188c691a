/** What stands on a lifeline for each kind of event: shape first, colour only for failure. */

import { Kind } from '../../../app/trace/format.ts'
import { Shape, type Step } from '../../../app/trace/indexes/sequence-steps.ts'
import { callOf, rejectCode } from '../../../app/trace/message-endpoints.ts'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { t, type Words } from '../../i18n/translate.ts'

/** Shapes of marks. `dead` is a filled disc with a cross, `cross` an empty one. */
export type Glyph = 'dead' | 'cross' | 'ring' | 'dot' | 'diamond' | 'triangle' | 'bars' | 'dash'

/** A mark and its words. */
export interface Mark {
  readonly glyph: Glyph
  readonly label: string
  readonly failed: boolean
}

/** Marks by kind, with the key of their words; what has none is named by its row. */
const marks = new Map<number, Omit<Mark, 'label'> & { word: keyof Words['marks'] | '' }>([
  [Kind.crash, { glyph: 'dead', word: 'crash', failed: true }],
  [Kind.restart, { glyph: 'ring', word: 'restart', failed: false }],
  [Kind.launch, { glyph: 'triangle', word: 'startsAnother', failed: false }],
  [Kind.drain, { glyph: 'bars', word: 'stopsOne', failed: false }],
  [Kind.stop, { glyph: 'dead', word: 'gone', failed: false }],
  [Kind.obeyed, { glyph: 'dot', word: 'done', failed: false }],
  [Kind.ready, { glyph: 'ring', word: 'ready', failed: false }],
  [Kind.start, { glyph: 'triangle', word: 'begins', failed: false }],
  [Kind.nack, { glyph: 'cross', word: 'threw', failed: true }],
  [Kind.requeue, { glyph: 'ring', word: 'takenBack', failed: false }],
  [Kind.deadLetter, { glyph: 'cross', word: 'putAside', failed: true }],
  [Kind.route, { glyph: 'diamond', word: 'hasACopy', failed: false }],
  [Kind.offset, { glyph: 'dash', word: 'goesOn', failed: false }],
  [Kind.assign, { glyph: 'ring', word: 'reads', failed: false }],
  [Kind.declare, { glyph: 'dash', word: 'declares', failed: false }],
  [Kind.log, { glyph: 'dash', word: 'log', failed: false }],
  [Kind.state, { glyph: 'diamond', word: '', failed: false }],
  [Kind.count, { glyph: 'diamond', word: 'counts', failed: false }],
  [Kind.sleep, { glyph: 'bars', word: 'sleep', failed: false }],
  [Kind.wake, { glyph: 'dot', word: 'wakes', failed: false }],
  [Kind.work, { glyph: 'bars', word: 'work', failed: false }],
  [Kind.worked, { glyph: 'dot', word: 'done', failed: false }],
  [Kind.fire, { glyph: 'triangle', word: 'timer', failed: false }],
  [Kind.rejoin, { glyph: 'triangle', word: 'takenUp', failed: false }],
  [Kind.drop, { glyph: 'cross', word: 'lost', failed: true }],
  [Kind.duplicate, { glyph: 'diamond', word: 'copied', failed: false }],
  [Kind.delay, { glyph: 'diamond', word: 'delayed', failed: false }],
  [Kind.partition, { glyph: 'cross', word: 'cutOff', failed: true }],
  [Kind.heal, { glyph: 'ring', word: 'joined', failed: false }],
  [Kind.pause, { glyph: 'bars', word: 'frozen', failed: false }],
  [Kind.unpause, { glyph: 'ring', word: 'goesOn', failed: false }],
  [Kind.slow, { glyph: 'bars', word: 'slow', failed: false }],
  [Kind.unslow, { glyph: 'ring', word: 'fullSpeed', failed: false }],
  [Kind.disconnect, { glyph: 'cross', word: 'disconnected', failed: true }],
  [Kind.connect, { glyph: 'ring', word: 'connected', failed: false }],
  [Kind.uncaught, { glyph: 'cross', word: 'uncaught', failed: true }],
  [Kind.limit, { glyph: 'cross', word: 'limit', failed: true }],
])

/** The mark of a row. */
export function markOf(trace: TraceReader, row: number): Mark {
  const kind = trace.kind(row)
  if (kind === Kind.reject) return { glyph: 'cross', label: rejectCode(trace, row), failed: true }
  const mark = marks.get(kind)
  if (mark === undefined) return { glyph: 'dot', label: trace.kindName(row), failed: false }
  const { glyph, word, failed } = mark
  return { glyph, label: word === '' ? trace.name(row) : t(`marks.${word}`), failed }
}

/** The words on a message's arrow, and whether it carries a failure. */
export function arrowOf(trace: TraceReader, step: Step): { label: string; failed: boolean } {
  const row = step.departure === 0 ? step.row : step.departure
  switch (trace.kind(row)) {
    case Kind.reply:
      return { label: t('sequence.reply'), failed: false }
    case Kind.fail:
      return { label: t('sequence.error'), failed: true }
    case Kind.resume:
      return { label: t('sequence.reply'), failed: false }
    default:
      return { label: trace.name(row), failed: false }
  }
}

/**
 * The word beside a statement's square: `insert`, `commit`; whether it writes for good, or failed.
 */
export function statementOf(
  trace: TraceReader,
  step: Step,
): { label: string; commits: boolean; failed: boolean } {
  const row = step.departure === 0 ? step.row : step.departure
  const word = /[a-z]+/i.exec(trace.name(row))?.[0]?.toLowerCase() ?? 'statement'
  const failed = trace.kind(step.row) === Kind.refuse || trace.hasPayload(step.row)
  return { label: word, commits: word === 'commit' && !failed, failed }
}

/** Lanes a step is drawn between; `to` is 0 for what stays on one lane. */
export function lanesOf(trace: TraceReader, step: Step): { from: number; to: number } {
  if (step.shape === Shape.statement || step.shape === Shape.mark) {
    return { from: trace.instance(step.row), to: 0 }
  }
  const row = step.departure === 0 ? step.row : step.departure
  const instance = trace.instance(row)
  const peer = trace.peer(row)
  switch (trace.kind(row)) {
    case Kind.deliver:
    case Kind.accept:
    case Kind.receive:
    case Kind.resume:
    case Kind.reject:
      return { from: peer, to: instance }
    default:
      return { from: instance, to: peer }
  }
}

/** The request a row is work for: its own if it begins one; 0 for none. */
export function requestOf(trace: TraceReader, row: number): number {
  if (row === 0) return 0
  const request = trace.request(row)
  if (request !== 0) return request
  const kind = trace.kind(row)
  if (kind === Kind.arrive || kind === Kind.send) return row
  return kind === Kind.reject ? callOf(trace, row) : 0
}
