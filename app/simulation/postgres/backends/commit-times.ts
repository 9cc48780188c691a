/**
 * Decides how long commits take. Other statements run during a commit, but it still counts as
 * `commitUs` of the database's work, so commits limit the throughput.
 *
 * The database does that work when it is otherwise idle. If it is already several commits behind,
 * the work occupies it before the commit begins. With a cost of 0.2 ms for a statement and 0.8 ms
 * for a commit, four inserts therefore start 0.2 ms apart, and each further one takes 1 ms.
 */
import { randomStreamIds, SeededRandom } from '../../engine/random.ts'

/** The database can postpone the work of this many commits. */
const maxPostponedCommits = 4

export interface CommitTime {
  /** How long the commit's work occupies the database before the commit begins. */
  readonly workUs: number
  /** How long the commit then takes. */
  readonly durationUs: number
}

export class CommitTimes {
  readonly #commitUs: number
  readonly #random: SeededRandom
  #postponedUs = 0

  constructor(commitUs: number, seed: number) {
    this.#commitUs = commitUs
    this.#random = new SeededRandom(seed, randomStreamIds.commits)
  }

  recordIdleTime(idleUs: number): void {
    this.#postponedUs = Math.max(0, this.#postponedUs - idleUs)
  }

  next(slowdownFactor: number): CommitTime {
    const meanUs = this.#commitUs * slowdownFactor
    const roomUs = Math.max(0, maxPostponedCommits * meanUs - this.#postponedUs)
    const postponedUs = Math.min(meanUs, roomUs)
    this.#postponedUs += postponedUs
    return { workUs: meanUs - postponedUs, durationUs: Math.round(meanUs * this.#drawFactor()) }
  }

  /**
   * Returns a number from 0.5 to 4.5. As on a disk, most commits are quick and a few are slow. The
   * mean is 1, because the seventh power of a uniform number has a mean of one eighth.
   */
  #drawFactor(): number {
    const draw = this.#random.float()
    const cube = draw * draw * draw
    return 0.5 + 4 * cube * cube * draw
  }

  /** Decides whether an unfinished commit had written its record when the database crashed. */
  survivesCrash(): boolean {
    return this.#random.chance(0.5)
  }
}
