/** Selects and orders the units of the test plan by the paths of the changed files. */
import { posix as path } from 'node:path'
import { divideUnits, listSelectableUnits } from './test-plan.mjs'
import { getLabPath } from './test-steps.mjs'

/**
 * @import { Change } from './recent-changes.mjs'
 * @import { TestUnit } from './test-plan.mjs'
 * @typedef {TestUnit & { reason: string }} PlannedUnit
 */

const requiredPattern = /^tests\/compatibility\/|^(tests|main)\/.*consent/
const testFilePattern = /\.(test|spec)\.tsx?$/
/** A turn must be short enough for the rotation's share of `.ci/run` on two cores. */
const turnCount = 30

/**
 * Returns the labs whose files have changed, beginning with those of the newest change.
 * @param {readonly Change[]} changes
 * @param {readonly string[]} labs
 */
export function listChangedLabs(changes, labs) {
  const changed = changes.flatMap(({ files }) =>
    labs.filter((id) => files.some((file) => file.startsWith(`${getLabPath(id)}/`))),
  )
  return [...new Set(changed)]
}

/**
 * Returns how far a unit is from a changed file, or Infinity if it is not a neighbor.
 *
 * A test in `tests` is a neighbor if it or its folder is named after a part of the file's path. For
 * `modules/redis/transaction.ts`, `redis-faults.test.ts` is nearer than `modules.spec.ts`.
 * @param {string} file
 * @param {TestUnit} unit
 */
function measureDistance(file, { kind, name, files }) {
  if (kind === 'labs' || file.startsWith('patterns/')) return Infinity
  if (kind === 'designs') return listNames(file).includes(path.dirname(name)) ? 1 : Infinity
  if (files.includes(file)) return 0
  if (testFilePattern.test(file)) return Infinity
  if (files.some((test) => file.startsWith(`${path.dirname(test)}/`))) return 1
  if (!name.startsWith('tests/') || file.startsWith('tests/')) return Infinity
  const subjects = listNames(name)
  const index = listNames(file).findIndex((part) =>
    subjects.some((subject) => `${subject}-`.startsWith(`${part}-`)),
  )
  return index === -1 ? Infinity : 2 + index
}

/**
 * Returns the name of a file without its extensions, and then those of its folders except the top.
 * @param {string} file
 */
const listNames = (file) => file.replace(/\..*/, '').split('/').slice(1).reverse()

/**
 * @param {Change} change
 * @param {readonly TestUnit[]} units
 * @returns {PlannedUnit[]}
 */
const listNeighbors = ({ name, files }, units) =>
  files
    .flatMap((file) =>
      units
        .map((unit) => ({ unit, file, distance: measureDistance(file, unit) }))
        .filter(({ distance }) => distance < Infinity),
    )
    .sort((a, b) => a.distance - b.distance)
    .map(({ unit, file }) => ({ ...unit, reason: `near ${file}, ${name}` }))

/**
 * Divides the units into turns of a similar duration, and begins with the turn of the commit. The
 * next commit begins with the next turn. A turn's longest unit is first, so that it still fits.
 * @param {readonly TestUnit[]} units
 * @param {number} commitNumber
 */
function rotateUnits(units, commitNumber) {
  const turns = divideUnits(units, turnCount)
  const first = commitNumber % turns.length
  return [...turns.slice(first), ...turns.slice(0, first)].flatMap((turn) =>
    turn.toSorted((a, b) => b.seconds - a.seconds),
  )
}

/**
 * Merges lists so that each gets the same time, and keeps the first occurrence of each unit.
 * @param {readonly PlannedUnit[][]} lists
 */
function interleave(lists) {
  const queues = lists.map((units) => ({ units: units.values(), seconds: 0 }))
  /** @type {Map<string, PlannedUnit>} */
  const merged = new Map()
  while (queues.length > 0) {
    const queue = queues.reduce((a, b) => (b.seconds < a.seconds ? b : a))
    const { value: unit } = queue.units.next()
    if (unit === undefined) queues.splice(queues.indexOf(queue), 1)
    else if (!merged.has(unit.name)) {
      merged.set(unit.name, unit)
      queue.seconds += unit.seconds
    }
  }
  return [...merged.values()]
}

/**
 * Returns the changed labs and the neighboring tests in the order in which to run them. CI begins
 * with the tests of released data and of consent, and adds a rotation through all other units.
 * @param {boolean} isCi
 * @param {readonly Change[]} changes
 * @param {number} commitNumber
 * @returns {PlannedUnit[]}
 */
export function selectUnits(isCi, changes, commitNumber) {
  const selectable = listSelectableUnits(isCi)
  const required = isCi ? selectable.filter(({ name }) => requiredPattern.test(name)) : []
  const units = selectable.filter((unit) => !required.includes(unit))
  const labs = new Map(units.filter(({ kind }) => kind === 'labs').map((lab) => [lab.name, lab]))
  const changedLabs = listChangedLabs(changes, [...labs.keys()]).flatMap((id) => labs.get(id) ?? [])
  const rotation = isCi ? rotateUnits(units, commitNumber) : []
  return [
    ...required.map((unit) => ({ ...unit, reason: 'required' })),
    ...interleave([
      changedLabs.map((unit) => ({ ...unit, reason: 'changed lab' })),
      changes.flatMap((change) => listNeighbors(change, units)),
      rotation.map((unit) => ({ ...unit, reason: 'rotation' })),
    ]),
  ]
}

/**
 * Returns a function that takes the first waiting unit that fits the remaining time.
 * @param {readonly PlannedUnit[]} units
 * @param {() => number} getRemainingSeconds
 */
export function createScheduler(units, getRemainingSeconds) {
  const waiting = [...units]
  /** @param {(unit: PlannedUnit) => boolean} canStart */
  return (canStart = () => true) => {
    const index = waiting.findIndex((it) => it.seconds <= getRemainingSeconds() && canStart(it))
    return index === -1 ? undefined : waiting.splice(index, 1)[0]
  }
}
