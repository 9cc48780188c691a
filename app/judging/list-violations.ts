import type { RequirementResult } from '../challenge/verdict-types.ts'
import type { DesignFailure } from './failure-types.ts'

/**
 * Lists the failed requirements. Each names the lab for its usual cause, but a repeated write can
 * break almost any of them and has its own remedy.
 */
export function listViolations<Item extends Omit<RequirementResult, 'remedy'>>(result: {
  readonly requirements: readonly Item[]
  readonly failure?: DesignFailure | undefined
}): Item[] {
  const { requirements, failure } = result
  const repeated = failure?.findings.find(({ kind }) => ['sameRow', 'sameMessage'].includes(kind))
  return requirements
    .filter(({ status }) => status === 'failed')
    .map((item) => {
      if (repeated === undefined || item.id !== failure?.requirement) return item
      const reason = `The same write was applied to the table ${repeated.name} twice.`
      return { ...item, lab: 'idempotency', reason }
    })
}
