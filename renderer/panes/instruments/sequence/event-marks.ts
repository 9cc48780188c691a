/**
 * Defines how each kind of event appears on a lifeline. Shapes distinguish the kinds, and color is
 * reserved for failures.
 */

import { EventKind } from '../../../../app/model/trace/format.ts'
import { formatHttpStatus } from '../../../../app/model/trace/http-message-payloads.ts'
import { readHttpChunk } from '../../../../app/model/trace/http-rows.ts'
import {
  type SequenceStep,
  SequenceStepShape,
} from '../../../../app/model/trace/indexes/sequence-steps.ts'
import { findRequestRow, getRejectionCode } from '../../../../app/model/trace/message-endpoints.ts'
import { isCleanExit } from '../../../../app/model/trace/process-exit.ts'
import type { TraceReader } from '../../../../app/model/trace/reader.ts'
import { readResponseStatus } from '../../../../app/model/trace/response-status.ts'
import { t, type UiMessages } from '../../../base/i18n/translate.ts'

/** `dead` is a filled circle with a cross, and `cross` is an outlined one. */
export type LifelineGlyph =
  'dead' | 'cross' | 'ring' | 'dot' | 'diamond' | 'triangle' | 'bars' | 'dash'

export interface LifelineMarkStyle {
  readonly glyph: LifelineGlyph
  readonly label: string
  readonly failed: boolean
}

/**
 * The mark for each event kind, with the translation key of its label. If the key is empty, the
 * row's name is used.
 */
const marksByKind = new Map<
  number,
  Omit<LifelineMarkStyle, 'label'> & { labelKey: keyof UiMessages['marks'] | '' }
>([
  [EventKind.crash, { glyph: 'dead', labelKey: 'crash', failed: true }],
  [EventKind.restart, { glyph: 'ring', labelKey: 'restart', failed: false }],
  [EventKind.launch, { glyph: 'triangle', labelKey: 'startReplica', failed: false }],
  [EventKind.drain, { glyph: 'bars', labelKey: 'stopReplica', failed: false }],
  [EventKind.stop, { glyph: 'dead', labelKey: 'stopped', failed: false }],
  [EventKind.obeyed, { glyph: 'dot', labelKey: 'done', failed: false }],
  [EventKind.ready, { glyph: 'ring', labelKey: 'ready', failed: false }],
  [EventKind.start, { glyph: 'triangle', labelKey: 'started', failed: false }],
  [EventKind.nack, { glyph: 'cross', labelKey: 'exception', failed: true }],
  [EventKind.requeue, { glyph: 'ring', labelKey: 'requeued', failed: false }],
  [EventKind.deadLetter, { glyph: 'cross', labelKey: 'deadLettered', failed: true }],
  [EventKind.route, { glyph: 'diamond', labelKey: 'routed', failed: false }],
  [EventKind.offset, { glyph: 'dash', labelKey: 'offsetAdvanced', failed: false }],
  [EventKind.commitOffset, { glyph: 'diamond', labelKey: 'offsetCommitted', failed: false }],
  [EventKind.assign, { glyph: 'ring', labelKey: 'assigned', failed: false }],
  [EventKind.declare, { glyph: 'dash', labelKey: 'declared', failed: false }],
  [EventKind.log, { glyph: 'dash', labelKey: 'log', failed: false }],
  [EventKind.state, { glyph: 'diamond', labelKey: '', failed: false }],
  [EventKind.count, { glyph: 'diamond', labelKey: 'metric', failed: false }],
  [EventKind.block, { glyph: 'bars', labelKey: 'lockWait', failed: false }],
  [EventKind.sleep, { glyph: 'bars', labelKey: 'sleep', failed: false }],
  [EventKind.wake, { glyph: 'dot', labelKey: 'wake', failed: false }],
  [EventKind.work, { glyph: 'bars', labelKey: 'work', failed: false }],
  [EventKind.worked, { glyph: 'dot', labelKey: 'done', failed: false }],
  [EventKind.fire, { glyph: 'triangle', labelKey: 'timer', failed: false }],
  [EventKind.rejoin, { glyph: 'triangle', labelKey: 'traceResumed', failed: false }],
  [EventKind.drop, { glyph: 'cross', labelKey: 'lost', failed: true }],
  [EventKind.duplicate, { glyph: 'diamond', labelKey: 'duplicated', failed: false }],
  [EventKind.delay, { glyph: 'diamond', labelKey: 'delayed', failed: false }],
  [EventKind.partition, { glyph: 'cross', labelKey: 'partitioned', failed: true }],
  [EventKind.heal, { glyph: 'ring', labelKey: 'partitionHealed', failed: false }],
  [EventKind.pause, { glyph: 'bars', labelKey: 'paused', failed: false }],
  [EventKind.unpause, { glyph: 'ring', labelKey: 'resumed', failed: false }],
  [EventKind.slow, { glyph: 'bars', labelKey: 'slow', failed: false }],
  [EventKind.unslow, { glyph: 'ring', labelKey: 'normalSpeed', failed: false }],
  [EventKind.skew, { glyph: 'bars', labelKey: 'clockChanged', failed: false }],
  [EventKind.disconnect, { glyph: 'cross', labelKey: 'disconnected', failed: true }],
  [EventKind.connect, { glyph: 'ring', labelKey: 'connected', failed: false }],
  [EventKind.uncaught, { glyph: 'cross', labelKey: 'uncaught', failed: true }],
  [EventKind.limit, { glyph: 'cross', labelKey: 'limit', failed: true }],
])

