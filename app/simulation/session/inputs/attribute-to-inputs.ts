/** Compares a run with the same run without its inputs, to say what the inputs have changed. */

import { type CheckResult, isCheckViolated } from '../../../model/protocol/run-types.ts'
import type { MovedFault } from '../../../model/protocol/user-inputs.ts'
import type { UnjudgeableInput } from '../../../model/sdk/orrery.d.ts'
import { collectFaultMarks } from '../../../model/trace/fault-marks.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import type { FinishedRunOutcome } from '../../judging/run-outcome.ts'

export const nothingToJudge = "this requirement has nothing to check without the scenario's traffic"

interface FaultTime {
  readonly kind: string
  readonly target: string
  readonly atMs: number
}

export interface RunWithoutInputs {
  readonly checks: readonly CheckResult[]
  readonly faults: readonly FaultTime[]
}

export const listFaultTimes = (trace: TraceReader): FaultTime[] =>
  collectFaultMarks(trace).faults.map(({ kind, target, from }) => ({
    kind,
    target,
    atMs: trace.time(from) / 1000,
  }))

/** Reports the first difference for each kind of fault and target. */
export function findMovedFaults(
  before: readonly FaultTime[],
  after: readonly FaultTime[],
): MovedFault[] {
  const subjects = new Map([...before, ...after].map((it) => [`${it.kind} ${it.target}`, it]))
  return [...subjects.values()].flatMap(({ kind, target }) => {
    const listTimes = (faults: readonly FaultTime[]): number[] =>
      faults
        .filter((it) => it.kind === kind && it.target === target)
        .map(({ atMs }) => Math.round(atMs))
    const [from, to] = [listTimes(before), listTimes(after)]
    const index = (from.length > to.length ? from : to).findIndex((_, i) => from[i] !== to[i])
    return index < 0 ? [] : { kind, target, fromMs: from[index] ?? null, toMs: to[index] ?? null }
  })
}

const withoutPeriod = (text: string): string => text.replace(/\.$/, '')

/** The verdicts of a run with inputs, and what is known about the same run without them. */
export interface InputComparison {
  readonly outcome: Pick<FinishedRunOutcome, 'checks' | 'inputs' | 'events'>
  readonly baseline: readonly CheckResult[]
  readonly hasTraffic: boolean
  /** True for a live run to which the traffic was added. Its baseline has none. */
  readonly hasAddedTraffic?: boolean
  /** False if the lab declares nothing about inputs, so its checks may not understand them. */
  readonly isDeclared: boolean
  /** Has an entry for each failed check that declares one of this run's inputs as unjudgeable. */
  readonly excuses: ReadonlyMap<string, Excuse>
}

export interface Excuse {
  readonly kinds: readonly UnjudgeableInput[]
  /** The check's result with all inputs but those, if it has one. */
  readonly withOtherInputs: CheckResult | undefined
}

const excuseReasons: Readonly<Record<UnjudgeableInput, string>> = {
  repeats: 'cannot tell a repeated request from its original',
  messages: 'expects the services to publish every message',
}

/** Only a lab's declaration excuses a failure, and only one that the declared inputs cause. */
export function attributeChecksToInputs(comparison: InputComparison): CheckResult[] {
  const { outcome, baseline, hasTraffic, isDeclared, excuses } = comparison
  const { checks, inputs = [], events } = outcome
  const firstEvent = Math.min(events, ...inputs.map(({ response }) => response.event || events))
  const withhold = (check: CheckResult, because: string, event = events): CheckResult => {
    const { id, name, kind } = check
    return {
      id: id!,
      name,
      kind,
      judged: false,
      held: false,
      witness: { event, because },
      count: 0,
    }
  }
  /** The two runs share only the events before the first input. */
  const copyFailure = (other: CheckResult, because: string): CheckResult => {
    const { id, name, kind, count, witness } = other
    const event = Math.min(witness!.event, firstEvent)
    return { id: id!, name, kind, count, judged: true, held: false, witness: { event, because } }
  }
  const keepFailure = (before: CheckResult): CheckResult => ({
    ...copyFailure(
      before,
      `The run fails this requirement without your inputs: ${before.witness!.because}`,
    ),
    withoutInputs: 'failed',
  })

  function attribute(check: CheckResult): CheckResult {
    const before = baseline.find(({ id }) => id === check.id)
    if (before !== undefined && isCheckViolated(before)) {
      if (comparison.hasAddedTraffic) return check
      if (!hasTraffic) return check.judged ? withhold(check, nothingToJudge) : check
      return isCheckViolated(check) ? check : keepFailure(before)
    }
    if (!check.judged && before?.judged && hasTraffic && !check.isRenamed)
      return withhold(check, `this requirement cannot judge your inputs: ${check.witness!.because}`)
    if (!isCheckViolated(check)) return check

    const doubt = (reason: string): CheckResult => {
      const { because, event } = check.witness!
      return withhold(
        check,
        `${reason}. With your inputs, it found: ${withoutPeriod(because)}`,
        event,
      )
    }
    if (!isDeclared)
      return doubt('the lab does not declare which inputs its requirements can judge')
    const excuse = excuses.get(check.id!)
    const remaining = excuse?.withOtherInputs
    if (excuse && !(remaining && isCheckViolated(remaining)))
      return doubt(
        `this requirement ${excuse.kinds.map((kind) => excuseReasons[kind]).join(' and ')}`,
      )
    // The first witness of this run can be one of the excused ones.
    const isSame = remaining === undefined || remaining.witness!.because === check.witness!.because
    const failure = isSame ? check : copyFailure(remaining, remaining.witness!.because)
    const because = `${withoutPeriod(failure.witness!.because)}. The requirement fails only with your inputs.`
    return { ...failure, witness: { ...failure.witness!, because }, withoutInputs: 'held' }
  }

  const attributed = checks.map(attribute)
  const omitted = baseline.filter(
    (it) => isCheckViolated(it) && checks.every(({ id }) => id !== it.id),
  )
  return hasTraffic && checks.length > 0 ? [...attributed, ...omitted.map(keepFailure)] : attributed
}
