import { simulationVersion } from '../../../app/analysis/replay/replay-format.ts'
import { hasCurrentRules } from '../../../app/design/challenge/challenge-revision.ts'
import type { HandInFile } from './read-hand-ins.ts'

/** The releases that recorded no version all report 0.1.0. */
export const formatVersionAdvice = ({ handIn }: HandInFile): string =>
  `Grade it with Orrery ${handIn.appVersion ?? '0.1.0'}, which saved it.`

/**
 * Explains why a failure may not be the student's fault. The result is empty if the file was
 * written for the current simulation and for a lab that has one of `currentHashes`.
 */
export function describeVersionChange(
  file: HandInFile,
  currentHashes: readonly string[],
  labFolder?: string,
): string {
  const { name, handIn, boardRevision } = file
  const { simulation, labHash } = handIn
  const fails = `${name} fails, but it was written for`
  if (boardRevision !== undefined) {
    const advice = 'Grade it with the version of Orrery that exported it.'
    return hasCurrentRules(boardRevision) ? '' : `${fails} other rules. ${advice}`
  }
  if (simulation !== simulationVersion || labHash === undefined)
    return `${fails} another version of the simulation. ${formatVersionAdvice(file)}`
  if (currentHashes.includes(labHash)) return ''
  if (labFolder !== undefined)
    return `${fails} a lab that differs from ${labFolder}. Grade it with the lab that the student had.`
  return `${fails} another version of the assignment. ${formatVersionAdvice(file)}`
}
