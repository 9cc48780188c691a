/** Finds a challenge's kit and boards. This loads the parser, so import it on demand. */

import type { Challenge } from '../challenge/challenge-library.ts'
import { challengePlatform } from '../challenge/platform.ts'
import type { Board } from './board-types.ts'
import type { Kit } from './kit-types.ts'
import { parseBoard } from './parse-board.ts'
import { readKit } from './read-kit.ts'

const kits = new WeakMap<Challenge, Kit>()

export function getKit(challenge: Challenge): Kit {
  const kit = kits.get(challenge) ?? readKit(challenge, `${challenge.id}/whiteboard/kit.ts`)
  kits.set(challenge, kit)
  return kit
}

function readBoard(challenge: Challenge, name: string): Board {
  const board = JSON.parse(challenge.library[`${challenge.id}/whiteboard/${name}.json`]!)
  // The parser orders the keys as it does for a stored board.
  return parseBoard(
    JSON.stringify({ ...board, revision: challengePlatform.version }),
    getKit(challenge),
  )
}

/** Returns a naive board that runs but does not pass the first stage. */
export const getStartingBoard = (challenge: Challenge): Board => readBoard(challenge, 'start')

/** Stages are numbered from 1. */
export const getReferenceBoard = (challenge: Challenge, stage: number): Board =>
  readBoard(challenge, `stage-${stage}`)
