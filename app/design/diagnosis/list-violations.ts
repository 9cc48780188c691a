import { findFirstViolation } from '../challenge/format-requirement.ts'
import { objectiveIds } from '../challenge/list-requirements.ts'
import type { RequirementResult } from '../challenge/verdict-types.ts'
import type { DesignFailure } from './failure-types.ts'

/** These mistakes can break almost any requirement, so they have their own lab and reason. */
function findCause({
  requirement,
  findings,
}: DesignFailure): { lab: string; reason: string } | undefined {
  const repeated = findings.find(({ kind }) => kind === 'sameRow' || kind === 'sameMessage')
  if (repeated) {
    const reason = `The same write was applied to the table ${repeated.name} twice.`
    return { lab: 'idempotency', reason }
  }
  const [first] = findings
  if (first?.kind === 'fills' && objectiveIds.includes(requirement)) {
    const reason = `A request failed because the database rejected a write that relied on a cached result of ${first.name}.`
    return { lab: 'caching', reason }
  }
  if (first?.kind !== 'insertsNothing') return undefined
  const reason = `An insert added no row to the table ${first.name}, because another row had the same unique key.`
  return { lab: 'idempotency', reason }
}

/** Returns the failed requirement that the history is about, or else the earliest one. */
export function findFirstFailure<Item extends RequirementResult>(result: {
  readonly requirements: readonly Item[]
  readonly failure?: Pick<DesignFailure, 'requirement'> | undefined
}): Item | undefined {
  const failed = result.requirements.filter(({ status }) => status === 'failed')
  const told = failed.find(({ id }) => id === result.failure?.requirement)
  return told ?? findFirstViolation(failed) ?? failed[0]
}

/** Lists the failed requirements, each with the lab for its cause. */
export function listViolations<Item extends RequirementResult>(result: {
  readonly requirements: readonly Item[]
  readonly failure?: DesignFailure | undefined
}): Item[] {
  const { requirements, failure } = result
  const lab = requirements.find((item) => item.lab && objectiveIds.includes(item.id))?.lab
  const cause = failure?.isOverload && lab ? { lab } : failure && findCause(failure)
  return requirements
    .filter(({ status }) => status === 'failed')
    .map((item) => (item.id === failure?.requirement ? { ...item, ...cause } : item))
}
