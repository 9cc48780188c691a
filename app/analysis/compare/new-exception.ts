/**
 * Finds the first exception that an edit has caused.
 *
 * For example, a route reads a property of `undefined`. Hono catches the `TypeError`, prints it,
 * and responds with status 500. The trace has the printed text, which the original run lacks, and
 * the stepper's recording has the line that threw.
 */

import type { RunProblem } from '../../model/protocol/run-types.ts'
import { thrownOperand } from '../../model/protocol/step-recording.ts'
import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import type { SourceLocation } from '../../model/trace/source-lines.ts'
import type { RecordedSteps } from '../stepping/recorded-steps.ts'

export interface NewException extends Pick<RunProblem, 'message' | 'file' | 'line'> {
  readonly count: number
  /** The broker's reason for a new failure, which its client can reduce to “channel closed.” */
  readonly cause?: string | undefined
}

/** The text of an event that can mention an error. */
interface TracedText {
  readonly message: string
  readonly isException: boolean
  readonly isFromBroker?: boolean
}

/** Errors of one kind differ in their IDs and numbers, and a recorded text can be shortened. */
const removeDetails = (text: string): string => text.replace(/"[^"]*"?|(?<![^\s"…])\S*\d\S*|…/g, '')
const toErrorKey = (message: string): string =>
  removeDetails(message.replace(/^\w+: (?=.*[a-z]{3})/, ''))
    .slice(0, 50)
    .trim()

/** A failed call is an outcome of the scenario, which the failed requests report. */
const isFailedCall = (message: string): boolean =>
  /^(CallError|HttpError|TimeoutError|AbortError|TypeError: fetch failed)/.test(message)

/** Correct code does not throw these errors, so they count even if they are silently caught. */
const isBug = (message: string): boolean => /^(Type|Reference)Error/.test(message)

function readHandlerError(trace: TraceReader, row: number): string | undefined {
  const kind = trace.kind(row)
  if (kind !== EventKind.fail && kind !== EventKind.nack) return undefined
  const { name, message } = (trace.payload(row) ?? {}) as { name?: string; message?: string }
  return name === undefined ? undefined : `${name}: ${message}`
}

function readText(trace: TraceReader, row: number): TracedText | undefined {
  const kind = trace.kind(row)
  if (kind === EventKind.log) {
    const text = String(trace.payload(row) ?? '')
    const [printed] = /\b(?:[A-Z]\w*)?Error: .*/.exec(text) ?? []
    return { message: printed ?? text, isException: printed !== undefined }
  }
  if (kind === EventKind.uncaught || kind === EventKind.refuse || kind === EventKind.reject) {
    const { message = '', code = '' } = (trace.payload(row) ?? {}) as Record<string, string>
    // SQLSTATE class 42 covers syntax errors and unknown names.
    if (kind === EventKind.refuse)
      return { message: `DatabaseError: ${message}`, isException: /^42/.test(code) }
    const isFromBroker = kind === EventKind.reject && trace.lane(trace.peer(row)).kind === 'broker'
    return { message, isException: kind === EventKind.uncaught, isFromBroker }
  }
  const message = readHandlerError(trace, row)
  if (message === undefined) return undefined
  // An AMQP client rejects a message with a command instead of an exception.
  return { message, isException: !('requeue' in (trace.payload(row) as object)) }
}

export const isProgrammingError = (message: string): boolean =>
  /is not (defined|a function|iterable)|Cannot (read|access|destructure)/.test(message)

export function hasProgrammingError(trace: TraceReader, row: number): boolean {
  const text = readText(trace, row)
  return text?.isException === true && isProgrammingError(text.message)
}

function listRows<Item>(
  trace: TraceReader,
  read: (trace: TraceReader, row: number) => Item | undefined,
): Item[] {
  const items: Item[] = []
  for (let row = 1; row <= trace.count; row++) {
    const item = read(trace, row)
    if (item !== undefined) items.push(item)
  }
  return items
}

/** Returns a function that tests whether any of the texts contains the message of an error. */
function createMentionTest(texts: readonly TracedText[]): (message: string) => boolean {
  const distinct = [...new Set(texts.map(({ message }) => removeDetails(message)))].join('\n')
  return (message) => distinct.includes(toErrorKey(message))
}

/**
 * Lists each kind of error once, at the line that threw it first. Its callers throw it again, and a
 * changed line among them takes the place of a shared module.
 */
function listThrownErrors(
  steps: RecordedSteps,
  changed: readonly SourceLocation[],
): NewException[] {
  const errors = new Map<string, NewException>()
  const sharedFiles = new Set<string | undefined>()
  for (let step = 0; step < steps.count; step++) {
    const message = steps.values(step).get(thrownOperand)
    if (message === undefined) continue
    const { file, line, isShared } = steps.site(step)
    const key = toErrorKey(message)
    const isChanged = changed.some((other) => other.file === file && other.line === line)
    if (isShared) sharedFiles.add(file)
    else if (isChanged && sharedFiles.has(errors.get(key)?.file))
      errors.set(key, { message, file, line, count: 0 })
    const first = errors.get(key) ?? { message, file, line, count: 0 }
    if (first.file === file && first.line === line)
      errors.set(key, { ...first, count: first.count + 1 })
  }
  return [...errors.values()]
}

/** Returns the first error that a handler of `edited` ends with, but none of `original`. */
export function findNewHandlerError(
  original: TraceReader,
  edited: TraceReader,
): { message: string } | undefined {
  const known = new Set(listRows(original, readHandlerError).map(toErrorKey))
  const message = listRows(edited, readHandlerError).find(
    (error) => !error.startsWith('CallError') && !known.has(toErrorKey(error)),
  )
  return message === undefined ? undefined : { message }
}

/**
 * Returns the first exception that the original run does not mention. With `steps`, it has its
 * line, and an error from one of the `changed` lines counts even if it leaves no trace.
 */
export function findNewException(
  original: TraceReader | undefined,
  edited: TraceReader,
  steps: RecordedSteps | undefined,
  changed: readonly SourceLocation[],
): NewException | undefined {
  const texts = listRows(edited, readText)
  const isKnown = createMentionTest(original ? listRows(original, readText) : [])
  const isMentioned = createMentionTest(texts)
  const isNew = (message: string): boolean => !isFailedCall(message) && !isKnown(message)
  const traced = texts.filter(({ message, isException }) => isException && isNew(message))
  const thrown = (steps ? listThrownErrors(steps, changed) : []).find(
    ({ message, file, line }) =>
      isNew(message) &&
      (isBug(message) ||
        isMentioned(message) ||
        changed.some((other) => other.file === file && other.line === line)),
  )
  const first = thrown ?? traced[0]
  if (first === undefined) return undefined
  const key = toErrorKey(first.message)
  const same = traced.filter(({ message }) => toErrorKey(message).startsWith(key))
  // The trace has the whole message, but no count, because one error can have several events.
  const message = same[0]?.message ?? first.message
  const cause = texts.find((text) => text.isFromBroker && !isKnown(text.message))?.message
  return { count: 1, ...thrown, message, ...(cause && !message.includes(cause) && { cause }) }
}
