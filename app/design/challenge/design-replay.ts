/** A replay of a design names the lab of the starting design, and has the design as its code. */
import type { LabFiles } from '../../model/protocol/run-types.ts'
import { assembleDesignLab, prepareDesign } from './assemble-lab.ts'
import { type Challenge, getDesignId, getStartingDesign } from './challenge-library.ts'

/** The prefix keeps a challenge apart from a lab with the same name. */
export const challengeLabPrefix = 'challenge-'

export function assembleStartingLab(challenge: Challenge): LabFiles {
  const { files } = assembleDesignLab(prepareDesign(challenge, getStartingDesign(challenge)))
  return { id: challengeLabPrefix + getDesignId(challenge), files }
}
