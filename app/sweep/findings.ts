/** What a sweep has found so far: counts, and the first schedule that broke each check. */
import { type CheckResult, isViolated, type Problem } from '../protocol/run.ts'
import type { Unfinished, Violation } from '../protocol/sweep.ts'
import type { Schedule } from './schedule.ts'

/** Gathers the verdicts of schedules, in whatever order they were tried. */
export class Findings {
  schedules = 0
  violations = 0
  /** The violation of the schedule with the lowest place. */
  first: Violation | null = null
  readonly byCheck = new Map<string, number>()
  unfinished: Unfinished | null = null
  readonly #examples = new Map<string, Violation>()

  /** One violation a check, of the lowest place, in that order. */
  get examples(): Violation[] {
    return [...this.#examples.values()].sort((a, b) => a.schedule - b.schedule)
  }

  /** Counts a schedule under which the run did not come to its end. */
  unfinishedBy(schedule: Schedule, { message }: Problem): void {
    this.schedules++
    this.#withoutVerdict(schedule, message)
  }

  #withoutVerdict({ place }: Schedule, message: string): void {
    const known = this.unfinished
    const count = (known?.count ?? 0) + 1
    const isFirst = known === null || place < known.schedule
    this.unfinished = isFirst ? { count, schedule: place, because: message } : { ...known, count }
  }

  add(schedule: Schedule, checks: readonly CheckResult[]): void {
    const { place, seed, faults } = schedule
    this.schedules++
    const open = checks.find(({ judged }) => !judged)
    if (open !== undefined) this.#withoutVerdict(schedule, `${open.name}: ${open.witness?.because}`)
    let broke = false
    for (const check of checks) {
      // That something interesting happens is asked of the shipped scenario, not of each schedule.
      if (!isViolated(check)) continue
      const { name, witness } = check
      broke = true
      this.byCheck.set(name, (this.byCheck.get(name) ?? 0) + 1)
      const because = witness?.because ?? ''
      const event = witness?.event ?? 0
      const violation = { seed, faults, check: name, because, event, schedule: place }
      if (this.first === null || place < this.first.schedule) this.first = violation
      const known = this.#examples.get(name)
      if (known === undefined || place < known.schedule) this.#examples.set(name, violation)
    }
    if (broke) this.violations++
  }
}
