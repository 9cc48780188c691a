/**
 * The rules that apply to a run in addition to the checks of its lab. Every plan passes its runs
 * to {@link listBrokenRules}, so a rule that is added here applies to all judges that it does not
 * exempt.
 */
import type { UnhandledOperation } from '../analysis/compare/unhandled-requests.ts'
import type { CheckResult, RunResult } from '../model/protocol/run-types.ts'
import { hasCrashedInstance } from '../simulation/engine/service-error-collector.ts'
import type { RequestTally } from '../simulation/judging/exercise/failed-requests.ts'
import {
  compareFailedRequests,
  failedRequestsCheck,
} from '../simulation/judging/exercise/failed-requests.ts'
import type { ExerciseFailure } from '../simulation/judging/exercise/find-grading-failure.ts'

export type JudgeKind = 'exercise' | 'experiment' | 'design' | 'program'

/** What a rule can know about a run. */
export interface RuledRun extends Pick<RunResult, 'checks' | 'uncaught' | 'idleFaults'> {
  /** Absent if the exercise does not limit failed requests. */
  readonly requests?: RequestTally | undefined
  readonly unhandled?: readonly UnhandledOperation[] | undefined
}

type Violation = Pick<ExerciseFailure, 'because' | 'event'>

interface Rule {
  readonly id: string
  readonly name: string
  /** The reason for each judge to which the rule does not apply. */
  readonly exempts: Partial<Record<JudgeKind, string>>
  /** A failed check explains more than this rule, so an exercise reports it only at the end. */
  readonly isLastResort?: true
  /**
   * `reference` is the same run with the reference code. Without it, this must assume a flawless
   * reference, because a judge executes the reference only if that finds a violation.
   */
  find(run: RuledRun, reference?: RuledRun): Violation | null
}

const flawless = {
  total: 0,
  failed: 0,
  interrupted: 0,
  firstEvent: 0,
  crashes: 0,
  hasFaults: false,
}

const rules: readonly Rule[] = [
  {
    ...failedRequestsCheck,
    exempts: {
      design: 'A brief states its own limit.',
      experiment: 'It applies the same tolerance to each total that it shows.',
    },
    find({ requests, idleFaults }, reference) {
      // A fault that waits for a particular call or message might never reach the reference.
      if (!requests || (reference?.idleFaults.length ?? 0) > idleFaults.length) return null
      if (reference === undefined) return compareFailedRequests(requests, flawless)
      return reference.requests ? compareFailedRequests(requests, reference.requests) : null
    },
  },
  {
    // Most checks hold if the operation that they observe never runs, and a rare operation can fail
    // every time within the tolerance for failed requests.
    id: 'missing-handlers',
    name: 'Every operation has a handler',
    exempts: {
      design: 'It reports the requirements of such an operation as not checked.',
      program: 'Orrery cannot see the handlers of a program.',
    },
    find({ unhandled = [] }, reference) {
      const missing = unhandled.find(
        ({ method }) => !reference?.unhandled?.some((other) => other.method === method),
      )
      if (missing === undefined) return null
      const because = `The operation ${missing.method} never ran: ${missing.message}`
      return { because, event: missing.event }
    },
  },
  {
    id: 'unhandled-errors',
    name: 'No service has an unhandled error',
    exempts: {
      design: 'Only what the users see counts.',
      program: 'Orrery cannot see the errors of a program.',
    },
    isLastResort: true,
    find({ uncaught }, reference) {
      const problem = uncaught.find(hasCrashedInstance)
      if (problem === undefined || reference?.uncaught.some(hasCrashedInstance)) return null
      return { because: problem.message, event: problem.event ?? 0 }
    },
  },
]

export interface BrokenRule extends ExerciseFailure {
  readonly checkId: string
  readonly isLastResort: boolean
}

export function listBrokenRules(
  judge: JudgeKind,
  run: RuledRun,
  reference?: RuledRun,
): BrokenRule[] {
  return rules.flatMap(({ id, name, exempts, isLastResort = false, find }) => {
    const violation = judge in exempts ? null : find(run, reference)
    return violation ? { ...violation, check: name, checkId: id, isLastResort } : []
  })
}

/** Presents a broken rule to a judge that reports checks. */
export function toFailedCheck({ check, checkId, because, event }: BrokenRule): CheckResult {
  const witness = { because, event }
  return { id: checkId, name: check, kind: 'always', held: false, judged: true, witness, count: 1 }
}