export function getLifelineMark(trace: TraceReader, row: number): LifelineMarkStyle {
  const kind = trace.kind(row)
  if (kind === EventKind.reject)
    return { glyph: 'cross', label: getRejectionCode(trace, row), failed: true }
  if (isCleanExit(trace, row)) return { glyph: 'ring', label: t('marks.exit'), failed: false }
  const mark = marksByKind.get(kind)
  if (mark === undefined) return { glyph: 'dot', label: trace.kindName(row), failed: false }
  const { glyph, labelKey, failed } = mark
  return { glyph, label: labelKey === '' ? trace.name(row) : t(`marks.${labelKey}`), failed }
}

/** Returns the label of a message's arrow and whether the message reports a failure. */
export function describeMessageArrow(
  trace: TraceReader,
  step: SequenceStep,
): { label: string; failed: boolean } {
  const row = step.departure === 0 ? step.row : step.departure
  const response = readResponseStatus(trace, row)
  if (response !== null) return { label: response.text, failed: response.code >= 500 }
  const status = readHttpChunk(trace, row)?.status
  if (status !== undefined) return { label: formatHttpStatus(status), failed: status >= 500 }
  switch (trace.kind(row)) {
    case EventKind.reply:
      return { label: t('sequence.reply'), failed: false }
    case EventKind.chunk:
      return { label: t('sequence.chunk'), failed: false }
    case EventKind.fail:
      return { label: t('sequence.error'), failed: true }
    case EventKind.resume:
      return { label: t('sequence.reply'), failed: false }
    default:
      return { label: trace.name(row), failed: false }
  }
}

/**
 * Returns a SQL statement's label, such as `insert` or `commit`, and whether it committed or
 * failed.
 */
export function describeSqlStatementMark(
  trace: TraceReader,
  step: SequenceStep,
): { label: string; commits: boolean; failed: boolean } {
  const row = step.departure === 0 ? step.row : step.departure
  const keyword = /[a-z]+/i.exec(trace.name(row))?.[0]?.toLowerCase() ?? 'statement'
  // A statement that succeeded can also have a payload, which holds its page count.
  const payload = trace.payload(step.row) as { code?: string } | null | undefined
  const failed = trace.kind(step.row) === EventKind.refuse || payload?.code !== undefined
  return { label: keyword, commits: keyword === 'commit' && !failed, failed }
}

/** Returns the lanes that a step connects. `to` is 0 if the step involves only one lane. */
export function getSequenceStepLanes(
  trace: TraceReader,
  step: SequenceStep,
): { from: number; to: number } {
  if (step.shape === SequenceStepShape.statement || step.shape === SequenceStepShape.mark) {
    return { from: trace.instance(step.row), to: 0 }
  }
  const row = step.departure === 0 ? step.row : step.departure
  const instance = trace.instance(row)
  const peer = trace.peer(row)
  switch (trace.kind(row)) {
    case EventKind.deliver:
    case EventKind.accept:
    case EventKind.receive:
    case EventKind.resume:
    case EventKind.reject:
      return { from: peer, to: instance }
    default:
      return { from: instance, to: peer }
  }
}

/**
 * Returns the request that a row belongs to, which is the row itself if it starts one, or 0 if
 * there is none.
 */
export function findOwningRequest(trace: TraceReader, row: number): number {
  if (row === 0) return 0
  const request = trace.request(row)
  if (request !== 0) return request
  const kind = trace.kind(row)
  if (kind === EventKind.arrive || kind === EventKind.send) return row
  return kind === EventKind.reject ? findRequestRow(trace, row) : 0
}
