/** Orders the units so that the most useful ones have run whenever the time ends. */
import { createHash } from 'node:crypto'
import { divideUnits } from '../test-plan.mjs'
import { getLabPath } from '../test-steps.mjs'

/**
 * @import { TestUnit } from '../test-plan.mjs'
 * @typedef {TestUnit & { reason: string }} PlannedUnit
 */

/**
 * @param {readonly TestUnit[]} units
 * @param {number} seed
 */
export const shuffleUnits = (units, seed) =>
  units
    .map((unit) => ({ unit, key: createHash('sha256').update(`${seed} ${unit.name}`).digest() }))
    .sort((a, b) => a.key.compare(b.key))
    .map(({ unit }) => unit)

/** This is half of the CPU time that `.ci/run` has for its rotation on two cores. */
const turnSeconds = 300

/**
 * Divides the units into turns of a similar duration, and begins with the turn of the commit. The
 * next commit begins with the next turn. A turn's longest unit is first, so that it still fits.
 * @param {readonly TestUnit[]} units Their order must not depend on the commit.
 * @param {number} commitNumber
 */
export function rotateUnits(units, commitNumber) {
  const totalSeconds = units.reduce((sum, { seconds }) => sum + seconds, 0)
  const turns = divideUnits(units, Math.ceil(totalSeconds / turnSeconds))
  const first = commitNumber % turns.length
  return [...turns.slice(first), ...turns.slice(0, first)].flatMap((turn) =>
    turn.toSorted((a, b) => b.seconds - a.seconds),
  )
}

/**
 * Merges queues by weighted fair queuing, and keeps the first occurrence of each unit.
 * @param {{ unit: TestUnit, reason: string, weight: number }[][]} queues
 * @returns {PlannedUnit[]}
 */
function mergeQueues(queues) {
  /** @type {Map<string, { unit: TestUnit, reason: string, time: number }>} */
  const earliest = new Map()
  for (const queue of queues) {
    let start = 0
    for (const { unit, reason, weight } of queue) {
      const time = start + unit.seconds / weight / 2
      start += unit.seconds / weight
      if (time < (earliest.get(unit.name)?.time ?? Infinity))
        earliest.set(unit.name, { unit, reason, time })
    }
  }
  return [...earliest.values()]
    .sort((a, b) => a.time - b.time)
    .map(({ unit, reason }) => ({ ...unit, reason }))
}

/**
 * Each change has its own queue, so one that affects everything cannot displace the others.
 * @param {readonly import('./recent-changes.mjs').Change[]} changes
 * @param {ReturnType<typeof import('./affected-units.mjs').createAffectedUnitFinder>} findAffected
 */
export const orderAffectedUnits = (changes, findAffected) =>
  mergeQueues(
    changes.map(({ name, files, weight }) =>
      findAffected(files).map(({ unit, file, distance }) => ({
        unit,
        reason: `${name}: ${file}`,
        // Every test is near some file of a large commit, so nearness says less there.
        weight: weight / (2 + distance + Math.log2(files.length)),
      })),
    ),
  )

/**
 * Returns the labs whose files have changed. The labs of one change share its weight, so a lab that
 * was edited on its own precedes those that a mechanical commit has touched.
 * @param {readonly import('./recent-changes.mjs').Change[]} changes
 * @param {readonly string[]} labs Ties keep this order.
 */
export function orderChangedLabs(changes, labs) {
  const weights = new Map(labs.map((id) => [id, 0]))
  for (const { files, weight } of changes) {
    const changed = labs.filter((id) => files.some((file) => file.startsWith(`${getLabPath(id)}/`)))
    for (const id of changed)
      weights.set(id, Math.max(weights.get(id) ?? 0, weight / changed.length))
  }
  return [...weights]
    .filter(([, weight]) => weight > 0)
    .sort(([, a], [, b]) => b - a)
    .map(([id]) => id)
}
