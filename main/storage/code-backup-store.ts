/**
 * Stores copies of the user's code in `backups/<kind>-<time>/`. Such a folder has the same layout
 * as the data folder, so exports, imports, and approvals treat it like the backup of an import.
 */
import { readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { decodeTextFile } from '../../app/analysis/formats/decode-text.ts'
import type { CodeBackup } from '../../app/contract/code-backups.ts'
import {
  codeBackupKindPattern,
  findDataPathProblem,
  getLabOfWorkspace,
  isBackupName,
  workspaceOriginFile,
} from '../../app/contract/data-folder-paths.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import {
  getEditOfStartingText,
  startingTextSuffix,
} from '../../app/contract/starting-text-names.ts'
import type { LabFileMap } from '../../app/model/lab/lab-files.ts'
import { renameWithRetriesSync } from '../../workers/retry-rename.ts'
import { AtomicWriter, syncFolderNow, temporaryFileSuffix } from './atomic-writer.ts'
import { findUnusedFilePath } from './backup-copies.ts'
import { describeFsError } from './fs-errors.ts'
import { listNames } from './list-folder.ts'

export interface StoredCodeBackup
  extends Pick<CodeBackup, 'id' | 'reason' | 'stage' | 'at' | 'files'> {
  /** The folder that the files came from, such as `workspace/retry@2` or `labs/my-shop`. */
  readonly source: string
}

/** The reason for a new backup. */
export type CodeBackupCause = Pick<CodeBackup, 'reason' | 'stage'>

const folderNamePattern = new RegExp(
  String.raw`^(${codeBackupKindPattern})-(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d)-(\d{3})Z(?:-\d+)?$`,
)

/** All operations are synchronous, so that no save can come between a backup and its reset. */
export class CodeBackupStore {
  readonly #folder: string
  readonly #writer = new AtomicWriter()

  constructor(dataFolder: string) {
    this.#folder = path.join(dataFolder, 'backups')
  }

