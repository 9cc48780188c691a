/** Validates the fields of an exercise. */
import { findClosestName } from '../../../model/lab/name-suggestions.ts'
import type { Exercise, SkippedTrials } from '../../../model/sdk/orrery.d.ts'

/** Returns the rest of a sentence that starts with the exercise's name, or null if it is valid. */
export function findExerciseFieldProblem(
  exercise: Exercise,
  scenarios: readonly string[],
): string | null {
  const { editable, start = [], skip = {}, alternatives = [] } = exercise
  const keyProblem = findUnknownKeyProblem(exercise)
  if (keyProblem !== null) return keyProblem
  const hasEdits = (answer: { edits?: unknown } | null) => Array.isArray(answer?.edits)
  if (!Array.isArray(alternatives) || !alternatives.every(hasEdits)) {
    return 'has invalid alternatives. Use an array of { title, edits }.'
  }
  const { wrong = [], equivalentMutants = {} } = exercise
  if (!Array.isArray(wrong) || !wrong.every(hasEdits)) {
    return 'has invalid wrong answers. Use an array of { title, told, edits }.'
  }
  if (!isRecord(equivalentMutants) || !Object.values(equivalentMutants).every(isReason)) {
    return "has invalid equivalentMutants. Use an object that maps each mutant's ID to the reason."
  }
  const isFileList = Array.isArray(editable) && editable.every((file) => typeof file === 'string')
  if (editable !== undefined && (!isFileList || editable.length === 0)) {
    return "must list at least one file under editable, as in editable: ['order.ts']."
  }
  if (!Array.isArray(start)) return 'has an invalid start. Use an array of edits.'
  const { faultScenario, maxHoldMs = 0 } = exercise
  if (!(Number.isFinite(maxHoldMs) && maxHoldMs >= 0))
    return 'has an invalid maxHoldMs. Use a number that is not negative.'
  if (faultScenario !== undefined && !scenarios.includes(faultScenario))
    return `has the unknown faultScenario '${faultScenario}'. Available scenarios: ${scenarios.join(', ')}.`
  return findSkipProblem(skip, scenarios)
}

/** The type makes the compiler report a field of {@link Exercise} that is missing here. */
const exerciseFields: Record<keyof Exercise, true> = {
  id: true,
  title: true,
  alias: true,
  level: true,
  section: true,
  checklist: true,
  constraints: true,
  success: true,
  question: true,
  task: true,
  scenario: true,
  variant: true,
  editable: true,
  hidesLocation: true,
  needsRaceTests: true,
  privateSolution: true,
  start: true,
  knobs: true,
  seed: true,
  check: true,
  targets: true,
  trials: true,
  races: true,
  maxHoldMs: true,
  faultScenario: true,
  skip: true,
  suspends: true,
  solution: true,
  alternatives: true,
  wrong: true,
  equivalentMutants: true,
  hint: true,
  answer: true,
  incident: true,
}

function findUnknownKeyProblem(exercise: Exercise): string | null {
  const known = Object.keys(exerciseFields)
  const key = Object.keys(exercise).find((name) => !known.includes(name))
  if (key === undefined) return null
  const closest = findClosestName(key, known)
  const advice = closest ? `Did you mean '${closest}'?` : `Valid keys: ${known.join(', ')}.`
  return `has the unknown key '${key}'. ${advice}`
}

const skipKeys = ['scenarios', 'duplicate', 'crash', 'failedRequests']

const isRecord = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const isReason = (value: unknown): boolean => typeof value === 'string' && value.trim() !== ''

function findSkipProblem(skip: SkippedTrials, known: readonly string[]): string | null {
  if (!isRecord(skip) || !isRecord(skip.scenarios ?? {})) {
    return "has an invalid skip. Use an object such as { crash: 'reason', scenarios: { id: 'reason' } }."
  }
  const unknownKey = Object.keys(skip).find((key) => !skipKeys.includes(key))
  if (unknownKey !== undefined) {
    return `skips the unknown trial '${unknownKey}'. Valid keys: ${skipKeys.join(', ')}.`
  }
  const { scenarios, ...others } = skip
  const unknownScenario = Object.keys(scenarios ?? {}).find((id) => !known.includes(id))
  if (unknownScenario !== undefined) {
    return `skips the unknown scenario '${unknownScenario}'. Available scenarios: ${known.join(', ')}.`
  }
  for (const [name, reason] of [...Object.entries(others), ...Object.entries(scenarios ?? {})]) {
    if (isReason(reason)) continue
    return `skips '${name}' without a reason. Use a sentence that explains why the trial does not apply.`
  }
  return null
}
