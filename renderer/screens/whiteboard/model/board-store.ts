/** Holds the board of the open challenge, and saves each edit. */
import type { ApiResult } from '../../../../app/contract/api.ts'
import { toApiFailure } from '../../../../app/contract/errors.ts'
import { omitDrawing } from '../../../../app/design/whiteboard/board-drawing.ts'
import type { Board } from '../../../../app/design/whiteboard/board-types.ts'
import type { Kit } from '../../../../app/design/whiteboard/kit-types.ts'
import { loadBoardParser } from '../../../../app/design/whiteboard/load-board-parser.ts'
import { resolveBoard } from '../../../../app/design/whiteboard/resolve-board.ts'
import { t } from '../../../base/i18n/translate.ts'
import { labStore } from '../../../base/store/lab.ts'
import { openLab } from '../../../base/store/open-lab.ts'
import { getRpcClient, showError, showNotice } from '../../../base/store/rpc-client-and-notices.ts'
import { createStore } from '../../../create-store.ts'
import { saveTypedCode } from '../../../workspace/backups/code-backups.ts'
import { type BoardHistory, recordEdit, stepHistory } from './board-history.ts'
import { isSameData } from './design.ts'
import { leaveResult, resetView, viewStore } from './view-store.ts'

export const boardStore = createStore<{
  /** Null until the challenge has loaded. */
  challenge: string | null
  /** Null if the challenge has no whiteboard. */
  opened: ApiResult<'openBoard'> | null
  /** Null if the file is damaged. */
  history: BoardHistory | null
}>({ challenge: null, opened: null, history: null })

const topic = 'board'
let saving: Promise<unknown> = Promise.resolve()
let saveBorrowed: ((board: Board) => void) | null = null
let compiler: typeof import('./compile-kit.ts') | undefined

/** The kit of the user's own design follows each edit of its model. */
export const getBoardKit = ({ model }: Board, challengeKit: Kit): Kit =>
  model ? compiler!.compileKit(model) : challengeKit

/** Edits another board than the user's own until the returned function is called. */
export function borrowBoard(
  opened: ApiResult<'openBoard'>,
  board: Board,
  save: (board: Board) => void,
): () => void {
  saveBorrowed = save
  boardStore.set({ challenge: null, opened, history: { board, undo: [], redo: [] } })
  return () => {
    saveBorrowed = null
    boardStore.set({ opened: null, history: null })
  }
}

export async function loadBoard(challenge: string): Promise<void> {
  await saving
  const opened = await getRpcClient()
    .openBoard({ challenge })
    .catch((error: unknown) => {
      if (toApiFailure(error).code !== 'not-found') showError(error)
      return null
    })
  if (opened?.start.model)
    compiler ??= await loadBoardParser().then(() => import('./compile-kit.ts'))
  if (labStore.get().contents?.challenge?.id !== challenge) return
  if (boardStore.get().challenge !== challenge) resetView()
  const history = opened?.board ? { board: opened.board, ...opened.history } : null
  boardStore.set({ challenge, opened, history })
}

function saveHistory(history: BoardHistory): void {
  const { board, undo, redo } = history
  const previous = boardStore.get().history!.board
  boardStore.set({ history })
  if (!isSameData(omitDrawing(board), omitDrawing(previous))) {
    viewStore.set({ crash: null })
    leaveResult()
  }
  if (saveBorrowed) saveBorrowed(board)
  else
    saving = getRpcClient()
      .saveBoard({
        challenge: boardStore.get().challenge!,
        board,
        history: { undo: [...undo], redo: [...redo] },
      })
      .catch((error: unknown) => showError(error, topic))
}

/** Returns false, and explains why, if the edit would exceed a limit of the platform. */
export function editBoard(board: Board, gesture?: string): boolean {
  const { history, opened } = boardStore.get()
  if (history === null || opened === null) return false
  const findInvalid = (item: Board) =>
    resolveBoard(getBoardKit(item, opened.kit), item, 1).problems.find(
      ({ code }) => code === 'invalidSystem',
    )
  const problem = findInvalid(board)
  if (problem && !findInvalid(history.board)) {
    showNotice(problem.message, { topic })
    return false
  }
  // A drop lasts until its popover closes, so that its first settings belong to the same step.
  saveHistory(recordEdit(history, board, history.gesture === 'drop' ? 'drop' : gesture))
  return true
}

/** Ends the current gesture or, with a name, only that gesture. */
export function endGesture(name?: string): void {
  const { history } = boardStore.get()
  if (history?.gesture && (name ?? history.gesture) === history.gesture)
    boardStore.set({ history: { ...history, gesture: undefined } })
}

export function stepBoard(direction: 'undo' | 'redo'): void {
  const { history } = boardStore.get()
  if (!history?.[direction].length) return
  viewStore.set({ selected: null, isOpen: false, held: null })
  saveHistory(stepHistory(history, direction))
}

/** Replaces the whole board in one step. */
export function replaceBoard(board: Board): void {
  endGesture()
  viewStore.set({ selected: null, isOpen: false })
  if (editBoard(board)) showNotice(t('board.replaced'), { topic })
}

/** Backs up the board, and replaces it with the starting one in a step that can be undone. */
export async function startOver(challenge: string): Promise<void> {
  await saving
  const { board } = await getRpcClient().resetBoard({ challenge })
  const { backups } = await getRpcClient().openBoard({ challenge })
  const { challenge: shown, opened } = boardStore.get()
  if (shown !== challenge || opened === null) return
  boardStore.set({ opened: { ...opened, backups } })
  replaceBoard(board)
}

export async function saveAnswer(key: string, text: string): Promise<void> {
  const { challenge, opened } = boardStore.get()
  if (challenge === null || opened === null) return
  boardStore.set({ opened: { ...opened, answers: { ...opened.answers, [key]: text } } })
  await getRpcClient().saveDebriefAnswer({ challenge, key, text })
}

/** Makes the generated files the design's code. */
export async function continueInCode(board: Board, stage: number): Promise<void> {
  const challenge = boardStore.get().challenge!
  const lab = labStore.get().id
  await getRpcClient().continueInCode({ challenge, board, stage })
  if (labStore.get().id !== lab) return
  await openLab({ lab })
  await loadBoard(challenge)
  resetView('code')
}

/** Opens the saved board or the saved code, and changes neither. */
export async function switchMode(challenge: string, mode: 'board' | 'code'): Promise<void> {
  if (!(await saveTypedCode())) return showNotice(t('backups.hasUnsavedChanges'))
  await getRpcClient().setDesignMode({ challenge, mode })
  await loadBoard(challenge)
  resetView(mode === 'code' ? 'code' : 'brief')
}