  /**
   * Writes a backup durably and returns its ID. Throws `storage` with a message that starts with
   * `consequence` if it cannot. `origin` is the variant that the edits of a workspace started from.
   */
  add(
    source: string,
    files: LabFileMap,
    cause: CodeBackupCause & { origin?: string | undefined; startingTexts?: LabFileMap },
    consequence: string,
  ): string {
    const [latest] = source.startsWith('boards/')
      ? this.listOfSource(source)
      : this.list(getLabOfSource(source))
    const isRepeated =
      latest?.source === source && latest.reason === cause.reason && latest.stage === cause.stage
    if (isRepeated && this.#hasFiles(latest, files, cause.startingTexts)) return latest.id
    const kind = cause.reason === 'passed' ? `passed-stage-${cause.stage}` : cause.reason
    const folder = findUnusedFilePath(path.join(this.#folder, `${kind}-`))
    const name = path.basename(folder)
    // The folder appears only when it is complete.
    const temporary = path.join(this.#folder, `.${name}${temporaryFileSuffix}`)
    const origin = cause.origin && { [workspaceOriginFile]: `${cause.origin}\n` }
    const entries = [
      ...Object.entries({ ...files, ...origin }),
      ...Object.entries(cause.startingTexts ?? {}).map(
        ([file, text]) => [file + startingTextSuffix, text] as const,
      ),
    ]
    try {
      for (const [file, text] of entries)
        this.#writer.writeNow(path.join(temporary, source, file), encodeText(text))
      renameWithRetriesSync(temporary, folder)
      syncFolderNow(this.#folder)
    } catch (error) {
      if (listNames(this.#folder).includes(path.basename(temporary)))
        rmSync(temporary, { recursive: true })
      const message = `${consequence} because a backup could not be written: ${describeFsError(error)}.`
      throw createOrreryError('storage', message, this.#folder)
    }
    return `${name}/${source}`
  }

  /** Lists the backups of a lab, newest first. */
  list(lab: string): StoredCodeBackup[] {
    return this.#list((name) => this.#listSources(name, lab))
  }

  /** Returns the IDs of the labs that have backups. */
  listLabs(): string[] {
    const folders = listNames(this.#folder).flatMap((name) =>
      ['workspace', 'labs', 'answers'].flatMap((root) =>
        listNames(path.join(this.#folder, name, root)),
      ),
    )
    return [...new Set(folders.map(getLabOfWorkspace))]
  }

  /** Lists the backups of one folder, such as `boards/bank`, newest first. */
  listOfSource(source: string): StoredCodeBackup[] {
    return this.#list(() => [source])
  }

  /** Lists the backups of all boards, newest first. */
  listOfBoards(): StoredCodeBackup[] {
    return this.#list((name) =>
      listNames(path.join(this.#folder, name, 'boards')).map((id) => `boards/${id}`),
    )
  }

  #list(listSources: (name: string) => string[]): StoredCodeBackup[] {
    const backups = listNames(this.#folder).flatMap((name) => {
      const header = parseFolderName(name)
      if (header === null) return []
      return listSources(name).map((source): StoredCodeBackup => {
        const id = `${name}/${source}`
        return { ...header, id, source, files: this.#listFiles(id) }
      })
    })
    return backups
      .filter(({ files }) => files.length > 0)
      .sort((a, b) => b.at.localeCompare(a.at) || b.id.localeCompare(a.id))
  }

  /** Throws `storage` if a file cannot be read. */
  read({ id, files }: StoredCodeBackup): LabFileMap {
    const readText = (file: string): string => {
      const location = path.join(this.#folder, id, file)
      let reason = 'it is not valid UTF-8. Save the file as UTF-8'
      try {
        // An import decodes the file in the same way, so the hashes of pending code match.
        const text = decodeTextFile(readFileSync(location))
        if (text !== null) return text
      } catch (error) {
        reason = describeFsError(error)
      }
      throw createOrreryError(
        'storage',
        `The backup of ${file} cannot be read: ${reason}.`,
        location,
      )
    }
    return Object.fromEntries(files.map((file) => [file, readText(file)]))
  }

  readOrigin(backup: StoredCodeBackup): string | undefined {
    return this.#readIfPossible(backup, workspaceOriginFile)?.trim()
  }

  /** Returns the starting texts that a backup contains, by the name of their edit. */
  readStartingTexts(backup: StoredCodeBackup): LabFileMap {
    return Object.fromEntries(
      backup.files.flatMap((file) => {
        const text = this.#readIfPossible(backup, file + startingTextSuffix)
        return text === undefined ? [] : [[file, text]]
      }),
    )
  }

  #readIfPossible(backup: StoredCodeBackup, file: string): string | undefined {
    try {
      return this.read({ ...backup, files: [file] })[file]
    } catch {
      return undefined
    }
  }

  #hasFiles(backup: StoredCodeBackup, files: LabFileMap, startingTexts: LabFileMap = {}): boolean {
    try {
      const stored = [this.read(backup), this.readStartingTexts(backup)]
      return isDeepStrictEqual(stored, [{ ...files }, { ...startingTexts }])
    } catch {
      return false
    }
  }

  #listSources(name: string, lab: string): string[] {
    const listChildren = (parent: string): string[] =>
      listNames(path.join(this.#folder, name, parent)).map((child) => `${parent}/${child}`)
    const listOfLab = (root: string): string[] =>
      listChildren(root).filter((source) => getLabOfSource(source) === lab)
    return [
      ...listOfLab('workspace'),
      ...listOfLab('labs'),
      ...listOfLab('answers').flatMap(listChildren),
    ]
  }

  #listFiles(id: string, subfolder = ''): string[] {
    return listNames(path.join(this.#folder, id, subfolder)).flatMap((name) => {
      const file = subfolder + name
      if (name.startsWith('.') || isBackupName(name) || file === workspaceOriginFile) return []
      if (getEditOfStartingText(file) !== undefined) return []
      const isKnown = findDataPathProblem(`backups/${id}/${file}`) === null
      return isKnown ? [file] : this.#listFiles(id, `${file}/`)
    })
  }
}

const getLabOfSource = (source: string): string => getLabOfWorkspace(source.split('/')[1] ?? '')

/** Adds a byte order mark if the text would otherwise be read back as another one. */
function encodeText(text: string): Buffer {
  const bytes = Buffer.from(text)
  return decodeTextFile(bytes) === text ? bytes : Buffer.from(`\uFEFF${text}`)
}

function parseFolderName(name: string): (CodeBackupCause & { at: string }) | null {
  const [, kind, hour, minute, second, millisecond] = folderNamePattern.exec(name) ?? []
  const time = new Date(`${hour}:${minute}:${second}.${millisecond}Z`)
  if (kind === undefined || Number.isNaN(time.getTime())) return null
  const at = time.toISOString()
  const stage = /\d+$/.exec(kind)?.[0]
  if (stage !== undefined) return { reason: 'passed', stage: Number(stage), at }
  return { reason: kind as CodeBackup['reason'], at }
}
