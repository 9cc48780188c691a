/** Holds the board of the open challenge, and saves each edit. */
import type { ApiResult } from '../../../../app/contract/api.ts'
import { toApiFailure } from '../../../../app/contract/errors.ts'
import { omitDrawing } from '../../../../app/design/whiteboard/board-drawing.ts'
import type { Board, Point } from '../../../../app/design/whiteboard/board-types.ts'
import { setBoardValue } from '../../../../app/design/whiteboard/edit-machines.ts'
import { createEmptyBoard } from '../../../../app/design/whiteboard/empty-board.ts'
import type { Kit } from '../../../../app/design/whiteboard/kit-types.ts'
import { loadBoardParser } from '../../../../app/design/whiteboard/load-board-parser.ts'
import { resolveBoard } from '../../../../app/design/whiteboard/resolve-board.ts'
import { t } from '../../../base/i18n/translate.ts'
import { FileDraftTracker } from '../../../base/store/file-drafts.ts'
import { labStore } from '../../../base/store/lab.ts'
import { openLab } from '../../../base/store/open-lab.ts'
import { getRpcClient, showError, showNotice } from '../../../base/store/rpc-client-and-notices.ts'
import { saveTypedCode } from '../../../base/store/save-code.ts'
import { watchSavedWork } from '../../../base/store/watch-saved-work.ts'
import { createStore } from '../../../create-store.ts'
import { releaseSteps } from './assign-steps.ts'
import { type BoardHistory, recordEdit, stepHistory } from './board-history.ts'
import { analyzeBoard, isSameData } from './design.ts'
import { leaveResult, resetView, viewStore } from './view-store.ts'

export const boardStore = createStore<{
  /** Null until the challenge has loaded. */
  challenge: string | null
  /** Null if the challenge has no whiteboard. */
  opened: ApiResult<'openBoard'> | null
  /** Null if the file is damaged. */
  history: BoardHistory | null
}>({ challenge: null, opened: null, history: null })

type Answers = Readonly<Record<string, string>>

const topic = 'board'
/** The boards by challenge, and the debrief answers by challenge and question. */
const drafts = new FileDraftTracker()
const getAnswerKey = (challenge: string, key: string): string => `${challenge}/${key}`
/** Reads are numbered, so that a slow response cannot replace a newer one. */
let latestRead = 0
let parser: Awaited<ReturnType<typeof loadBoardParser>> | undefined
let saveBorrowed: ((board: Board) => void) | null = null
/** The board of the latest edit in this window. */
let lastSaved: Board | undefined
let compiler: typeof import('./compile-kit.ts') | undefined

/** The kit of the user's own design follows each edit of its model. */
export const getBoardKit = ({ model }: Board, challengeKit: Kit): Kit =>
  model ? compiler!.compileKit(model) : challengeKit

/** Edits another board than the user's own until the returned function is called. */
export function borrowBoard(
  opened: ApiResult<'openBoard'>,
  history: BoardHistory,
  save: (board: Board) => void,
): () => void {
  saveBorrowed = save
  boardStore.set({ challenge: null, opened, history })
  return () => {
    saveBorrowed = null
    boardStore.set({ opened: null, history: null })
  }
}

/** A draft is sent again with the next one if it fails. */
const sendDrafts = (): Promise<void> => drafts.flush().catch((error) => showError(error, topic))

async function finishSaves(): Promise<void> {
  await sendDrafts()
  await drafts.settled()
}

export async function loadBoard(challenge: string): Promise<void> {
  parser ??= await loadBoardParser()
  await finishSaves()
  const opened = await getRpcClient()
    .openBoard({ challenge })
    .catch((error: unknown) => {
      if (toApiFailure(error).code !== 'not-found') showError(error)
      return null
    })
  if (opened?.start.model) compiler ??= await import('./compile-kit.ts')
  if (labStore.get().contents?.challenge?.id !== challenge) return
  if (boardStore.get().challenge !== challenge) resetView()
  latestRead++
  // A board that is still refused, such as a deleted one, must not fail the saves of the next one.
  drafts.discard(boardStore.get().challenge ?? challenge)
  drafts.acceptHash(challenge, opened?.hash ?? null)
  const shown = boardStore.get().opened?.answers
  const answers = mergeAnswers(challenge, shown ?? {}, opened?.answers ?? {})
  boardStore.set({
    challenge,
    opened: opened && { ...opened, answers },
    history: toHistory(opened),
  })
}

const toHistory = (opened: ApiResult<'openBoard'> | null): BoardHistory | null =>
  opened?.board ? { board: opened.board, ...opened.history } : null

/** An answer that the user is typing stays as it is. */
function mergeAnswers(
  challenge: string,
  shown: Answers,
  stored: Answers,
  readAt?: number,
): Answers {
  const entries = Object.keys({ ...shown, ...stored }).map((key) => {
    const isAccepted = drafts.accept(getAnswerKey(challenge, key), stored[key], readAt)
    return [key, (isAccepted ? stored : shown)[key]]
  })
  return Object.fromEntries(entries.filter(([, text]) => text !== undefined))
}

