/** Validates the fields that present an exercise: its level, texts, checklist, and constraints. */

import { findCheckByReference, type NamedCheck } from '../../../model/lab/check-ids.ts'
import { isStableId, stableIdRule } from '../../../model/lab/id-marker.ts'
import type { Check, Exercise, Requirement } from '../../../model/sdk/orrery.d.ts'
import { failedRequestsCheck } from './failed-requests.ts'
import type { PlainCheck, PlainExercise } from './plain-exercise.ts'
import {
  isWarmUp,
  limitsFailedRequests,
  listDefaultFaultKinds,
  mainTrialName,
} from './plan-grading-runs.ts'
import { findIncidentProblem } from './validate-incident.ts'

const levels = ['warm-up', 'rebuild', 'extension']
const maxWarmUpWords = 50
const requirementKeys = ['id', 'text', 'checks', 'trials']

const isText = (value: unknown): value is string => typeof value === 'string' && value.trim() !== ''
const isTextList = (value: unknown): boolean =>
  Array.isArray(value) && value.length > 0 && value.every(isText)

/** Lists the checks that a requirement can name. */
export function listGradedChecks(
  exercise: PlainExercise,
  labChecks: readonly PlainCheck[],
): NamedCheck[] {
  const { check, suspends = [] } = exercise
  const suspended = suspends.map((name) => findCheckByReference(labChecks, name))
  return [
    check,
    ...labChecks.filter((other) => other.kind !== 'sometimes' && !suspended.includes(other)),
    ...(limitsFailedRequests(exercise) ? [failedRequestsCheck] : []),
  ]
}

/** Returns the rest of a sentence that starts with the exercise's name, or null if it is valid. */
export function findTaskProblem(
  exercise: Exercise,
  exercises: readonly Exercise[],
  labChecks: readonly Check[],
): string | null {
  const { level, alias, question, answer, trials = [] } = exercise
  if (level !== undefined && !levels.includes(level))
    return `has the unknown level '${level}'. Valid levels: ${levels.join(', ')}.`
  for (const field of ['section', 'question', 'success'] as const) {
    if (exercise[field] === undefined || isText(exercise[field])) continue
    return `has an invalid ${field}. Use a string that is not empty.`
  }
  for (const field of ['hidesLocation', 'needsRaceTests', 'privateSolution'] as const) {
    if (typeof (exercise[field] ?? false) !== 'boolean')
      return `has an invalid ${field}. Use true or false.`
  }
  if (question !== undefined && !isText(answer))
    return 'has a question but no answer. Add the model answer as answer.'
  if (alias !== undefined) {
    if (!isStableId(alias)) return `has the invalid alias '${alias}'. ${stableIdRule}`
    const other = exercises.find((one) => one !== exercise && [one.id, one.alias].includes(alias))
    if (other) return `has the alias '${alias}', which the exercise '${other.id}' also uses.`
  }
  const misnamed = trials.find(({ name }) => name !== undefined && !isStableId(name))
  if (misnamed) return `has a trial with the invalid name '${misnamed.name}'. ${stableIdRule}`
  return (
    findIncidentProblem(exercise) ??
    findRequirementsProblem(exercise, labChecks) ??
    findWarmUpProblem(exercise)
  )
}

function findRequirementsProblem(exercise: Exercise, labChecks: readonly Check[]): string | null {
  const { checklist, constraints = [] } = exercise
  if (checklist !== undefined && !(Array.isArray(checklist) && checklist.length > 0))
    return "has an invalid checklist. Use an array such as [{ text: 'No order is lost.' }]."
  if (!Array.isArray(constraints))
    return 'has invalid constraints. Use an array of sentences or of { text, checks }.'
  const checks = listGradedChecks(exercise, labChecks)
  const trials = listTrialNames(exercise)
  const seen = new Map<string, string>()
  for (const item of [...(checklist ?? []), ...constraints.filter((one) => !isText(one))]) {
    if (!isText((item as Requirement | null)?.text))
      return "has a requirement without text. Write it as { text: 'No order is lost.' }."
    const requirement = item as Requirement
    const { id, text, checks: named = [exercise.check.name], trials: only = [] } = requirement
    const problem = findRequirementProblem(requirement, checks, trials)
    if (problem !== null) return `has the requirement "${text}", which ${problem}`
    const names = named.map((name) => findCheckByReference(checks, name)!.name)
    const key = JSON.stringify([names.sort(), only.toSorted(), id])
    if (seen.has(key)) {
      return (
        `tests the requirements "${seen.get(key)}" and "${text}" in the same way, so a failure ` +
        'would mark both. Give one of them other checks, other trials, or its own id.'
      )
    }
    seen.set(key, text)
  }
  return null
}

function listTrialNames(exercise: Exercise): string[] {
  const declared = (exercise.trials ?? []).flatMap(({ name }) => name ?? [])
  const defaults = isWarmUp(exercise)
    ? []
    : ['scenarios', ...listDefaultFaultKinds(exercise), 'races']
  return [...new Set([mainTrialName, ...declared, ...defaults])]
}

function findRequirementProblem(
  requirement: Requirement,
  checks: readonly NamedCheck[],
  trials: readonly string[],
): string | null {
  const key = Object.keys(requirement).find((name) => !requirementKeys.includes(name))
  if (key) return `has the unknown key '${key}'. Valid keys: ${requirementKeys.join(', ')}.`
  if (requirement.id !== undefined && !isStableId(requirement.id))
    return `has the invalid id '${requirement.id}'. ${stableIdRule}`
  for (const field of ['checks', 'trials'] as const) {
    if (requirement[field] === undefined || isTextList(requirement[field])) continue
    return `has an invalid value for ${field}. Use an array of one or more strings.`
  }
  const check = requirement.checks?.find((name) => !findCheckByReference(checks, name))
  if (check !== undefined) {
    const valid = checks.map(({ alias, id, name }) => alias ?? id ?? name).join(', ')
    return `names the check '${check}'. This exercise grades only these checks: ${valid}.`
  }
  const trial = requirement.trials?.find((name) => !trials.includes(name))
  if (trial === undefined) return null
  return `names the unknown trial '${trial}'. Available trials: ${trials.join(', ')}.`
}

function findWarmUpProblem(exercise: Exercise): string | null {
  if (!isWarmUp(exercise)) return null
  const texts = [exercise.task, ...(exercise.checklist ?? []).map(({ text }) => text)]
  const words = texts.join(' ').trim().split(/\s+/).length
  if (words <= maxWarmUpWords) return null
  return `is a warm-up, so its task and checklist can have at most ${maxWarmUpWords} words, but they have ${words}.`
}
