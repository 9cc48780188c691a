/** Jobs that wait for an advisory lock of another session, while others go on. */

import type { Job, Session } from '../job.ts'
import { type DatabaseErrorFields, refusal } from '../wire/response-parser.ts'

/** Who sleeps until a lock may be free, and whose lock it is. */
export class Sleepers<J extends Job> {
  readonly #asleep = new Map<J, Session>()

  /** Whose lock this job waits for; undefined if it waits for none. */
  keeperOf(job: J): Session | undefined {
    return this.#asleep.get(job)
  }

  /**
   * Has a job sleep until `keeper` gives a lock back: null for one whose end was not yet heard of,
   * as happens inside transactions only. Answers why it cannot sleep, else null.
   */
  add(job: J, keeper: Session | null): DatabaseErrorFields | null {
    if (job.transaction !== null || keeper === null) {
      const advice = 'take it before db.transaction, since nobody else is served until that ends'
      const whose = keeper?.instance ?? 'an instance that has just ended'
      const text = `the transaction would wait for an advisory lock that ${whose} holds`
      return refusal('55P03', `${text}: ${advice}`)
    }
    if (this.#waitsFor(keeper, job.session)) {
      const { instance } = job.session
      const text = `deadlock detected: ${keeper.instance} waits for a lock of ${instance}`
      return refusal('40P01', text)
    }
    this.#asleep.set(job, keeper)
    return null
  }

  #waitsFor(session: Session, keeper: Session): boolean {
    return [...this.#asleep].some(
      ([job, other]) =>
        job.session === session && (other === keeper || this.#waitsFor(other, keeper)),
    )
  }

  /** All of them, first come first. */
  list(): J[] {
    return [...this.#asleep.keys()]
  }

  /** Wakes all: who still has to wait sleeps again. */
  wake(): J[] {
    const woken = this.list()
    this.#asleep.clear()
    return woken
  }

  /** Removes a job whose wait has timed out. */
  remove(job: J): void {
    this.#asleep.delete(job)
  }

  /** A session is over, and waits for nothing. */
  forget(session: Session): void {
    for (const job of this.list()) if (job.session === session) this.#asleep.delete(job)
  }
}
