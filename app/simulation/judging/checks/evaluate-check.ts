/**
 * Evaluates a check on a finished run. The check passes, fails, does not apply, or cannot be
 * evaluated.
 */

import type { CheckResult } from '../../../model/protocol/run-types.ts'
import type { Check, Measurement, MissingRow, Run, Witness } from '../../../model/sdk/orrery.d.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import { formatMeasurement } from '../../../model/trace/text/format-measurement.ts'
import { formatCount, formatTime } from '../../../model/trace/text/format-value.ts'
import { findErrorSourceLocation } from '../../platform/locate-error.ts'
import { resetLabLoopBudget } from '../../platform/loop-budget.ts'
import { copyWitnessCurve } from './copy-witness-curve.ts'
import type { DataBeyondTruncatedTrace } from './merge-untraced-requests.ts'
import { type CheckQueryExecutor, evaluateSqlCheck, queryReadsTraceTables } from './sql-check.ts'

/** A finished run with the data that is needed to evaluate its checks. */
export interface CheckEvaluationContext {
  readonly view: Run
  /** The data that is available beyond the end of a truncated trace. */
  readonly remainder: DataBeyondTruncatedTrace
  /** The last row of the trace, which is the default event of a witness. */
  readonly lastEvent: number
  /**
   * Where the trace was truncated, or null if it is complete. See
   * {@link formatTraceTruncationPoint}.
   */
  readonly truncationPoint: string | null
  /**
   * Like `truncationPoint`, but for SQL checks. Their tables contain only the displayed rows, which
   * can be fewer.
   */
  readonly sqlTruncationPoint: string | null
  /** When a connection whose fault has healed would have resumed, if the run ended before that. */
  readonly retransmissionUs?: number | null
  /** Undefined if the lab has no SQL checks. */
  readonly executeQuery: CheckQueryExecutor | undefined
}

/** Describes the point at which a trace was truncated. */
export function formatTraceTruncationPoint(
  reader: TraceReader,
  last: number,
  events: number,
): string {
  const until = formatTime(last === 0 ? 0 : reader.time(last))
  return `${until}, event ${formatCount(last)} of ${formatCount(events)}`
}

/** Evaluates a check. Returns null if the check does not apply to this run. */
export function evaluateCheck(check: Check, run: CheckEvaluationContext): CheckResult | null {
  const result = applyCheck(check, run)
  if (!run.retransmissionUs || check.kind !== 'eventually' || !result?.judged || result.held)
    return result
  const reason = `this requirement needs a finished run, but a connection still waited to retransmit after a fault had healed. Extend the run beyond ${formatTime(run.retransmissionUs)}, or end the fault earlier. It found: ${result.witness!.because}`
  return createUnevaluatedResult(check, run, reason)
}

function applyCheck(check: Check, run: CheckEvaluationContext): CheckResult | null {
  const { remainder } = run
  remainder.isMissed = false
  const view = run.truncationPoint === null ? run.view : trackIncompleteReads(run.view, remainder)
  resetLabLoopBudget()
  try {
    const applies = check.when?.(view) ?? true
    if (remainder.isMissed)
      return createUnevaluatedResult(check, run, formatTruncationReason(run.truncationPoint))
    if (!applies) return null
    if (check.sql !== undefined) {
      const until = queryReadsTraceTables(check.sql) ? run.sqlTruncationPoint : null
      if (until !== null) return createUnevaluatedResult(check, run, formatTruncationReason(until))
      return evaluateSqlCheck(check, run.lastEvent, run.executeQuery)
    }
    const returned: unknown = check.test(view)
    if (typeof returned === 'boolean' && check.kind !== 'sometimes') {
      const advice = "Return `{ because: '…' }` for a violation, and nothing otherwise"
      return createUnevaluatedResult(check, run, `the check returned ${returned}. ${advice}`)
    }
    const found = toWitnessList(returned)
    const measured = check.measure && { measurement: copyMeasurement(check.measure(view)) }
    return remainder.isMissed
      ? createUnevaluatedResult(check, run, formatTruncationReason(run.truncationPoint))
      : { ...createResult(check, found, run.lastEvent), ...measured }
  } catch (error) {
    // The truncated trace might have caused the exception.
    return createUnevaluatedResult(
      check,
      run,
      remainder.isMissed
        ? formatTruncationReason(run.truncationPoint)
        : formatCheckException(error),
    )
  }
}

