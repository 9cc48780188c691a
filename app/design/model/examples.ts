/** The sound designs from which a learner can start. */
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import { ownChallengeId } from '../vocabulary/model-types.ts'
import type { Board } from '../whiteboard/board-types.ts'
import { parseBoard } from '../whiteboard/parse-board.ts'

export const exampleNames = ['notifications', 'file-sync', 'likes'] as const

export const readExample = (library: LabFileMap, name: string): Board =>
  parseBoard(library[`${ownChallengeId}/examples/${name}.json`]!)
