/** Stores each challenge's board in `boards/<id>/`, and its mode and answers in `designs.json`. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { decodeTextFile } from '../../app/analysis/formats/decode-text.ts'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import type { ApiResult } from '../../app/contract/api.ts'
import { DesignError } from '../../app/design/challenge/design-error.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import type { Kit } from '../../app/design/whiteboard/kit-types.ts'
import {
  boardFile,
  formatBoard,
  maxBoardLength,
  parseBoard,
} from '../../app/design/whiteboard/parse-board.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { backUpDamagedFile } from './backup-copies.ts'
import { type CodeBackupCause, CodeBackupStore } from './code-backup-store.ts'
import { isJsonObject, type JsonObject } from './decode-damaged-files.ts'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'
import { JsonObjectFile, type NotifyUser } from './json-file.ts'

type OpenedBoard = ApiResult<'openBoard'>

const historyFile = 'history.json'
const maxUndoSteps = 100
const maxListedBackups = 50

const getSource = ({ challenge }: Kit): string => `boards/${challenge}`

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
  open(kit: Kit): Pick<OpenedBoard, 'board' | 'problem' | 'history' | 'backups'> {
    const stored = this.#read(kit)
    this.#markAsSeen(kit, stored.board)
    return { ...stored, history: this.#readHistory(kit), backups: this.#listBackups(kit) }
  }

  async save(kit: Kit, board: Board, history?: OpenedBoard['history']): Promise<void> {
    const file = this.#getPath(kit, historyFile)
    const keepDamagedHistory = (): void => {
      if (this.#damagedHistories.has(file) && existsSync(file))
        backUpDamagedFile(file, this.#notify)
      this.#damagedHistories.delete(file)
    }
    const kept = history && {
      undo: history.undo.slice(-maxUndoSteps),
      redo: history.redo.slice(-maxUndoSteps),
    }
    await Promise.all([
      this.#write(kit, board),
      kept && this.#writer.save(file, `${JSON.stringify(kept)}\n`, keepDamagedHistory),
    ])
  }

  async reset(kit: Kit, start: Board): Promise<void> {
    const { board } = this.#read(kit)
    if (board !== null) this.backUp(kit, board, { reason: 'reset' }, 'Nothing was reset')
    this.#markAsSeen(kit, board)
    await this.#write(kit, start)
  }

  backUp(kit: Kit, board: Board, cause: CodeBackupCause, consequence: string): void {
    this.#backups.add(getSource(kit), { [boardFile]: formatBoard(board) }, cause, consequence)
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

  #getPath(kit: Kit, name: string): string {
    return path.join(this.#folder, getSource(kit), name)
  }

  #markAsSeen(kit: Kit, board: Board | null): void {
    if (board !== null && this.#writer.unsaved(this.#getPath(kit, boardFile)) === undefined)
      this.#knownHashes.set(kit.challenge, hashText(formatBoard(board)))
  }

  /** A damaged file and another editor's board are backed up right before they are replaced. */
  #write(kit: Kit, board: Board): Promise<void> {
    const text = formatBoard(board)
    const file = this.#getPath(kit, boardFile)
    return this.#writer.save(file, text, () => {
      const { board: stored, problem } = this.#read(kit, 'on-disk')
      if (problem !== null) backUpDamagedFile(file, this.#notify)
      if (stored && hashText(formatBoard(stored)) !== this.#knownHashes.get(kit.challenge))
        this.backUp(kit, stored, { reason: 'restore' }, 'the existing board stays')
      this.#knownHashes.set(kit.challenge, hashText(text))
    })
  }

  #readText(kit: Kit, name: string, maxBytes: number, version?: 'on-disk'): string {
    const file = this.#getPath(kit, name)
    const unsaved = this.#writer.unsaved(file)
    if (typeof unsaved === 'string' && version !== 'on-disk') return unsaved
    const { size } = statSync(file)
    const text = size > maxBytes ? null : decodeTextFile(readFileSync(file))
    if (text !== null) return text
    const fault =
      size > maxBytes ? `has ${size} bytes, but the limit is ${maxBytes}` : 'is not UTF-8 text'
    throw new DesignError(name, undefined, `The file ${fault}. Correct it, or restore a backup.`)
  }

  #read(kit: Kit, version?: 'on-disk'): Pick<OpenedBoard, 'board' | 'problem'> {
    try {
      // A character takes at most three bytes.
      const text = this.#readText(kit, boardFile, 3 * maxBoardLength, version)
      return { board: parseBoard(text, kit), problem: null }
    } catch (error) {
      if (isFileNotFoundError(error)) return { board: null, problem: null }
      const message =
        error instanceof DesignError
          ? error.message
          : `${boardFile} could not be read: ${describeFsError(error)}.`
      return { board: null, problem: `${getSource(kit)}/${message}` }
    }
  }

  /** A missing or damaged history must not keep the board from opening. */
  #readHistory(kit: Kit): OpenedBoard['history'] {
    const parse = (boards: unknown[]) =>
      boards.slice(-maxUndoSteps).map((board) => parseBoard(JSON.stringify(board), kit))
    try {
      const text = this.#readText(kit, historyFile, 2 * maxUndoSteps * maxBoardLength)
      const { undo, redo } = JSON.parse(text) as Record<'undo' | 'redo', unknown[]>
      return { undo: parse(undo), redo: parse(redo) }
    } catch (error) {
      const file = this.#getPath(kit, historyFile)
      if (existsSync(file) && !this.#damagedHistories.has(file)) {
        this.#damagedHistories.add(file)
        const problem = `${getSource(kit)}/${historyFile} could not be read`
        this.#notify(`${problem}, so you cannot undo earlier edits.`, describeFsError(error))
      }
      return { undo: [], redo: [] }
    }
  }

  #listBackups(kit: Kit): OpenedBoard['backups'] {
    const backups = this.#backups.listOfSource(getSource(kit)).slice(0, maxListedBackups)
    return backups.flatMap((backup) => {
      const { at, reason, stage } = backup
      try {
        const board = parseBoard(this.#backups.read(backup)[boardFile] ?? '', kit)
        return { at, reason, ...(stage && { stage }), board }
      } catch {
        return []
      }
    })
  }
}
