/** Puts a check to a finished run: it holds, it is broken, it does not apply, or nobody can say. */

import type { CheckResult } from '../../protocol/run.ts'
import type { Check, MissingRow, Run, Witness } from '../../sdk/orrery.d.ts'
import type { TraceReader } from '../../trace/reader.ts'
import { grouped, timeText } from '../../trace/text/format-value.ts'
import { locate } from '../locate-error.ts'
import { freshTurns } from '../loop-budget.ts'
import { type AskSql, evaluateSql, readsTrace } from './sql-check.ts'
import type { Rest } from './untraced-request.ts'

/** A run that is over, as it lies before its checks. */
export interface JudgedRun {
  readonly view: Run
  /** What its view has of a trace whose end is missing. */
  readonly rest: Rest
  /** Last row of the trace: the place of what has none of its own. */
  readonly lastEvent: number
  /** Until when the trace goes, where its end is missing; see {@link traceEnd}. */
  readonly cut: string | null
  /** The same of what queries read: tables of the rows that are shown, which may be fewer. */
  readonly cutForSql: string | null
  /** Undefined where no check asks in SQL. */
  readonly ask: AskSql | undefined
}

/** Until when a cut trace goes, in words. */
export function traceEnd(reader: TraceReader, last: number, events: number): string {
  const until = last === 0 ? '0' : timeText(reader.time(last))
  return `${until} s, event ${grouped(last)} of ${grouped(events)}`
}

/** Evaluates one check; null where it does not apply to this run. */
export function judge(check: Check, run: JudgedRun): CheckResult | null {
  const { rest } = run
  rest.isMissed = false
  const view = run.cut === null ? run.view : watched(run.view, rest)
  freshTurns()
  try {
    const applies = check.when?.(view) ?? true
    if (rest.isMissed) return unjudged(check, run, missingEnd(run.cut))
    if (!applies) return null
    if (check.sql !== undefined) {
      const until = readsTrace(check.sql) ? run.cutForSql : null
      if (until !== null) return unjudged(check, run, missingEnd(until))
      return evaluateSql(check, run.lastEvent, run.ask)
    }
    const found = witnessesOf(check.test(view))
    return rest.isMissed
      ? unjudged(check, run, missingEnd(run.cut))
      : result(check, found, run.lastEvent)
  } catch (error) {
    // It may have stumbled over what is missing.
    return unjudged(check, run, rest.isMissed ? missingEnd(run.cut) : faultOf(error))
  }
}

/** Takes a number from a run; a text says why there is none. */
export function measured(measure: (view: Run) => number, run: JudgedRun): number | string {
  const { rest, cut, view } = run
  rest.isMissed = false
  freshTurns()
  try {
    const value = measure(cut === null ? view : watched(view, rest))
    if (rest.isMissed) return missingEnd(cut)
    return Number.isFinite(value) ? value : `what it measures is no number but ${value}`
  } catch (error) {
    return rest.isMissed ? missingEnd(cut) : faultOf(error)
  }
}

const witnessesOf = (found: ReturnType<Check['test']>): readonly Witness[] => {
  if (found === undefined || found === null) return []
  return Array.isArray(found) ? found : [found as Witness]
}

function result(check: Check, found: readonly Witness[], lastEvent: number): CheckResult {
  const { name, kind } = check
  const first = found[0]
  const held = kind === 'sometimes' ? first !== undefined : first === undefined
  const witness =
    first === undefined
      ? null
      : {
          event: Math.min(first.event ?? lastEvent, lastEvent),
          because: withoutNoise(first.because),
        }
  const missing = found.flatMap(missingOf).slice(0, mostMissing)
  const rows = missing.length === 0 ? {} : { missing }
  return { name, kind, judged: true, held, witness, count: found.length, ...rows }
}

const mostMissing = 50

/** What a check names is a learner's: it is taken as text, and only if all of it is there. */
function missingOf({ missing }: Witness): readonly MissingRow[] {
  const { service, table, column, value } = missing ?? {}
  if ([service, table, column, value].some((part) => part === undefined || part === null)) return []
  const text = { service: String(service), table: String(table), column: String(column) }
  return [{ ...text, value: String(value) }]
}

/** A sentence whose numbers are told with three places: 9.317, not 9.317000000000002. */
const withoutNoise = (because: unknown): string =>
  String(because).replace(/\d+\.\d{7,}(?!\d|e)/g, (written) => {
    const value = Number(written)
    return String(Number(value < 1 ? value.toPrecision(3) : value.toFixed(3)))
  })

/** The verdict on a check of which nothing can be said. */
export function unjudged(
  { name, kind }: Check,
  { lastEvent }: Pick<JudgedRun, 'lastEvent'>,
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

const missingEnd = (until: string | null) =>
  `the trace was kept until ${until}, and this check reads it to its end`

/** What a check did not find, with the place that looked for it unless a sentence says so. */
export function faultOf(error: unknown): string {
  const { message = String(error), isMissing = false } = (error ?? {}) as {
    message?: string
    isMissing?: boolean
  }
  if (isMissing) return message
  const { file, line } = locate(error)
  const place = file === undefined ? '' : ` at ${file}:${line}`
  return `the check expects${place} what this run does not have: ${message}`
}

/**
 * The same view of a trace whose end is missing. Of the load's requests all are known; whoever asks
 * for anything else has missed something.
 */
function watched(view: Run, rest: Rest): Run {
  const noting =
    <Words extends unknown[], Found>(read: (...words: Words) => Found) =>
    (...words: Words): Found => {
      rest.isMissed = true
      return read(...words)
    }
  return {
    ...view,
    calls: (service, method) =>
      service === undefined ? view.requests() : noting(view.calls)(service, method),
    published: noting(view.published),
    deliveries: noting(view.deliveries),
    events: noting(view.events),
    state: noting(view.state),
  }
}
