import { maxCommitDelayMs } from '../../../model/protocol/race-types.ts'
import type { DatabaseJob } from '../session-types.ts'

/** A write during another transaction counts more than other evidence. */
const overlappingWriteScore = 4

/** Estimates how likely it is that a delayed commit exposes a race. */
export class TransactionOverlapDetector {
  /** This is 0 if no statement ran during a transaction or soon after one that wrote. */
  score = 0
  #committedUs = Number.NEGATIVE_INFINITY

  record(
    { control, transaction, hasCommitted }: DatabaseJob,
    isOverlapping: boolean,
    nowUs: number,
  ): void {
    if (control === 'commit' && hasCommitted) this.#committedUs = nowUs
    const isStandalone = control === 'none' && transaction === null
    const mayWrite = control === 'begin' || (isStandalone && hasCommitted)
    if (isOverlapping && mayWrite) this.score += overlappingWriteScore
    else if (isOverlapping && isStandalone) this.score++
    else if (mayWrite && nowUs - this.#committedUs < maxCommitDelayMs * 1000) this.score++
  }
}
