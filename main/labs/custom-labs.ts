/** Labs of the reader's own: folders in `labs/` of the data folder, each begun as a copy. */
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { mkdir, rename, writeFile } from 'node:fs/promises'
import path from 'node:path'
import type { Emit } from '../../app/contract/dispatcher.ts'
import { fail } from '../../app/contract/errors.ts'
import { labId } from '../../app/protocol/schemas.ts'
import { temporaryEnd, Writer } from '../storage/atomic-writer.ts'
import { backUpUnlessUtf8 } from '../storage/backup-copies.ts'
import { reasonOf } from '../storage/fs-errors.ts'
import { Texts } from '../storage/text-files.ts'

/** Path in a lab's folder → text. */
type Files = Readonly<Record<string, string>>

/** What the reader made of other labs. What they remove lies in `bin/`, as it was. */
export class OwnLabs {
  /** Where they lie, one folder each. */
  readonly folder: string
  readonly #data: string
  readonly #writer: Writer
  readonly #texts: Texts
  readonly #broadcast: Emit

  constructor(dataFolder: string, writer = new Writer(), broadcast: Emit = () => {}) {
    this.folder = path.join(dataFolder, 'labs')
    this.#data = dataFolder
    this.#writer = writer
    this.#texts = new Texts(writer, (message, detail) => broadcast('notice', { message, detail }))
    this.#broadcast = broadcast
  }

  /** Whether there is such a lab. */
  has(id: string): boolean {
    return existsSync(path.join(this.#folderOf(id), 'lab.ts'))
  }

  /** A lab's files as the disk has them, with what it does not have yet in their place. */
  withUnsaved(id: string, files: Files): Files {
    const folder = this.#folderOf(id)
    const now = new Map(Object.entries(files))
    for (const file of this.#writer.unsavedFiles()) {
      const name = path.relative(folder, file).split(path.sep).join('/')
      if (name.startsWith('..')) continue
      const text = this.#writer.unsaved(file)
      if (typeof text === 'string') now.set(name, text)
      else now.delete(name)
    }
    return Object.fromEntries([...now].sort(([a], [b]) => (a < b ? -1 : 1)))
  }

  /** Resolves when the file is on the disk, or for null off it. */
  async save(
    id: string,
    file: string,
    text: string | null,
    baseHash?: string | null,
  ): Promise<void> {
    const target = path.join(this.#folderOf(id), file)
    // The editor shows a file that is not UTF-8 with replacement characters, which loses bytes.
    if (this.#writer.unsaved(target) === undefined) backUpUnlessUtf8(target)
    const subject = { lab: id, file, kind: 'lab' } as const
    await this.#texts.save(target, text, {
      baseHash,
      // A copy inside the lab's folder would be reported as a file that does not belong there.
      copyPrefix: `${this.#binned(id)}.${file.replaceAll('/', '.')}`,
      onConflict: (copy) => this.#broadcast('fileConflict', { ...subject, copy }),
    })
    this.#broadcast('fileSaved', subject)
  }

  /**
   * Makes a lab of another's files; `edits` take the place of the services’. It is there whole or
   * not at all. `isKnown` tells of ids that something of the reader's belongs to.
   */
  async copy(
    { id, files }: { readonly id: string; readonly files: Files },
    edits: Files,
    isKnown: (id: string) => boolean = () => false,
  ): Promise<{ lab: string; folder: string }> {
    const lab = this.#freeId(id, isKnown)
    const folder = this.#folderOf(lab)
    const services = Object.entries(edits).map(
      ([file, text]) => [`services/${file}`, text] as const,
    )
    const all = new Map([...Object.entries(files), ...services])
    const note = all.get('note.md') ?? ''
    all.set('note.md', withTitle(note, `${titleIn(note) || id}, my way`))
    const half = this.#half(lab)
    try {
      // At once, so that the next copy has another name.
      mkdirSync(half, { recursive: true, mode: 0o700 })
      for (const [file, text] of all) {
        await mkdir(path.dirname(path.join(half, file)), { recursive: true, mode: 0o700 })
        await writeFile(path.join(half, file), text)
      }
      await rename(half, folder)
    } catch (error) {
      rmSync(half, { recursive: true, force: true })
      throw fail('storage', `The lab could not be copied: ${reasonOf(error)}.`, folder)
    }
    return { lab, folder }
  }

  /** Gives it another title, in its note. */
  async rename(id: string, files: Files, title: string): Promise<void> {
    await this.save(id, 'note.md', withTitle(files['note.md'] ?? '', title))
  }

  /** Moves a lab into the bin; answers where it is then. */
  async remove(id: string): Promise<string> {
    await this.#writer.flush()
    const there = this.#binned(id)
    // What lies there under the same name is older, and as much the reader's.
    const aside = `${there}.as-it-was-${new Date().toISOString().replace(/[:.]/g, '-')}`
    if (existsSync(there)) await this.#move(there, aside)
    await this.#move(this.#folderOf(id), there)
    return there
  }

  /** Takes it back out. */
  async restore(id: string): Promise<void> {
    if (this.has(id))
      throw fail('invalid', `There is a lab “${id}” again: rename one of the folders.`)
    if (!existsSync(this.#binned(id)))
      throw fail('not-found', `There is no lab “${id}” in the bin.`)
    await this.#move(this.#binned(id), this.#folderOf(id))
  }

  /** Resolves when everything is on the disk that can be. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** The same before it returns. */
  flushNow(): void {
    this.#writer.flushNow()
  }

  async #move(from: string, to: string): Promise<void> {
    try {
      await mkdir(path.dirname(to), { recursive: true, mode: 0o700 })
      await rename(from, to)
    } catch (error) {
      throw fail('storage', `${path.basename(from)} could not be moved: ${reasonOf(error)}.`, from)
    }
  }

  #folderOf(id: string): string {
    return path.join(this.folder, labId.parse(id))
  }

  /** Where a copy lies until it is whole. */
  #half(id: string): string {
    return path.join(this.folder, `.${labId.parse(id)}${temporaryEnd}`)
  }

  #binned(id: string): string {
    return path.join(this.#data, 'bin', labId.parse(id))
  }

  /** `my-retry`, `my-retry-2`: no lab that ships is called so. */
  #freeId(id: string, isKnown: (id: string) => boolean): string {
    const name = `my-${id.replace(/^my-/, '')}`.slice(0, 58).replace(/-+$/, '')
    for (let nth = 1; ; nth++) {
      const free = nth === 1 ? name : `${name}-${nth}`
      const places = [this.#folderOf(free), this.#half(free), this.#binned(free)]
      if (!places.some((place) => existsSync(place)) && !isKnown(free)) return free
    }
  }
}

const titleLine = /^title:.*$/m

function titleIn(note: string): string {
  const [line = ''] = titleLine.exec(note) ?? []
  return line.replace(/^title:\s*/, '').replace(/^(["'])(.*)\1$/, '$2')
}

/** A note under another title; one without a head is left alone, which its lab says by itself. */
function withTitle(note: string, title: string): string {
  return note.replace(titleLine, () => `title: "${title.replace(/\s+/g, ' ')}"`)
}
