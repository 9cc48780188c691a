/**
 * The schedules of a sweep, made in haste and vouched for afterwards. Between two runs of a batch
 * only the hot pages of its databases are put back; then all their memory is compared. No verdict
 * counts before that, and if a page was missed, the runs that may have begun beside it are made
 * again.
 */
import type { Outcome } from '../../app/lab/outcome.ts'
import type { Problem } from '../../app/lab/run.ts'
import type { Schedule } from '../../app/sweep/schedule.ts'
import { Haste } from '../postgres/hot-pages.ts'
import type { Host, Prepared } from './host.ts'
import { isProblem } from './lab.ts'
import { type Asked, brokeOff, one, type Ran } from './one-schedule.ts'
import type { SweepMemory } from './sweep-memory.ts'

const spoilt: Problem = { code: 'lab', message: 'The run began beside a missed page.' }

/** Who has schedules made. */
export interface Customer {
  /** All memory is compared after every run. */
  readonly isCareful: boolean
  /** Takes an outcome that is certain, in the order of the runs; a problem ends the sweep. */
  take(schedule: Schedule, outcome: Outcome): Problem | null
  /** Called once, before the first run that may begin wrong: such a run need not ever end. */
  hurries(): void
}

/** Makes the runs of one sweep. Each answer that is a problem ends it. */
export class Batches {
  readonly #host: Host
  readonly #prepared: Prepared
  readonly #memory: SweepMemory
  readonly #customer: Customer
  readonly #haste = new Haste()
  #open: { readonly schedule: Schedule; readonly outcome: Outcome | Problem }[] = []
  #hasHurried = false

  constructor(host: Host, prepared: Prepared, memory: SweepMemory, customer: Customer) {
    this.#host = host
    this.#prepared = { ...prepared, haste: this.#haste }
    this.#memory = memory
    this.#customer = customer
  }

  /** Makes a run; its outcome is taken now or later. */
  async add(schedule: Schedule): Promise<Problem | null> {
    if (this.#open.length > 0 && !this.#hasHurried) {
      this.#hasHurried = true
      this.#customer.hurries()
    }
    const outcome = await this.#outcomeOf(schedule).catch((error: unknown) => {
      // Beside a missed page even our own statements fail; it is made again then.
      if (this.#open.length === 0 || this.#haste.audit()) throw error
      this.#haste.missed()
      return spoilt
    })
    if (this.#host.stopping) return null
    this.#open.push({ schedule, outcome })
    const isOdd = isProblem(outcome) || brokeOff(outcome) !== null
    const isDue = isOdd || this.#customer.isCareful || this.#haste.isDue(this.#open.length)
    return isDue ? this.settle() : null
  }

  /** Makes a run that is certain at once, for whoever plans others by it. It is not taken. */
  async alone(schedule: Schedule, asked: Asked): Promise<Ran | Problem> {
    const problem = await this.settle()
    if (problem !== null) return problem
    const ran = await one(this.#host, this.#prepared, schedule, this.#memory, asked)
    this.#haste.audit()
    return ran
  }

  /** Has the outcomes of all open runs taken. Once stopped, it makes none again. */
  async settle(): Promise<Problem | null> {
    const open = this.#open.splice(0)
    if (open.length === 0) return null
    const isSound = this.#haste.audit()
    for (let [i, { schedule, outcome }] of open.entries()) {
      if (!isSound && i > 0) {
        outcome = await this.#outcomeOf(schedule)
        if (this.#host.stopping) return null
        this.#haste.audit()
      }
      const problem = isProblem(outcome) ? outcome : this.#customer.take(schedule, outcome)
      if (problem !== null) return problem
    }
    return null
  }

  async #outcomeOf(schedule: Schedule): Promise<Outcome | Problem> {
    const ran = await one(this.#host, this.#prepared, schedule, this.#memory)
    if (isProblem(ran)) return ran
    ran.session.release()
    return ran.outcome
  }
}
