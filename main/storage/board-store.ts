/** Stores each design's board in `boards/<id>/`, and its mode and answers in `designs.json`. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { readUserText, TextEncodingError } from '../../app/analysis/formats/decode-text.ts'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import type { ApiResult } from '../../app/contract/api.ts'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import { ownDesignPrefix } from '../../app/design/challenge/challenge-library.ts'
import { DesignError } from '../../app/design/challenge/design-error.ts'
import { challengeLabPrefix } from '../../app/design/challenge/design-replay.ts'
import { challengePlatform } from '../../app/design/challenge/platform.ts'
import { parseOwnBoard } from '../../app/design/model/own-challenge.ts'
import type { StoredModelTest } from '../../app/design/model/test-types.ts'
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
import { ConflictCopies } from './conflict-copies.ts'
import { isJsonObject, type JsonObject } from './decode-damaged-files.ts'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'
import { JsonObjectFile, type NotifyUser } from './json-file.ts'
import { listNames } from './list-folder.ts'
import { TextFileStore } from './text-files.ts'

type OpenedBoard = ApiResult<'openBoard'>
type StoredBoard = Pick<OpenedBoard, 'board' | 'problem' | 'hash'>

interface BoardSaveOptions {
  readonly history?: OpenedBoard['history']
  /** The version that the edit started from. The default is the one last opened or saved. */
  readonly baseHash?: string | null | undefined
}

const historyFile = 'history.json'
const testFiles = { board: 'result.json', code: 'code-result.json' }
const maxTestBytes = 20_000_000
const maxUndoSteps = 100
const maxListedBackups = 50

/** The user's own design has only an ID, because its kit derives from its board. */
export type BoardOwner = Kit | Pick<Kit, 'challenge'>

const getSource = ({ challenge }: BoardOwner): string => `boards/${challenge}`

const parseStored = (text: string, owner: BoardOwner): Board =>
  'steps' in owner ? parseBoard(text, owner) : parseOwnBoard(text)

const toStoredSteps = (boards: readonly Board[]): unknown[] =>
  boards.slice(-maxUndoSteps).map((board) => JSON.parse(formatBoard(board)))

