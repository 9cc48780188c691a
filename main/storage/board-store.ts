/** Stores each design's board in `boards/<id>/`, and its mode and answers in `designs.json`. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { decodeTextFile } from '../../app/analysis/formats/decode-text.ts'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import type { ApiResult } from '../../app/contract/api.ts'
import { ownDesignPrefix } from '../../app/design/challenge/challenge-library.ts'
import { DesignError } from '../../app/design/challenge/design-error.ts'
import { parseOwnBoard } from '../../app/design/model/own-challenge.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import type { Kit } from '../../app/design/whiteboard/kit-types.ts'
import {
  boardFile,
  formatBoard,
  maxBoardLength,
  parseBoard,
} from '../../app/design/whiteboard/parse-board.ts'
import { type AtomicWriter, listUnsavedChanges } from './atomic-writer.ts'
import { backUpDamagedFile } from './backup-copies.ts'
import { type CodeBackupCause, CodeBackupStore } from './code-backup-store.ts'
import { isJsonObject, type JsonObject } from './decode-damaged-files.ts'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'
import { JsonObjectFile, type NotifyUser } from './json-file.ts'
import { listNames } from './list-folder.ts'

type OpenedBoard = ApiResult<'openBoard'>

const historyFile = 'history.json'
const maxUndoSteps = 100
const maxListedBackups = 50

/** The user's own design has only an ID, because its kit derives from its board. */
export type BoardOwner = Kit | Pick<Kit, 'challenge'>

const getSource = ({ challenge }: BoardOwner): string => `boards/${challenge}`

const parseStored = (text: string, owner: BoardOwner): Board =>
  'steps' in owner ? parseBoard(text, owner) : parseOwnBoard(text)

const toStoredSteps = (boards: readonly Board[]): unknown[] =>
  boards.slice(-maxUndoSteps).map((board) => JSON.parse(formatBoard(board)))

/** Returns the ID of the user's own design that a path in the data folder belongs to. */
const findOwnId = (file: string): string[] =>
  new RegExp(`^boards/(${ownDesignPrefix}[a-z0-9-]{1,50})(?:/|$)`).exec(file)?.slice(1) ?? []

function isDesignEntry(entry: unknown): boolean {
  if (!isJsonObject(entry)) return false
  const { answers = {} } = entry
  return isJsonObject(answers) && Object.values(answers).every((text) => typeof text === 'string')
}

export class BoardStore {
  readonly #folder: string
  readonly #writer: AtomicWriter
  readonly #notify: NotifyUser
  readonly #damagedHistories = new Set<string>()
  readonly #backups: CodeBackupStore
  readonly #designs: JsonObjectFile
  /** The hash of each board as it was last opened or saved, which reveals another editor's work. */
  readonly #knownHashes = new Map<string, string>()

