/** Orders the units so that the most useful ones have run whenever the time ends. */
import { createHash } from 'node:crypto'
import { getRotationWeight } from '../test-plan.mjs'

/**
 * @import { TestUnit } from '../test-plan.mjs'
 * @typedef {TestUnit & { reason: string }} PlannedUnit
 */

export const rotationReason = 'rotation'
/** Affected units have the first part of the plan to themselves. */
const affectedOnlySeconds = 400
const affectedSecondsPerRotationSecond = 3

/**
 * @param {readonly TestUnit[]} units
 * @param {number} seed
 */
export const shuffleUnits = (units, seed) =>
  units
    .map((unit) => ({ unit, key: createHash('sha256').update(`${seed} ${unit.name}`).digest() }))
    .sort((a, b) => a.key.compare(b.key))
    .map(({ unit }) => unit)

/**
 * Merges queues by weighted fair queuing, and keeps the first occurrence of each unit.
 * @param {{ unit: TestUnit, reason: string, weight: number }[][]} queues
 * @param {readonly number[]} delays The virtual time at which each queue starts.
 * @returns {PlannedUnit[]}
 */
function mergeQueues(queues, delays = []) {
  /** @type {Map<string, { unit: TestUnit, reason: string, time: number }>} */
  const earliest = new Map()
  for (const [index, queue] of queues.entries()) {
    let start = delays[index] ?? 0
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
 * Adds the other units. Recent commits usually affect more units than can run, so the rotation
 * does not wait for all of them.
 * @param {readonly PlannedUnit[]} affected
 * @param {readonly TestUnit[]} shuffled
 */
export function addRotation(affected, shuffled) {
  const entries = shuffled.map((unit) => ({
    unit,
    reason: rotationReason,
    weight: getRotationWeight(unit),
  }))
  const kinds = [...new Set(shuffled.map(({ kind }) => kind))]
  const rotation = mergeQueues(
    kinds.map((kind) => entries.filter(({ unit }) => unit.kind === kind)),
  )
  const reasons = new Map(
    affected.map(({ name, reason }) => [name, `${rotationReason}, also ${reason}`]),
  )
  const weight = 1 / affectedSecondsPerRotationSecond
  const queues = [
    affected.map((unit) => ({ unit, weight: 1, reason: unit.reason })),
    rotation.map((unit) => ({ unit, weight, reason: reasons.get(unit.name) ?? rotationReason })),
  ]
  return mergeQueues(queues, [0, affectedOnlySeconds])
}
