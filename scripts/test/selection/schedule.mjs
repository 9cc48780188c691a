/** Divides a plan into batches that fit the remaining time. */

/** @import { PlannedUnit } from './order-units.mjs' */

const batchSeconds = 150
const runnerStartSeconds = 5

/**
 * Vitest and Playwright run one after the other, with two workers each.
 * @param {readonly PlannedUnit[]} batch
 */
export function estimateSeconds(batch) {
  let total = 0
  for (const isSpec of [false, true]) {
    const times = batch
      .filter(({ kind }) => (kind === 'specs') === isSpec)
      .map(({ seconds }) => seconds)
    if (times.length > 0)
      total += runnerStartSeconds + Math.max(...times, times.reduce((a, b) => a + b) / 2)
  }
  return total
}

/**
 * Yields batches in the order of the plan, and passes over units that no longer fit. The caller
 * runs each batch before it takes the next one, and the elapsed time corrects later estimates.
 * @param {readonly PlannedUnit[]} plan
 * @param {() => number} getRemainingSeconds
 */
export function* scheduleBatches(plan, getRemainingSeconds) {
  const waiting = new Set(plan)
  const initialSeconds = getRemainingSeconds()
  let estimatedSeconds = 0
  while (true) {
    const remainingSeconds = getRemainingSeconds()
    // The added minute keeps one short batch from deciding the speed.
    const speed = (60 + estimatedSeconds) / (60 + initialSeconds - remainingSeconds)
    /** @type {PlannedUnit[]} */
    const batch = []
    for (const unit of waiting) {
      const seconds = estimateSeconds([...batch, unit])
      if (seconds > remainingSeconds * speed) continue
      if (batch.length > 0 && seconds > Math.max(batchSeconds, estimateSeconds(batch))) break
      batch.push(unit)
      waiting.delete(unit)
    }
    if (batch.length === 0) return
    estimatedSeconds += estimateSeconds(batch)
    yield batch
  }
}
