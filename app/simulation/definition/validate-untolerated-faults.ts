import { verifiedFaultKinds } from '../../model/protocol/fault-verification-types.ts'

const kinds: readonly unknown[] = [...verifiedFaultKinds, 'knob']
const keys = ['kind', 'target', 'peer', 'scenarios', 'checks', 'reason']

const isText = (value: unknown) => typeof value === 'string' && value.trim() !== ''
const isList = (value: unknown, isItem: (item: unknown) => boolean) =>
  Array.isArray(value) && value.length > 0 && value.every(isItem)

/**
 * Returns what is wrong with the form of a lab's `untoleratedFaults`, or an empty string. `verify`
 * checks the names in them, so that removing a check does not keep a lab from running.
 */
export function validateUntoleratedFaults(declarations: unknown): string {
  if (!Array.isArray(declarations))
    return 'untoleratedFaults must be an array of { kind, target, checks, reason }.'
  for (const [index, declaration] of declarations.entries()) {
    const problem = findProblem(declaration ?? {})
    if (problem !== '') return `Entry ${index + 1} of untoleratedFaults ${problem}.`
  }
  return ''
}

function findProblem(declaration: Record<string, unknown>): string {
  const { kind, target, peer, scenarios, checks, reason } = declaration
  if (!isList([kind].flat(), (item) => kinds.includes(item)))
    return `needs a kind, which is one or more of ${kinds.join(', ')}`
  const unknown = Object.keys(declaration).find((key) => !keys.includes(key))
  if (unknown !== undefined)
    return `has an unknown key '${unknown}'. Valid keys: ${keys.join(', ')}`
  if (!isText(target)) return 'needs a target, such as the name of a service'
  if (peer !== undefined && !isText(peer)) return 'has a peer that is not a name'
  if (scenarios !== undefined && !isList(scenarios, isText))
    return 'has scenarios that are not a non-empty array of scenario IDs'
  if (!isList(checks, isText)) return 'needs checks, a non-empty array of the affected checks'
  return isText(reason) ? '' : 'needs a reason that explains the limitation to the learner'
}
