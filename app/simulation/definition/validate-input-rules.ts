/** Validates what `checks.ts` declares about the user's inputs. */
import type { Check, UnjudgeableInput } from '../../model/sdk/orrery.d.ts'

const inputKinds: readonly UnjudgeableInput[] = ['repeats', 'messages']
const ruleKeys = ['isValid', 'identify']

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export function findInputRuleProblem(
  requestRules: unknown,
  checks: readonly Check[],
): string | undefined {
  for (const { name, cannotJudge = [] } of checks)
    if (!Array.isArray(cannotJudge) || cannotJudge.some((kind) => !inputKinds.includes(kind)))
      return `The cannotJudge of the check '${name}' must be a list with 'repeats', 'messages', or both.`
  if (requestRules === undefined) return undefined
  if (!isRecord(requestRules))
    return "requestRules must be an object, such as { 'POST /orders': { isValid: ({ body }) => body.quantity > 0 } }."
  for (const [route, rule] of Object.entries(requestRules)) {
    const isFunction = ([key, value]: [string, unknown]) =>
      ruleKeys.includes(key) && typeof value === 'function'
    if (!isRecord(rule) || !Object.entries(rule).every(isFunction))
      return `The entry '${route}' of requestRules must be an object with the function isValid, identify, or both.`
  }
  return undefined
}
