import type { RaceFailure } from '../../../model/protocol/race-types.ts'
import {
  type CheckResult,
  isCheckViolated,
  type RunProblem,
} from '../../../model/protocol/run-types.ts'
import type {
  SweepViolation,
  UnfinishedSweepSchedules,
} from '../../../model/protocol/sweep-types.ts'
import type { SweepSchedule } from './fault-schedule.ts'

/**
 * Collects the counts of a sweep and the first violation of each check. Schedules can be added in
 * any order.
 */
export class SweepViolationCollector {
  schedules = 0
  violations = 0
  /** The violation with the lowest schedule index. */
  first: SweepViolation | null = null
  readonly byCheck = new Map<string, number>()
  unfinished: UnfinishedSweepSchedules | null = null
  readonly #examples = new Map<string, SweepViolation>()

  /** The first violation of each check, ordered by schedule index. */
  get examples(): SweepViolation[] {
    return [...this.#examples.values()].sort((a, b) => a.schedule - b.schedule)
  }

  /** Counts a schedule whose run aborted. */
  addUnfinished(schedule: SweepSchedule, { message }: RunProblem): void {
    this.schedules++
    this.#recordUnfinished(schedule, message)
  }

  #recordUnfinished({ index }: SweepSchedule, message: string): void {
    const known = this.unfinished
    const count = (known?.count ?? 0) + 1
    const isFirst = known === null || index < known.schedule
    this.unfinished = isFirst ? { count, schedule: index, because: message } : { ...known, count }
  }

  add(schedule: SweepSchedule, checks: readonly CheckResult[]): void {
    this.schedules++
    const unevaluated = checks.find(({ judged }) => !judged)
    if (unevaluated !== undefined)
      this.#recordUnfinished(schedule, `${unevaluated.name}: ${unevaluated.witness?.because}`)
    // A `sometimes` check must be observed in the shipped scenario, but not in every schedule.
    const failures = checks.filter(isCheckViolated).map(({ id, name, witness }) => {
      const { because = '', event = 0 } = witness ?? {}
      return { check: name, checkId: id, because, event }
    })
    this.addFailures(schedule, failures)
  }

  /** Records the failed checks of one run, without counting its schedule. */
  addFailures({ index, seed, faults }: SweepSchedule, failures: readonly RaceFailure[]): void {
    for (const failure of failures) {
      const { check } = failure
      this.byCheck.set(check, (this.byCheck.get(check) ?? 0) + 1)
      const violation = { seed, faults, ...failure, schedule: index }
      if (this.first === null || index < this.first.schedule) this.first = violation
      const known = this.#examples.get(check)
      if (known !== undefined && index >= known.schedule) continue
      // Deleting the entry first keeps the examples of one schedule in the order of the checks.
      this.#examples.delete(check)
      this.#examples.set(check, violation)
    }
    if (failures.length > 0) this.violations++
  }
}