/** Applies a measurement function to a run. Returns the value, or an error message on failure. */
export function evaluateRunMeasurement(
  measure: (view: Run) => number,
  run: CheckEvaluationContext,
): number | string {
  const { remainder, truncationPoint, view } = run
  remainder.isMissed = false
  resetLabLoopBudget()
  try {
    const value = measure(truncationPoint === null ? view : trackIncompleteReads(view, remainder))
    if (remainder.isMissed) return formatTruncationReason(truncationPoint)
    return Number.isFinite(value)
      ? value
      : `the measure function returned ${value} instead of a finite number`
  } catch (error) {
    return remainder.isMissed
      ? formatTruncationReason(truncationPoint)
      : formatCheckException(error)
  }
}

const copyMeasurement = ({ value, limit, unit }: Measurement) => ({
  value: Number.isFinite(value) ? value : null,
  limit: Number(limit),
  unit: String(unit),
})

const toWitnessList = (found: unknown): readonly Witness[] => {
  if (found === undefined || found === null || found === false) return []
  return Array.isArray(found) ? found : [found as Witness]
}

/**
 * Returns the event of a witness, or the last event if the trace has no such row. For example, the
 * `endEvent` of a pending call is -1.
 */
const resolveWitnessEvent = ({ event = -1 }: Witness, lastEvent: number): number =>
  Number.isInteger(event) && event >= 0 ? Math.min(event, lastEvent) : lastEvent

function createResult(check: Check, found: readonly Witness[], lastEvent: number): CheckResult {
  const { name, kind } = check
  const first = found[0]
  const held = kind === 'sometimes' ? first !== undefined : first === undefined
  const witness = first === undefined ? null : copyWitness(first, lastEvent)
  const missing = found.flatMap(parseMissingRow).slice(0, maxMissingRows)
  const rows = missing.length === 0 ? {} : { missing }
  const never = !held && check.never !== undefined && { never: String(check.never) }
  return { name, kind, judged: true, held, witness, count: found.length, ...rows, ...never }
}

const maxRelatedEvents = 6

function copyWitness(witness: Witness, lastEvent: number): CheckResult['witness'] {
  const { subject, highlights, view, value, limit, unit } = witness
  const requirements = copyTexts(witness.requirement)
  const keys = copyTexts(subject)
  const hasTerms = Array.isArray(subject) || highlights !== undefined
  const curve = copyWitnessCurve(witness.curve)
  const related = copyEvents(witness.related, lastEvent).slice(0, maxRelatedEvents)
  const counted = copyEvents(witness.counted, lastEvent).sort((a, b) => a - b)
  return {
    event: resolveWitnessEvent(witness, lastEvent),
    because: addUnroundedValues(roundDecimals(witness.because), witness),
    ...(requirements.length > 0 && { requirements }),
    ...((keys.length > 0 || subject === '') && { subject: keys[0] ?? '' }),
    ...(hasTerms && { terms: { keys, values: copyTexts(highlights) } }),
    ...(view && { view: String(view) }),
    ...(related.length > 0 && { related }),
    ...(witness.faults && { faults: copyEvents(witness.faults, lastEvent) }),
    ...(witness.isFinal && { isFinal: true }),
    ...(witness.query && { query: String(witness.query) }),
    ...(counted.length > 0 && { counted }),
    ...(Number.isFinite(value) && { value: value! }),
    ...(Number.isFinite(limit) && { limit: limit! }),
    ...(unit && { unit: String(unit) }),
    ...(curve && { curve }),
  }
}

const maxTexts = 20

/** A key can come from an answer's payload, so anything but a string or a number is ignored. */
function copyTexts(texts: unknown): string[] {
  const isUsable = (text: unknown) =>
    (typeof text === 'string' && text !== '') || Number.isFinite(text)
  return [...new Set([texts].flat().filter(isUsable).map(String))].slice(0, maxTexts)
}

function copyEvents(events: unknown, lastEvent: number): number[] {
  const numbers = Array.isArray(events) ? Array.from(events, Number) : []
  return numbers.filter((event) => Number.isInteger(event) && event > 0 && event <= lastEvent)
}

