/** Writes the results of `grade` without replacing a file that the teacher has made or changed. */
import { createHash } from 'node:crypto'
import { existsSync, lstatSync, readFileSync, realpathSync } from 'node:fs'
import path from 'node:path'
import { listOwnEntries } from '../lab-folder/paths.ts'
import { writeFolderFiles } from '../lab-folder/write-files.ts'

/** This file has the hash of each file that `grade` has written to its folder. */
const manifestName = '.orrery-grades.json'

type FileHashes = Map<string, string>

const hash = (content: string | Buffer): string =>
  createHash('sha256').update(content).digest('hex')

export const isResultsFolder = (folder: string): boolean =>
  existsSync(path.join(folder, manifestName))

/** Returns whether an entry is missing or has only what `grade` wrote. */
function isReplaceable(folder: string, name: string, hashes: FileHashes): boolean {
  const file = path.join(folder, name)
  const stats = lstatSync(file, { throwIfNoEntry: false })
  if (stats === undefined || name === manifestName) return true
  if (stats.isDirectory())
    return listOwnEntries(file).every((child) =>
      isReplaceable(folder, path.posix.join(name, child), hashes),
    )
  return stats.isFile() && hashes.has(name) && hashes.get(name) === hash(readFileSync(file))
}

/** Returns null if the folder has anything but unchanged results. */
function readReplaceableFolder(folder: string): FileHashes | null {
  if (!existsSync(folder)) return new Map()
  try {
    const text = isResultsFolder(folder) ? readFileSync(path.join(folder, manifestName)) : '{}'
    const hashes = new Map(Object.entries<string>(JSON.parse(String(text))))
    return isReplaceable(realpathSync(folder), '.', hashes) ? hashes : null
  } catch {
    // What cannot be read might be the teacher's.
    return null
  }
}

/** Returns `grades-2` for `grades`, unless that exists. */
function chooseUnusedPath(requested: string): string {
  // A sibling of the current folder might not be writable.
  const isCurrent = path.resolve(requested) === process.cwd()
  const stem = isCurrent ? 'grades' : path.join(path.dirname(requested), path.basename(requested))
  let number = 2
  while (existsSync(`${stem}-${number}`)) number++
  return `${stem}-${number}`
}

export class ResultsFolder {
  #path: string
  #hashes: FileHashes = new Map()
  readonly #requested: string
  readonly #written = new Map<string, string>()
  readonly #notify: (message: string) => void

  constructor(requested: string, notify: (message: string) => void) {
    this.#path = requested
    this.#requested = requested
    this.#notify = notify
    const hashes = readReplaceableFolder(requested)
    if (hashes === null) this.#useNewFolder()
    else this.#hashes = hashes
  }

  /** It changes if the teacher edits a file while the class is being graded. */
  get path(): string {
    return this.#path
  }

  write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) this.#written.set(name, text)
    const isSafe = Object.keys(files).every((name) => isReplaceable(this.#path, name, this.#hashes))
    if (!isSafe) this.#useNewFolder()
    const changed = isSafe ? files : Object.fromEntries(this.#written)
    for (const [name, text] of Object.entries(changed)) this.#hashes.set(name, hash(text))
    const manifest = JSON.stringify(Object.fromEntries(this.#hashes))
    writeFolderFiles(this.#path, { ...changed, [manifestName]: manifest }, 'w')
  }

  #useNewFolder(): void {
    const unused = chooseUnusedPath(this.#requested)
    this.#notify(
      `${this.#path} has results of an earlier version, or files that were added or changed, ` +
        `so all results go to ${unused}.`,
    )
    this.#path = unused
    this.#hashes = new Map()
  }
}
