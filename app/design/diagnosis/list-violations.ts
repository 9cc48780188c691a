import { findFirstViolation } from '../challenge/format-requirement.ts'
import { objectiveIds } from '../challenge/list-requirements.ts'
import type { RequirementResult } from '../challenge/verdict-types.ts'
import type { DesignFailure, Finding } from './failure-types.ts'
import type { DesignMeasurements } from './measurement-types.ts'

const labsByFinding: Partial<Record<Finding['kind'], string>> = {
  fills: 'caching',
  replica: 'replication',
  otherShard: 'sharding',
  failsAgain: 'dead-letter-queue',
  unsent: 'transactional-outbox',
}

/** These mistakes can break almost any requirement, so they have their own lab and reason. */
function findCause({
  requirement,
  findings,
  places,
}: DesignFailure): { lab: string; reason?: string } | undefined {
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
  if (first?.kind === 'secondRow' && first.name.startsWith('key ')) return { lab: 'idempotency' }
  const lab = first && labsByFinding[first.kind]
  if (lab !== undefined) return { lab }
  if (first?.kind !== 'insertsNothing') return undefined
  // A board lists the table only if the learner has chosen its key. Code has only machines.
  const isDrawn = places.some(({ type }) => type !== 'machine')
  if (isDrawn && !places.some((place) => place.type === 'table' && place.table === first.name))
    return undefined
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
  readonly measurements?: Pick<DesignMeasurements, 'exhausted'> | undefined
}): Item[] {
  const { failure, measurements } = result
  const isScan = measurements?.exhausted?.costliest?.rows?.isScan === true
  const requirements = result.requirements.map((item) =>
    isScan && objectiveIds.includes(item.id) ? { ...item, lab: 'indexing' } : item,
  )
  const lab = requirements.find(
    (item) => item.status === 'failed' && item.lab && objectiveIds.includes(item.id),
  )?.lab
  const cause = failure?.isOverload && lab ? { lab } : failure && findCause(failure)
  return requirements
    .filter(({ status }) => status === 'failed')
    .map((item) => (item.id === failure?.requirement ? { ...item, ...cause } : item))
}