/** A message that rounds to whole numbers can make a value look as if it met its limit. */
function addUnroundedValues(because: string, { value = NaN, limit = NaN, unit }: Witness): string {
  if (value === limit || Math.round(value) !== Math.round(limit)) return because
  const observed = formatMeasurement(value, unit, limit)
  const expected = formatMeasurement(limit, unit, value)
  if (because.includes(observed) && because.includes(expected)) return because
  return `${because.replace(/\.$/, '')}. More precisely, the value is ${observed}, and the limit is ${expected}.`
}

const maxMissingRows = 50

/**
 * Learner code supplies the missing row, so its fields are converted to strings, and an incomplete
 * row is ignored.
 */
function parseMissingRow({ missing }: Witness): readonly MissingRow[] {
  const { service, table, column, value } = missing ?? {}
  if ([service, table, column, value].some((part) => part === undefined || part === null)) return []
  const text = { service: String(service), table: String(table), column: String(column) }
  return [{ ...text, value: String(value) }]
}

const round = (value: number, digits: number): number =>
  Number(value < 1 ? value.toPrecision(digits) : value.toFixed(digits))

function groupByRoundedValue(numbers: readonly number[], digits: number): Map<number, Set<number>> {
  const groups = new Map<number, Set<number>>()
  for (const value of numbers) {
    const rounded = round(value, digits)
    groups.set(rounded, (groups.get(rounded) ?? new Set<number>()).add(value))
  }
  return groups
}

/**
 * Rounds long decimals in a message, so that 9.317000000000002 becomes 9.317. A number keeps as
 * many digits as distinguish it from the other numbers in the message.
 */
function roundDecimals(because: unknown): string {
  const text = String(because)
  const numbers = (text.match(/\d+(?:,\d{3})*(?:\.\d+)?/g) ?? [])
    .flatMap((it) => [it.replaceAll(',', ''), ...it.split(',')])
    .map(Number)
  // A message can list thousands of numbers, so each is rounded only once per number of digits.
  const groupsByDigits: Map<number, Set<number>>[] = []
  return text.replace(/(?<!\d)\d+\.\d{7,}(?!\d|e)/g, (decimal) => {
    const value = Number(decimal)
    for (let digits = 3; digits < 17; digits++) {
      const rounded = round(value, digits)
      groupsByDigits[digits] ??= groupByRoundedValue(numbers, digits)
      const group = groupsByDigits[digits]!.get(rounded)
      if (!group || (group.size === 1 && group.has(value))) return String(rounded)
    }
    return decimal
  })
}

/** Creates the result of a check that could not be evaluated. */
export function createUnevaluatedResult(
  { name, kind }: Check,
  { lastEvent }: Pick<CheckEvaluationContext, 'lastEvent'>,
  because: string,
): CheckResult {
  return {
    name,
    kind,
    judged: false,
    held: false,
    witness: { event: lastEvent, because },
    count: 0,
  }
}

const formatTruncationReason = (until: string | null) =>
  `the trace was truncated at ${until}, but this requirement needs the complete trace`

/**
 * Formats an exception from a check. Adds the source location, unless the error already explains
 * which data is missing.
 */
export function formatCheckException(error: unknown): string {
  const { message = String(error), isMissing = false } = (error ?? {}) as {
    message?: string
    isMissing?: boolean
  }
  if (isMissing) return message
  const { file, line } = findErrorSourceLocation(error)
  const location = file === undefined ? '' : ` at ${file}:${line}`
  const isMistake = / is not (a function|defined)$/.test(message)
  const guess = isMistake ? '' : ', possibly because this run lacks data that it expects'
  return `the check threw an error${location}${guess}: ${message}`
}

/**
 * Wraps the view of a truncated trace to detect reads of incomplete data. Only the load's requests
 * are complete, so reading other trace data sets `isMissed`.
 */
function trackIncompleteReads(view: Run, remainder: DataBeyondTruncatedTrace): Run {
  const markIncomplete =
    <Args extends unknown[], Result>(read: (...args: Args) => Result) =>
    (...args: Args): Result => {
      remainder.isMissed = true
      return read(...args)
    }
  return {
    ...view,
    calls: (service, method) =>
      service === undefined ? view.requests() : markIncomplete(view.calls)(service, method),
    published: markIncomplete(view.published),
    deliveries: markIncomplete(view.deliveries),
    events: markIncomplete(view.events),
    outages: markIncomplete(view.outages),
    hasFaults: markIncomplete(view.hasFaults),
    state: markIncomplete(view.state),
  }
}
