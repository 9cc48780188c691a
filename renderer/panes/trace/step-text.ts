/** Names requests and describes executions in the user's language. */
import { describeContinuation, describeStep } from '../../../app/analysis/stepping/describe-step.ts'
import type { RecordedSteps } from '../../../app/analysis/stepping/recorded-steps.ts'
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import { nameRequest } from '../../workspace/current-run/request-name.ts'

/** Rounds and marks long fractions outside of strings: `1444.4099999999999` is `≈1444.41`. */
export const roundFractions = (text: string): string =>
  text.replace(
    /'(?:\\.|[^'])*'|"(?:\\.|[^"])*"|(?<![\w.:])(\d+\.\d{8,})(?![\w.])/g,
    (match, number) =>
      number
        ? `≈${Number(Number(number).toPrecision(Math.max(6, number.indexOf('.') + 2)))}`
        : match,
  )

/** Names a machine as the figures do: `node#1` is `node 1`. */
export const nameMachine = (trace: TraceReader, lane: number): string =>
  trace.lane(lane).name.replace('#', ' ')

/** Returns the text beside a line, for the steps of its statements. */
export function describeExecution(
  steps: RecordedSteps,
  all: readonly number[],
  line: number,
  current: number,
): string {
  // One call of a callback would only distract from the result of its statement.
  const outer = all.filter((part) => !steps.site(part).owner.isArrayCallback)
  const inner = all.filter(
    (part) => steps.site(part).owner.isArrayCallback && steps.frame(part) === steps.frame(current),
  )
  const parts = inner.length > 0 ? inner : outer.length > 0 ? outer : all
  const words = {
    condition: t('trace.theCondition'),
    is: t('trace.is'),
    returns: t('trace.returns'),
    throws: t('trace.throws'),
    disposes: t('trace.disposes'),
    noItems: t('trace.noItems'),
    buffered: t('trace.buffered'),
  }
  const repeatsCode = (text: string): boolean =>
    steps
      .lines(steps.site(parts[0]!).file)
      [line - 1]!.replace(/^\s*((const|let|var) )?|;?\s*$/g, '') === text
  return parts
    .flatMap(
      (step) =>
        (steps.site(step).line === line
          ? describeStep(steps, step, words)
          : describeContinuation(steps, step, line)) || [],
    )
    .filter((text) => !repeatsCode(text))
    .map(roundFractions)
    .join('; ')
}

/** Says why a statement has no end. */
export function describeInterruption(steps: RecordedSteps, step: number): string {
  const row = steps.findCrashAfter(step)
  const end = steps.cuts.find(({ reason }) => reason === 'steps')?.row
  if (end !== undefined && (row === undefined || row > end)) return t('trace.endedByCut')
  if (row === undefined) return t('trace.neverCompletes')
  return t('trace.endedByCrash', { time: formatTime(steps.trace.time(row)) })
}

export function nameOrigin({ origins, steps }: SteppedRun, id: number): string {
  const origin = origins.get(id)
  if (origin?.kind !== 'timer' && origin?.kind !== 'startup') return nameRequest(steps.trace, id)
  const name = nameMachine(steps.trace, steps.lane(origin.firstStep))
  return origin.kind === 'timer' ? t('trace.timerOf', { name }) : t('trace.startupOf', { name })
}
