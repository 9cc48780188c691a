import { simulationVersion } from '../../../app/analysis/replay/replay-format.ts'
import { hasCurrentRules } from '../../../app/design/challenge/challenge-revision.ts'
import type { HandInFile } from './read-hand-ins.ts'

export const formatVersionAdvice = ({ handIn: { appVersion } }: HandInFile): string =>
  appVersion === undefined
    ? 'Grade it with the student’s version of Orrery, which is earlier than 0.6.0.'
    : `Grade it with Orrery ${appVersion}, which saved it.`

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
