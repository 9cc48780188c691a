/** Builds the boards whose verdicts can be known in advance. */
import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import type { NamedBoard } from '../../app/design/whiteboard/named-board-types.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { loadKitLibrary } from './load-kit-library.ts'

export async function buildNamedBoard(challenge: Challenge, named: NamedBoard) {
  const { name, stage, base = stage, changes = {}, fails } = named
  const { getReferenceBoard, getStartingBoard } = await loadKitLibrary()
  const original = base === 0 ? getStartingBoard(challenge) : getReferenceBoard(challenge, base)
  const trials = fails ? [fails[0]] : challenge.spec.stages[stage - 1]!.trials
  return { name, stage, trials, board: changeBoard(original, changes) }
}

/** Returns the boards with which a stage can begin, and its reference board. */
export async function listStageBoards(challenge: Challenge, stage: number): Promise<Board[]> {
  const { getReferenceBoard, getStartingBoard } = await loadKitLibrary()
  const earlier =
    stage === 1 ? getStartingBoard(challenge) : getReferenceBoard(challenge, stage - 1)
  return [earlier, getReferenceBoard(challenge, stage)]
}
