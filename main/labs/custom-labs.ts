/** Stores custom labs, which start as blank labs or as copies, in `labs/` in the data folder. */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { blankLabFiles } from '../../app/model/lab/lab-templates.ts'
import { listSourcePaths } from '../../app/model/lab/select-code-files.ts'
import { labIdSchema } from '../../app/model/protocol/input-schemas.ts'
import { renameWithRetries } from '../../workers/retry-rename.ts'
import { AtomicWriter, temporaryFileSuffix } from '../storage/atomic-writer.ts'
import { backUpUnlessUtf8 } from '../storage/backup-copies.ts'
import { describeFsError } from '../storage/fs-errors.ts'
import { TextFileStore } from '../storage/text-files.ts'

/** File contents by path within the lab folder. */
type Files = Readonly<Record<string, string>>

/** Creates, saves, and removes custom labs. A removed lab is moved to `bin/` unchanged. */
export class CustomLabStore {
  /** The parent folder, which has one subfolder per lab. */
  readonly folder: string
  readonly #dataFolder: string
  readonly #writer: AtomicWriter
  readonly #texts: TextFileStore
  readonly #broadcast: EmitApiEvent

  constructor(dataFolder: string, writer = new AtomicWriter(), broadcast: EmitApiEvent = () => {}) {
    this.folder = path.join(dataFolder, 'labs')
    this.#dataFolder = dataFolder
    this.#writer = writer
    this.#texts = new TextFileStore(writer, (message, detail) =>
      broadcast('notice', { message, detail }),
    )
    this.#broadcast = broadcast
  }

  has(id: string): boolean {
    return existsSync(path.join(this.#getLabFolder(id), 'lab.ts'))
  }

  /** Overlays pending writes on the files that were read from disk. */
  withUnsaved(id: string, files: Files): Files {
    const folder = this.#getLabFolder(id)
    const current = new Map(Object.entries(files))
    for (const file of this.#writer.unsavedFiles()) {
      const name = path.relative(folder, file).split(path.sep).join('/')
      if (name.startsWith('..')) continue
      const text = this.#writer.unsaved(file)
      if (typeof text === 'string') current.set(name, text)
      else current.delete(name)
    }
    return Object.fromEntries([...current].sort(([a], [b]) => (a < b ? -1 : 1)))
  }

  /** Returns the latest text of a file, including unsaved changes, or null if it has none. */
  readFile(id: string, file: string): string | null {
    const target = this.#findSource(id, file)
    const unsaved = this.#writer.unsaved(target)
    if (unsaved !== undefined) return unsaved
    try {
      return readFileSync(target, 'utf8')
    } catch {
      // A save renames a file that cannot be read instead of replacing it.
      return null
    }
  }

  /** Resolves when the file is on disk. A null text deletes the file. */
  async save(
    id: string,
    file: string,
    text: string | null,
    baseHash?: string | null,
  ): Promise<void> {
    const target = this.#findSource(id, file)
    // The editor shows a file that is not UTF-8 with replacement characters, which loses bytes.
    const isReplaceable = this.#writer.unsaved(target) !== undefined || backUpUnlessUtf8(target)
    const subject = { lab: id, file, kind: 'lab' } as const
    await this.#texts.save(target, text, {
      baseHash: isReplaceable ? baseHash : null,
      // A copy inside the lab's folder would be reported as a file that does not belong there.
      copyPrefix: `${this.#getBinFolder(id)}.${file.replaceAll('/', '.')}`,
      onConflict: (copy) => this.#broadcast('fileConflict', { ...subject, copy }),
    })
  }

  /**
   * Copies a lab atomically and replaces its services with `edits`. `isKnown` identifies IDs that
   * already have user data and must not be reused.
   */
  async copy(
    { id, files }: { readonly id: string; readonly files: Files },
    edits: Files,
    isKnown: (id: string) => boolean = () => false,
  ): Promise<{ lab: string; folder: string }> {
    const services = Object.entries(edits).map(
      ([file, text]) => [`services/${file}`, text] as const,
    )
    const contents = new Map([...Object.entries(files), ...services])
    const note = contents.get('note.md') ?? ''
    contents.set('note.md', withTitle(note, `${readTitle(note) || id} (copy)`))
    return this.#write(this.#findUnusedId(id, isKnown), contents, 'copied')
  }

  /** Creates a blank lab atomically. */
  create(isKnown: (id: string) => boolean): Promise<{ lab: string; folder: string }> {
    const contents = new Map(Object.entries(blankLabFiles))
    return this.#write(this.#findUnusedId('lab', isKnown), contents, 'created')
  }

  async #write(
    lab: string,
    contents: ReadonlyMap<string, string>,
    action: 'copied' | 'created',
  ): Promise<{ lab: string; folder: string }> {
    const folder = this.#getLabFolder(lab)
    const tempFolder = this.#getTempFolder(lab)
    try {
      // The folder is created synchronously so that a concurrent copy chooses another ID.
      mkdirSync(tempFolder, { recursive: true, mode: 0o700 })
      for (const [file, text] of contents) {
        await mkdir(path.dirname(path.join(tempFolder, file)), { recursive: true, mode: 0o700 })
        await writeFile(path.join(tempFolder, file), text)
      }
      await renameWithRetries(tempFolder, folder)
    } catch (error) {
      rmSync(tempFolder, { recursive: true, force: true })
      throw createOrreryError(
        'storage',
        `The lab could not be ${action}: ${describeFsError(error)}.`,
        folder,
      )
    }
    return { lab, folder }
  }

  /** Changes the title in the lab's front matter. */
  async rename(id: string, files: Files, title: string): Promise<void> {
    await this.save(id, 'note.md', withTitle(files['note.md'] ?? '', title))
  }

  /** Moves a lab to the bin and returns its new path. */
  async remove(id: string): Promise<string> {
    await this.#writer.flush()
    const binPath = this.#getBinFolder(id)
    // An older lab with the same ID is also user data, so it is renamed instead of overwritten.
    const backupPath = `${binPath}.as-it-was-${new Date().toISOString().replace(/[:.]/g, '-')}`
    if (existsSync(binPath)) await this.#move(binPath, backupPath)
    await this.#move(this.#getLabFolder(id), binPath)
    return binPath
  }

  /** Restores a lab from the bin. */
  async restore(id: string): Promise<void> {
    if (this.has(id))
      throw createOrreryError(
        'invalid',
        `The lab cannot be restored because “${id}” already exists. Rename one of the two folders.`,
      )
    if (!existsSync(this.#getBinFolder(id)))
      throw createOrreryError('not-found', `There is no lab “${id}” in the bin.`)
    await this.#move(this.#getBinFolder(id), this.#getLabFolder(id))
  }

  /** Resolves when every pending write has completed or failed. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** Writes all pending changes synchronously. */
  flushNow(): void {
    this.#writer.flushNow()
  }

  async #move(from: string, to: string): Promise<void> {
    try {
      await mkdir(path.dirname(to), { recursive: true, mode: 0o700 })
      await renameWithRetries(from, to)
    } catch (error) {
      throw createOrreryError(
        'storage',
        `${path.basename(from)} could not be moved: ${describeFsError(error)}.`,
        from,
      )
    }
  }

  /** The app shows `server.js` as `server.ts`, and saves its edits in the original file. */
  #findSource(id: string, file: string): string {
    const paths = listSourcePaths(file).map((name) => path.join(this.#getLabFolder(id), name))
    return paths.find((candidate) => existsSync(candidate)) ?? paths[0]!
  }

  #getLabFolder(id: string): string {
    return path.join(this.folder, labIdSchema.parse(id))
  }

  /** Returns the temporary folder that holds a copy until it is complete. */
  #getTempFolder(id: string): string {
    return path.join(this.folder, `.${labIdSchema.parse(id)}${temporaryFileSuffix}`)
  }

  #getBinFolder(id: string): string {
    return path.join(this.#dataFolder, 'bin', labIdSchema.parse(id))
  }

  /**
   * Returns an unused ID such as `my-retry` or `my-retry-2`. Shipped labs never use this prefix.
   */
  #findUnusedId(id: string, isKnown: (id: string) => boolean): string {
    const name = `my-${id.replace(/^my-/, '')}`.slice(0, 58).replace(/-+$/, '')
    for (let suffix = 1; ; suffix++) {
      const candidate = suffix === 1 ? name : `${name}-${suffix}`
      const paths = [
        this.#getLabFolder(candidate),
        this.#getTempFolder(candidate),
        this.#getBinFolder(candidate),
      ]
      if (!paths.some((candidatePath) => existsSync(candidatePath)) && !isKnown(candidate))
        return candidate
    }
  }
}

const titleLine = /^title:.*$/m

function readTitle(note: string): string {
  const [line = ''] = titleLine.exec(note) ?? []
  return line.replace(/^title:\s*/, '').replace(/^(["'])(.*)\1$/, '$2')
}

/**
 * Replaces a lesson's title. A lesson without a title is unchanged, and its lab reports that error.
 */
function withTitle(note: string, title: string): string {
  return note.replace(titleLine, () => `title: "${title.replace(/\s+/g, ' ')}"`)
}