/** The hash shows whether the file is damaged, and which platform version gave the result. */
const hashTest = (version: number, test: unknown): string =>
  hashText(JSON.stringify([version, test]))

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
  readonly #texts: TextFileStore
  readonly #broadcast: EmitApiEvent
  readonly #conflicts: ConflictCopies
  /** The hash of each board as it was last opened or saved. */
  readonly #knownHashes = new Map<string, string | null>()

  constructor(
    folder: string,
    writer: AtomicWriter,
    notify: NotifyUser = () => {},
    broadcast: EmitApiEvent = () => {},
  ) {
    this.#texts = new TextFileStore(writer, notify)
    this.#broadcast = broadcast
    this.#conflicts = new ConflictCopies(folder, writer, broadcast)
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
  open(owner: BoardOwner): StoredBoard & Pick<OpenedBoard, 'history' | 'backups'> {
    const stored = this.#read(owner)
    this.#knownHashes.set(owner.challenge, stored.hash)
    return { ...stored, history: this.#readHistory(owner), backups: this.#listBackups(owner) }
  }

  async save(owner: BoardOwner, board: Board, options: BoardSaveOptions = {}): Promise<void> {
    const { history, baseHash = this.#knownHashes.get(owner.challenge) ?? null } = options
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
    const savedHistory =
      kept && this.#writer.save(file, `${JSON.stringify(kept)}\n`, keepDamagedHistory)
    await this.#write(owner, board, baseHash, savedHistory)
  }

  async reset(owner: BoardOwner, start: Board): Promise<void> {
    const { board, hash } = this.#read(owner)
    if (board !== null) this.backUp(owner, board, { reason: 'reset' }, 'Nothing was reset')
    await this.#write(owner, start, hash)
  }

  /** Unlike `open`, this does not count as having seen another editor's changes. */
  readOwn(challenge: string): StoredBoard {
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
    const { board, hash } = this.#read(owner)
    if (board !== null) this.backUp(owner, board, { reason: 'delete' }, 'Nothing was deleted')
    await this.#write(owner, null, hash)
  }

  /** Returns the ID of the backup. */
  backUp(owner: BoardOwner, board: Board, cause: CodeBackupCause, consequence: string): string {
    return this.#backups.add(
      getSource(owner),
      { [boardFile]: formatBoard(board) },
      cause,
      consequence,
    )
  }

  saveTest(challenge: string, test: StoredModelTest): Promise<void> {
    const text = `${JSON.stringify({ hash: hashTest(challengePlatform.version, test), test })}\n`
    const file = testFiles[test.board ? 'board' : 'code']
    return this.#writer.save(this.#getPath({ challenge }, file), text)
  }

  /** Up to release 0.9.0, the board's file held the last result of either mode. */
  readTest(challenge: string, mode: OpenedBoard['mode']): StoredModelTest | null {
    const tests = [testFiles[mode], testFiles.board].map((file) => this.#readTest(challenge, file))
    return tests.find((test) => test && (test.board ? 'board' : 'code') === mode) ?? null
  }

  /** Another test replaces a result, so one that cannot be read counts as missing. */
  #readTest(challenge: string, file: string): StoredModelTest | null {
    try {
      const { hash, test } = JSON.parse(this.#readText({ challenge }, file, maxTestBytes))
      for (let version = challengePlatform.version; version > 0; version--)
        if (hash === hashTest(version, test)) return { ...test, platformVersion: version }
      return null
    } catch {
      return null
    }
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

  async saveAnswer(
    challenge: string,
    key: string,
    text: string,
    baseHash?: string | null,
  ): Promise<void> {
    const entry = this.#readEntry(challenge)
    const answers = { ...(isJsonObject(entry.answers) && entry.answers), [key]: text }
    if (text === '') delete answers[key]
    const stored = this.readAnswers(challenge)[key] ?? null
    const copied = this.#conflicts.keepIfUnseen({
      subject: { lab: challengeLabPrefix + challenge, file: 'designs.json', kind: 'debrief' },
      baseHash,
      stored,
      changed: text || null,
      record: { [challenge]: { answers: { [key]: stored } } },
    })
    await Promise.all([copied, this.#designs.change({ [challenge]: { ...entry, answers } })])
  }

  #readEntry(challenge: string): JsonObject {
    const entry = this.#designs.all().get(challenge)
    return isJsonObject(entry) ? entry : {}
  }

  #getPath(owner: BoardOwner, name: string): string {
    return path.join(this.#folder, getSource(owner), name)
  }

  /** Another editor's board becomes a restorable backup, and a damaged file becomes a copy. */
  async #write(
    owner: BoardOwner,
    board: Board | null,
    baseHash: string | null,
    savedHistory?: Promise<void>,
  ): Promise<void> {
    const text = board && formatBoard(board)
    this.#knownHashes.set(owner.challenge, text && hashText(text))
    const subject = {
      lab: challengeLabPrefix + owner.challenge,
      file: boardFile,
      kind: 'board',
    } as const
    let backup: string | undefined
    const saved = this.#texts.save(this.#getPath(owner, boardFile), text, {
      baseHash,
      keepElsewhere: (other) => {
        try {
          const id = this.backUp(
            owner,
            parseStored(other, owner),
            { reason: 'restore' },
            'the existing board stays',
          )
          backup = path.join(this.#folder, 'backups', id, boardFile)
          return backup
        } catch (error) {
          if (error instanceof DesignError) return null
          throw error
        }
      },
      onConflict: (copy) => {
        if (copy === backup) this.#broadcast('fileConflict', { ...subject, copy })
        else
          this.#notify(`The previous ${boardFile} was backed up as ${path.basename(copy)}.`, copy)
      },
    })
    await Promise.all([saved, savedHistory])
  }

  #readText(owner: BoardOwner, name: string, maxBytes: number): string {
    const file = this.#getPath(owner, name)
    const unsaved = this.#writer.unsaved(file)
    if (typeof unsaved === 'string') return unsaved
    const { size } = statSync(file)
    if (size <= maxBytes) return readUserText(name, readFileSync(file))
    const reason = `The file has ${size} bytes, but the limit is ${maxBytes}. Correct the file.`
    throw new DesignError(name, undefined, reason)
  }

  #read(owner: BoardOwner): StoredBoard {
    const missing = { board: null, problem: null, hash: null }
    if (this.#writer.unsaved(this.#getPath(owner, boardFile)) === null) return missing
    try {
      // A character takes at most three bytes.
      const text = this.#readText(owner, boardFile, 3 * maxBoardLength)
      return { board: parseStored(text, owner), problem: null, hash: hashText(text) }
    } catch (error) {
      if (isFileNotFoundError(error)) return missing
      const message =
        error instanceof DesignError || error instanceof TextEncodingError
          ? error.message
          : `${boardFile} could not be read: ${describeFsError(error)}.`
      return { ...missing, problem: `${getSource(owner)}/${message}` }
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