/** Follows other windows and editors until the returned function is called. */
export function watchBoard(challenge: string): () => void {
  return watchSavedWork({ kind: 'board', drafts: [drafts], reload: () => reloadBoard(challenge) })
}

async function reloadBoard(challenge: string): Promise<void> {
  const read = ++latestRead
  const readAt = drafts.startRead()
  const fresh = await getRpcClient().openBoard({ challenge })
  const { challenge: shown, opened } = boardStore.get()
  if (read !== latestRead || shown !== challenge || opened === null) return
  const isChanged = fresh.hash !== drafts.getBaseHash(challenge) || fresh.problem !== opened.problem
  const answers = mergeAnswers(challenge, opened.answers, fresh.answers, readAt)
  const lists = { answers, backups: fresh.backups }
  if (!drafts.acceptHash(challenge, fresh.hash, readAt) || !isChanged) {
    if (!isSameData(lists, { answers: opened.answers, backups: opened.backups }))
      boardStore.set({ opened: { ...opened, ...lists } })
    return
  }
  viewStore.set({ selected: null, isOpen: false, held: null, crash: null })
  leaveResult()
  boardStore.set({ opened: { ...fresh, ...lists, mode: opened.mode }, history: toHistory(fresh) })
}

function saveHistory(history: BoardHistory): void {
  const { board, undo, redo } = history
  const previous = boardStore.get().history!.board
  boardStore.set({ history })
  if (!isSameData(omitDrawing(board), omitDrawing(previous))) {
    viewStore.set({ crash: null })
    leaveResult()
  }
  lastSaved = board
  if (saveBorrowed) saveBorrowed(board)
  else sendBoard(board, { undo, redo })
}

/**
 * Fixes the boxes where the overview has put them, so that no edit moves them. This is no step of
 * the history, and a board that was only opened is not saved.
 */
export function keepPositions(shown: Board, positions: Record<string, Point>): void {
  const { history } = boardStore.get()
  if (history?.board !== shown) return
  const board = setBoardValue(shown, ['drawing', 'positions'], positions)
  if (shown === lastSaved) saveHistory({ ...history, board })
  else boardStore.set({ history: { ...history, board } })
}

function sendBoard(board: Board, history: ApiResult<'openBoard'>['history']): void {
  const challenge = boardStore.get().challenge!
  // The file holds the validated board, whose keys can have another order.
  const text = parser!.formatBoard(parser!.boardSchema.safeParse(board).data ?? board)
  drafts.edit(challenge, text, (baseHash) =>
    getRpcClient().saveBoard({ challenge, board, history, baseHash }),
  )
  void sendDrafts()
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
  const released = releaseSteps(analyzeBoard(getBoardKit(board, opened.kit), board, 1))
  if (released.notice) showNotice(released.notice, { topic: 'board-steps' })
  // A drop lasts until its popover closes, so that its first settings belong to the same step.
  saveHistory(recordEdit(history, released.board, history.gesture === 'drop' ? 'drop' : gesture))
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
  viewStore.set({ selected: null, isOpen: false, zoom: null })
  if (editBoard(board)) showNotice(t('board.replaced'), { topic })
}

/** Backs up the board, and replaces it in a step that can be undone. */
export async function startOver(
  challenge: string,
  from: 'start' | 'empty' = 'start',
): Promise<void> {
  await finishSaves()
  // A reload during the reset would lack the step that undoes it.
  const { history } = boardStore.get()
  const { board } = await getRpcClient().resetBoard({ challenge })
  const { backups, hash } = await getRpcClient().openBoard({ challenge })
  const { challenge: shown, opened } = boardStore.get()
  if (shown !== challenge || opened === null) return
  drafts.acceptHash(challenge, hash)
  boardStore.set({ opened: { ...opened, backups }, history })
  replaceBoard(from === 'empty' ? createEmptyBoard(board) : board)
  if (from === 'empty') resetView('items')
}

export async function saveAnswer(key: string, text: string): Promise<void> {
  const { challenge, opened } = boardStore.get()
  if (challenge === null || opened === null) return
  boardStore.set({ opened: { ...opened, answers: { ...opened.answers, [key]: text } } })
  drafts.edit(getAnswerKey(challenge, key), text || null, (baseHash) =>
    getRpcClient().saveDebriefAnswer({ challenge, key, text, baseHash }),
  )
  await sendDrafts()
}

/** Makes the generated files the design's code. */
export async function continueInCode(board: Board, stage: number): Promise<void> {
  const challenge = boardStore.get().challenge!
  const lab = labStore.get().id
  await finishSaves()
  const baseHash = drafts.getBaseHash(challenge)
  await getRpcClient().continueInCode({ challenge, board, stage, baseHash })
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
