/** The undo history of a board. In both stacks, the last entry is the next one. */
import type { Board } from '../../../../app/design/whiteboard/board-types.ts'
import { isSameData } from './design.ts'

export interface BoardHistory {
  readonly board: Board
  readonly undo: readonly Board[]
  readonly redo: readonly Board[]
  /** Consecutive edits of the same gesture are one step. */
  readonly gesture?: string | undefined
}

const maxSteps = 100

export function recordEdit(history: BoardHistory, board: Board, gesture?: string): BoardHistory {
  if (isSameData(board, history.board)) return history
  const continues = gesture !== undefined && gesture === history.gesture
  // A gesture that returns to its start leaves nothing to undo.
  if (continues && isSameData(board, history.undo.at(-1)))
    return { board, undo: history.undo.slice(0, -1), redo: [] }
  const undo = continues ? history.undo : [...history.undo, history.board].slice(-maxSteps)
  return { board, undo, redo: [], gesture }
}

export function stepHistory(history: BoardHistory, direction: 'undo' | 'redo'): BoardHistory {
  const { undo, redo } = history
  const board = history[direction].at(-1)
  if (board === undefined) return history
  return direction === 'undo'
    ? { board, undo: undo.slice(0, -1), redo: [...redo, history.board] }
    : { board, undo: [...undo, history.board], redo: redo.slice(0, -1) }
}
