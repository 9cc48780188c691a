/** Compiles the board of a learner's own system and generates its code. */

import type { LabFileMap } from '../../model/lab/lab-files.ts'
import { DesignError } from '../challenge/design-error.ts'
import { buildBoardDesign } from '../diagnosis/board-design.ts'
import type { Board } from '../whiteboard/board-types.ts'
import { getKit } from '../whiteboard/kit-library.ts'
import { boardFile } from '../whiteboard/parse-board.ts'
import { checkModel, formatModelProblem } from './check-model.ts'
import { compileModel } from './compile-model.ts'
import type { ModelTestRequest } from './test-types.ts'

/** Throws a {@link DesignError} if the model or the board is unfinished. */
export function prepareModelTest(library: LabFileMap, board: Board): ModelTestRequest {
  const { model } = board
  if (model === undefined) {
    const reason = `The board belongs to the challenge '${board.challenge}'. Use challenge submit.`
    throw new DesignError(boardFile, undefined, reason)
  }
  const problems = checkModel(model).map((problem) => formatModelProblem(model, problem))
  if (problems.length > 0) throw new DesignError(boardFile, undefined, problems.join(' '))
  const challenge = compileModel(library, model)
  const drawn = buildBoardDesign(getKit(challenge), board, 1)
  return { challenge, model, drawn, files: drawn.files }
}