  constructor(folder: string, writer: AtomicWriter, notify: NotifyUser = () => {}) {
    this.#folder = folder
    this.#writer = writer
    this.#notify = notify
    this.#backups = new CodeBackupStore(folder)
    this.#designs = new JsonObjectFile(
      path.join(folder, 'designs.json'),
      writer,
      notify,
      isDesignEntry,
    )
  }

  /** The board is null if none is saved or if there is a problem. */
  open(owner: BoardOwner): Pick<OpenedBoard, 'board' | 'problem' | 'history' | 'backups'> {
    const stored = this.#read(owner)
    this.#markAsSeen(owner, stored.board)
    return { ...stored, history: this.#readHistory(owner), backups: this.#listBackups(owner) }
  }

  async save(owner: BoardOwner, board: Board, history?: OpenedBoard['history']): Promise<void> {
    const file = this.#getPath(owner, historyFile)
    const keepDamagedHistory = (): void => {
      if (this.#damagedHistories.has(file) && existsSync(file))
        backUpDamagedFile(file, this.#notify)
      this.#damagedHistories.delete(file)
    }
    const kept = history && {
      undo: toStoredSteps(history.undo),
      redo: toStoredSteps(history.redo),
    }
    await Promise.all([
      this.#write(owner, board),
      kept && this.#writer.save(file, `${JSON.stringify(kept)}\n`, keepDamagedHistory),
    ])
  }

  async reset(owner: BoardOwner, start: Board): Promise<void> {
    const { board } = this.#read(owner)
    if (board !== null) this.backUp(owner, board, { reason: 'reset' }, 'Nothing was reset')
    this.#markAsSeen(owner, board)
    await this.#write(owner, start)
  }

  /** Unlike `open`, this does not count as having seen another editor's changes. */
  readOwn(challenge: string): Pick<OpenedBoard, 'board' | 'problem'> {
    return this.#read({ challenge })
  }

  /** Returns the IDs of the user's own designs, including those that are not on disk yet. */
  listOwn(): string[] {
    const folders = listNames(path.join(this.#folder, 'boards')).map((name) => `boards/${name}`)
    const ids = [...folders, ...listUnsavedChanges(this.#folder).keys()].flatMap(findOwnId)
    return [...new Set(ids)].filter((challenge) => {
      const file = this.#getPath({ challenge }, boardFile)
      const unsaved = this.#writer.unsaved(file)
      return unsaved === undefined ? existsSync(file) : unsaved !== null
    })
  }

  /** Returns the newest backup of each deleted design, by its ID. */
  listDeleted(): Map<string, Board> {
    const existing = this.listOwn()
    const ids = new Set(this.#backups.listOfBoards().flatMap(({ source }) => findOwnId(source)))
    return new Map(
      [...ids].flatMap((challenge) => {
        const [newest] = existing.includes(challenge) ? [] : this.#listBackups({ challenge })
        return newest ? [[challenge, newest.board]] : []
      }),
    )
  }

  async remove(owner: BoardOwner): Promise<void> {
    const { board } = this.#read(owner)
    if (board !== null) this.backUp(owner, board, { reason: 'delete' }, 'Nothing was deleted')
    this.#markAsSeen(owner, board)
    await this.#write(owner, null)
  }

  backUp(owner: BoardOwner, board: Board, cause: CodeBackupCause, consequence: string): void {
    this.#backups.add(getSource(owner), { [boardFile]: formatBoard(board) }, cause, consequence)
  }

  readMode(challenge: string): OpenedBoard['mode'] | undefined {
    const { mode } = this.#readEntry(challenge)
    return mode === 'board' || mode === 'code' ? mode : undefined
  }

  saveMode(challenge: string, mode: OpenedBoard['mode']): Promise<void> {
    return this.#designs.change({ [challenge]: { ...this.#readEntry(challenge), mode } })
  }

  readAnswers(challenge: string): Record<string, string> {
    const { answers } = this.#readEntry(challenge)
    const entries = Object.entries(isJsonObject(answers) ? answers : {})
    return Object.fromEntries(
      entries.flatMap(([key, text]) => (typeof text === 'string' ? [[key, text]] : [])),
    )
  }

  saveAnswer(challenge: string, key: string, text: string): Promise<void> {
    const entry = this.#readEntry(challenge)
    const answers = { ...(isJsonObject(entry.answers) && entry.answers), [key]: text }
    if (text === '') delete answers[key]
    return this.#designs.change({ [challenge]: { ...entry, answers } })
  }

  #readEntry(challenge: string): JsonObject {
    const entry = this.#designs.all().get(challenge)
    return isJsonObject(entry) ? entry : {}
  }

  #getPath(owner: BoardOwner, name: string): string {
    return path.join(this.#folder, getSource(owner), name)
  }

  #markAsSeen(owner: BoardOwner, board: Board | null): void {
    if (board !== null && this.#writer.unsaved(this.#getPath(owner, boardFile)) === undefined)
      this.#knownHashes.set(owner.challenge, hashText(formatBoard(board)))
  }

  /** A damaged file and another editor's board are backed up right before they are replaced. */
  #write(owner: BoardOwner, board: Board | null): Promise<void> {
    const text = board && formatBoard(board)
    const file = this.#getPath(owner, boardFile)
    return this.#writer.save(file, text, () => {
      const { board: stored, problem } = this.#read(owner, 'on-disk')
      if (problem !== null) backUpDamagedFile(file, this.#notify)
      if (stored && hashText(formatBoard(stored)) !== this.#knownHashes.get(owner.challenge))
        this.backUp(owner, stored, { reason: 'restore' }, 'the existing board stays')
      this.#knownHashes.set(owner.challenge, hashText(text ?? ''))
    })
  }

  #readText(owner: BoardOwner, name: string, maxBytes: number, version?: 'on-disk'): string {
    const file = this.#getPath(owner, name)
    const unsaved = this.#writer.unsaved(file)
    if (typeof unsaved === 'string' && version !== 'on-disk') return unsaved
    const { size } = statSync(file)
    const text = size > maxBytes ? null : decodeTextFile(readFileSync(file))
    if (text !== null) return text
    const fault =
      size > maxBytes ? `has ${size} bytes, but the limit is ${maxBytes}` : 'is not UTF-8 text'
    throw new DesignError(name, undefined, `The file ${fault}. Correct it, or restore a backup.`)
  }

  #read(owner: BoardOwner, version?: 'on-disk'): Pick<OpenedBoard, 'board' | 'problem'> {
    const isDeleted = this.#writer.unsaved(this.#getPath(owner, boardFile)) === null
    if (isDeleted && version !== 'on-disk') return { board: null, problem: null }
    try {
      // A character takes at most three bytes.
      const text = this.#readText(owner, boardFile, 3 * maxBoardLength, version)
      return { board: parseStored(text, owner), problem: null }
    } catch (error) {
      if (isFileNotFoundError(error)) return { board: null, problem: null }
      const message =
        error instanceof DesignError
          ? error.message
          : `${boardFile} could not be read: ${describeFsError(error)}.`
      return { board: null, problem: `${getSource(owner)}/${message}` }
    }
  }

  /** A missing or damaged history must not keep the board from opening. */
  #readHistory(owner: BoardOwner): OpenedBoard['history'] {
    const parse = (boards: unknown[]) =>
      boards.slice(-maxUndoSteps).map((board) => parseStored(JSON.stringify(board), owner))
    try {
      const text = this.#readText(owner, historyFile, 2 * maxUndoSteps * maxBoardLength)
      const { undo, redo } = JSON.parse(text) as Record<'undo' | 'redo', unknown[]>
      return { undo: parse(undo), redo: parse(redo) }
    } catch (error) {
      const file = this.#getPath(owner, historyFile)
      if (existsSync(file) && !this.#damagedHistories.has(file)) {
        this.#damagedHistories.add(file)
        const problem = `${getSource(owner)}/${historyFile} could not be read`
        this.#notify(`${problem}, so you cannot undo earlier edits.`, describeFsError(error))
      }
      return { undo: [], redo: [] }
    }
  }

  #listBackups(owner: BoardOwner): OpenedBoard['backups'] {
    const backups = this.#backups.listOfSource(getSource(owner)).slice(0, maxListedBackups)
    return backups.flatMap((backup) => {
      const { at, reason, stage } = backup
      try {
        const board = parseStored(this.#backups.read(backup)[boardFile] ?? '', owner)
        return { at, reason, ...(stage && { stage }), board }
      } catch {
        return []
      }
    })
  }
}
