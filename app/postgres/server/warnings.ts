/** What to tell of a run on a real server: what never came to an end, and what may not repeat. */

import type { Remark } from '../../protocol/run.ts'
import { Remarks as Heard, neverEnded } from '../embedded/warnings.ts'
import type { Job } from '../job.ts'
import { findWarnings } from '../sql/sql-warnings.ts'
import type { Seat } from './active-connection.ts'

/** What lasts this long at the end of a run is not just under way, µs. */
const longUs = 1_000_000
const isListen = /^\s*listen\b/i

/** Watches one database; what it has to say is asked for when the run is over. */
export class Remarks<J extends Job> {
  readonly #isRepeatable: boolean
  readonly #heard = new Heard()
  #firstWait: J | null = null

  constructor(isRepeatable: boolean) {
    this.#isRepeatable = isRepeatable
  }

  /** A job has been executed. */
  executed(job: J): void {
    if (job.error !== null) return
    if (isListen.test(job.sql)) this.#heard.listens(job)
    for (const message of findWarnings(job, 'server')) this.warn(job, message)
  }

  warn(job: Job, message: string): void {
    this.#heard.warn(job, message)
  }

  /** A job begins to wait for a lock. */
  waits(job: J): void {
    this.#firstWait ??= job
  }

  /** All there is to say; `because` ends a sentence about a job that waits. */
  list(seats: readonly Seat<J>[], nowUs: number, because: (job: J) => string | null): Remark[] {
    const remarks = this.#heard.list(null, nowUs)
    const first = this.#firstWait
    if (!this.#isRepeatable && first !== null) {
      const message =
        'Statements waited here for one another. On Windows the machine chooses who is next, so this run is not repeatable.'
      remarks.unshift(remark(message, first))
    }
    for (const { connection, job, openedUs, waitsSinceUs } of seats) {
      const { transaction } = connection
      if (job !== null && waitsSinceUs !== null && nowUs - waitsSinceUs >= longUs) {
        const seconds = ((nowUs - waitsSinceUs) / 1e6).toFixed(1)
        const message = `This statement still ${because(job)}, after ${seconds} s, when the run was over.`
        remarks.push(remark(message, job))
      } else if (transaction !== null && nowUs - openedUs >= longUs) {
        remarks.push(neverEnded(transaction, nowUs - openedUs, 0))
      }
    }
    // Several connections can be stuck at one line in the same way.
    const keyOf = ({ file, line, message }: Remark) => `${file} ${line} ${message}`
    return [...new Map(remarks.map((one) => [keyOf(one), one])).values()]
  }
}

function remark(message: string, { session: { service }, line }: Job): Remark {
  return { message, file: `${service}.ts`, line, service }
}
