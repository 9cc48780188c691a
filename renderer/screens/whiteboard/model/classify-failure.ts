import type { DesignResult } from '../../../../app/contract/challenges.ts'
import { objectiveIds } from '../../../../app/design/challenge/list-requirements.ts'
import { findFirstFailure } from '../../../../app/design/diagnosis/list-violations.ts'
import { readMachine } from './readings.ts'

/** A history says more about a delay than a machine whose utilization is below this. */
const saturation = 0.85

/** An exhausted resource explains a delay, but not wrong data or a message that always fails. */
export function isOverload({
  failure,
  measurements,
  requirements,
}: Pick<DesignResult, 'failure' | 'measurements' | 'requirements'>): boolean {
  if (!measurements?.exhausted) return false
  if (!failure || failure.isOverload || measurements.exhausted.resource.endsWith('memory'))
    return true
  const { machine, resource } = measurements.exhausted
  if (resource === 'consumers' && ['latency', 'availability'].includes(failure.requirement))
    return false
  const { utilization = 0 } = readMachine(measurements, machine) ?? {}
  if (failure.findings.length > 0 && resource !== 'consumers' && utilization < saturation)
    return false
  const { unit } = requirements.find(({ id }) => id === failure.requirement) ?? {}
  return unit !== 'violations' && !failure.findings.some(({ kind }) => kind === 'failsAgain')
}

const questions = {
  readsEarly: 'race',
  sameRow: 'repeat',
  sameMessage: 'repeat',
  secondRow: 'duplicate',
  otherShard: 'duplicate',
  insertsNothing: 'rejected',
  failsAgain: 'poison',
  deliveredAfter: 'backlog',
  publishedAfter: 'backlog',
  fills: 'stale',
  replica: 'stale',
} as const

/** Selects the interviewer's question by the kinds of events that led to the failure. */
export function classifyFailure(result: DesignResult): string {
  const { failure, measurements, requirements } = result
  if (requirements.some(({ id, status }) => id === 'budget' && status === 'failed')) return 'budget'
  if (isOverload(result)) {
    const { resource, costliest } = measurements!.exhausted!
    if (costliest?.rows?.isScan) return 'scan'
    return resource.endsWith('memory')
      ? 'memory'
      : resource === 'consumers'
        ? 'backlog'
        : 'overload'
  }
  const { faults = [], curve } = failure?.story ?? {}
  const found = Object.entries(questions).find(([kind]) => kind === failure?.findings[0]?.kind)
  if (found) return found[1]
  if (curve) return faults.length > 0 ? 'outage' : 'slow'
  return faults.length > 0 ? 'fault' : 'other'
}

/** Returns whether the first failure is wrong data, which no measurement of a machine shows. */
export function isAboutData(result: Pick<DesignResult, 'failure' | 'requirements'>): boolean {
  const first = findFirstFailure(result)
  return first?.unit === 'violations' && !objectiveIds.includes(first.id)
}
