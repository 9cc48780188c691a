/** Chooses the next unit of a test command that has a time limit. */

/**
 * @import { PlannedUnit } from './order-units.mjs'
 * @typedef {object} Phase
 * @property {string} title
 * @property {readonly PlannedUnit[]} units A unit can be in several phases.
 * @property {number} until The fraction of the time after which the later phases have priority.
 */

/**
 * Returns a function that takes the first unit that fits the remaining time. A phase that has used
 * its share continues only when the later phases have nothing left.
 * @param {readonly Phase[]} phases
 * @param {() => number} getRemainingSeconds
 */
export function createScheduler(phases, getRemainingSeconds) {
  const totalSeconds = getRemainingSeconds()
  const taken = new Set()
  /** @param {(unit: PlannedUnit) => boolean} canStart */
  return (canStart = () => true) => {
    const remainingSeconds = getRemainingSeconds()
    const current = phases.filter(({ until }) => 1 - remainingSeconds / totalSeconds < until)
    const unit = [...current, ...phases]
      .flatMap(({ units }) => units)
      .find((it) => !taken.has(it.name) && it.seconds <= remainingSeconds && canStart(it))
    taken.add(unit?.name)
    return unit
  }
}
