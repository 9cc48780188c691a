/**
 * What belongs to the reader, as files they own: edits, notes, preferences, progress. Files are
 * the truth; the disk is read again for each lab, so that another editor's changes are seen.
 */
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import path from 'node:path'
import type { FileSaved, Payload } from '../../app/contract/api.ts'
import type { Emit } from '../../app/contract/dispatcher.ts'
import { hashText } from '../../app/formats/text-hash.ts'
import { expandFileName, oneForEach } from '../../app/lab/lab-files.ts'
import { fileName, labId } from '../../app/protocol/schemas.ts'
import { temporaryEnd, Writer } from './atomic-writer.ts'
import { isMissing, reasonOf } from './fs-errors.ts'
import { PreferencesFile } from './preferences.ts'
import { ProgressFiles } from './progress.ts'
import { Texts } from './text-files.ts'

/** What a full disk has no room for any more: one block. */
const probeBytes = 4_096
/** Strange entries that are told by name. */
const mostNamed = 4

const isEditName = (file: string): boolean =>
  expandFileName(file).every((name) => fileName.safeParse(name).success)

/** The reader's files below one data folder, which nobody else writes meanwhile. */
export class UserFiles {
  readonly #folder: string
  readonly #broadcast: Emit
  readonly #writer: Writer
  readonly #texts: Texts
  readonly preferences: PreferencesFile
  readonly progress: ProgressFiles
  /** Labs with edits, as far as known. */
  readonly #edited = new Set<string>()
  /** What was said already: a disk that refuses does so at every key. */
  readonly #said = new Set<string>()
  #refusal: Payload<'notice'> | null = null
  #isCleared = false

  /** A folder that can't be written or read is used as far as it goes: see {@link refusal}. */
  constructor(folder: string, broadcast: Emit, writer = new Writer()) {
    this.#folder = folder
    this.#broadcast = broadcast
    this.#writer = writer
    const say = (message: string, detail: string) => this.#say(message, detail)
    this.#texts = new Texts(writer, say)
    this.preferences = new PreferencesFile(folder, writer, say)
    this.progress = new ProgressFiles(folder, writer, say, () => this.#refusal !== null)
    this.refusal()
    this.findEditedLabs()
    this.#sayUnknown()
  }

  /** Records the labs that have edits on the disk. An import can add such labs at any time. */
  findEditedLabs(): void {
    const labs = foldersIn(path.join(this.#folder, 'workspace')).map((lab) => path.basename(lab))
    for (const lab of labs) if (this.#hasEdits(lab)) this.#edited.add(lab)
  }

  /** Whether a folder that refuses everything was told by {@link refusal}. */
  get isRefused(): boolean {
    return this.#refusal !== null
  }

  /**
   * Makes the folders, clears away what a crash left, and tries whether there is room. Answers what
   * a reader has to know before they begin; null if all is well.
   */
  refusal(): Payload<'notice'> | null {
    this.#refusal = null
    try {
      for (const name of ['workspace', 'notes']) {
        mkdirSync(path.join(this.#folder, name), { recursive: true, mode: 0o700 })
      }
      // Only at the start: later such a file is being written.
      if (!this.#isCleared) clearTemporaries(this.#folder)
      this.#isCleared = true
      const probe = path.join(this.#folder, `.probe${temporaryEnd}`)
      writeFileSync(probe, Buffer.alloc(probeBytes))
      rmSync(probe)
    } catch (error) {
      const what = `Nothing can be saved in ${this.#folder}: ${reasonOf(error)}.`
      const message = `${what} What you change is there only until Orrery is closed.`
      this.#refusal = { message, detail: String(error) }
    }
    return this.#refusal
  }

  #say(message: string, detail: string): void {
    if (this.#said.has(message)) return
    this.#said.add(message)
    this.#broadcast('notice', { message, detail })
  }

  /** Names what a later Orrery, or a hand, wrote there and this one does not understand. */
  #sayUnknown(): void {
    const unknown = [...this.preferences.unknown(), ...this.progress.unknown()]
    const more = unknown.length > mostNamed ? ` and ${unknown.length - mostNamed} more` : ''
    if (unknown.length === 0) return
    const named = unknown.slice(0, mostNamed).join(', ')
    this.#say(`This Orrery does not know ${named}${more}: it stays in the file as it is.`, '')
  }

  // ---- edits -------------------------------------------------------------------------------

  /** Names of the reader's files of a lab that the disk refused. */
  unsaved(lab: string): string[] {
    const folder = this.#labFolder(lab)
    const refused = this.#writer.unsavedFiles().filter((file) => this.#writer.isRefused(file))
    return refused.flatMap((file) => (path.dirname(file) === folder ? path.basename(file) : []))
  }

  /** The reader's own service files of a lab: file → text. */
  async edits(lab: string): Promise<Record<string, string>> {
    return oneForEach(await this.#storedEdits(lab))
  }

  /** The edits by the names that they have on the disk, where `a,b.ts` supplies two services. */
  async #storedEdits(lab: string): Promise<Record<string, string>> {
    const folder = this.#labFolder(lab)
    const edits: Record<string, string> = {}
    for (const name of await this.#namesIn(folder)) {
      const text = await this.#texts.read(path.join(folder, name))
      if (text !== null) edits[name] = text
    }
    for (const file of this.#writer.unsavedFiles()) {
      const text = this.#writer.unsaved(file)
      if (path.dirname(file) !== folder) continue
      if (typeof text === 'string') edits[path.basename(file)] = text
      else delete edits[path.basename(file)]
    }
    return edits
  }

  async #namesIn(folder: string): Promise<string[]> {
    try {
      const names = await readdir(folder)
      for (const name of names.filter((name) => /^[^.].*\.ts$/.test(name) && !isEditName(name))) {
        this.#say(`${name} is not used because it is not named after a service.`, folder)
      }
      return names.filter(isEditName)
    } catch (error) {
      if (!isMissing(error)) {
        const name = path.basename(folder)
        this.#say(`Your files of ${name} could not be read: ${reasonOf(error)}.`, folder)
      }
      return []
    }
  }

  /** Resolves when the edit is on the disk. `baseHash` identifies the text that it started from. */
  async saveEdit(lab: string, file: string, text: string, baseHash?: string | null): Promise<void> {
    const target = this.#editPath(lab, file)
    this.#edited.add(lab)
    await this.#save(target, text, { lab, file }, baseHash)
  }

  /** Saves a text and tells every window about the save and about any conflict. */
  async #save(
    target: string,
    text: string | null,
    subject: FileSaved,
    baseHash: string | null | undefined,
  ): Promise<void> {
    const onConflict = (copy: string): void => this.#broadcast('fileConflict', { ...subject, copy })
    await this.#texts.save(target, text, { baseHash, onConflict })
    this.#broadcast('fileSaved', subject)
  }

  /**
   * Removes one edit, or all of a lab; answers what they were, and when they are off the disk.
   * If `baseHashes` is given, any version that it does not list is kept in a copy.
   */
  async removeEdits(
    lab: string,
    file?: string,
    baseHashes?: Readonly<Record<string, string>>,
  ): Promise<{ removed: Record<string, string>; saved: Promise<unknown> }> {
    const stored = await this.#storedEdits(lab)
    const edits = oneForEach(stored)
    const names = file === undefined ? Object.keys(edits) : [file].filter((name) => name in edits)
    const isAffected = (name: string) => expandFileName(name).some((one) => names.includes(one))
    const obsolete = Object.keys(stored).filter(isAffected)
    // A shared file's other services get files of their own before that file is removed.
    const kept = obsolete.flatMap(expandFileName).filter((name) => !names.includes(name))
    await Promise.all(kept.map((name) => this.saveEdit(lab, name, edits[name]!)))
    const folder = this.#labFolder(lab)
    const saved = obsolete.map((name) => {
      // A window knows a shared file under the names of its services.
      const hash = hashText(stored[name]!)
      const isSeen = expandFileName(name).some((one) => baseHashes?.[one] === hash)
      const baseHash = baseHashes && (isSeen ? hash : null)
      return this.#save(path.join(folder, name), null, { lab, file: name }, baseHash)
    })
    if (names.length === Object.keys(edits).length) this.#edited.delete(lab)
    const removed = Object.fromEntries(names.map((name) => [name, edits[name]!]))
    return { removed, saved: Promise.all(saved) }
  }

  isEdited(lab: string): boolean {
    return this.#edited.has(lab)
  }

  /** Ids of labs that the reader changed files of, or wrote a note on. */
  written(): string[] {
    const folder = path.join(this.#folder, 'notes')
    const files = namesIn(folder).map((name) => path.join(folder, name))
    const unsaved = this.#writer.unsavedFiles().filter((file) => path.dirname(file) === folder)
    const notes = [...files, ...unsaved].map((file) => path.parse(file))
    const noted = notes.filter(({ name, ext }) => ext === '.md' && labId.safeParse(name).success)
    return [...new Set([...this.#edited, ...noted.map(({ name }) => name)])]
  }

  /** Whether something of the reader's belongs to a lab of this id, be it there or not. */
  knows(lab: string): boolean {
    const there = [this.#labFolder(lab), this.#notePath(lab)]
    return this.progress.of(lab) !== 'new' || there.some((file) => existsSync(file))
  }

  // ---- notes -------------------------------------------------------------------------------

  /** The reader's note on a lab; empty if there is none. */
  async note(lab: string): Promise<string> {
    return (await this.#texts.read(this.#notePath(lab))) ?? ''
  }

  /** Resolves when the note is on the disk; an empty one is removed. */
  saveNote(lab: string, text: string, baseHash?: string | null): Promise<void> {
    const target = this.#notePath(lab)
    const subject = { lab, file: path.basename(target), kind: 'note' } as const
    // A window cannot tell an empty note from a missing one.
    const base = baseHash === null ? hashText('') : baseHash
    return this.#save(target, text === '' ? null : text, subject, base)
  }

  // ---- the end -----------------------------------------------------------------------------

  /** Resolves when everything is on the disk that can be. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** The same before it returns. */
  flushNow(): void {
    this.#writer.flushNow()
  }

  // ---- paths: names were checked on their way in, and are again where they become paths ------

  #labFolder(lab: string): string {
    return path.join(this.#folder, 'workspace', labId.parse(lab))
  }

  #editPath(lab: string, file: string): string {
    return path.join(this.#labFolder(lab), fileName.parse(file))
  }

  #notePath(lab: string): string {
    return path.join(this.#folder, 'notes', `${labId.parse(lab)}.md`)
  }

  #hasEdits(lab: string): boolean {
    if (!labId.safeParse(lab).success) return false
    return namesIn(this.#labFolder(lab)).some(isEditName)
  }
}

/** Removes what a crash left half written in a folder, at any depth: it was never acknowledged. */
function clearTemporaries(folder: string): void {
  for (const name of namesIn(folder)) {
    const file = path.join(folder, name)
    if (name.startsWith('.') && name.endsWith(temporaryEnd)) rmSync(file, { recursive: true })
    else if (statSync(file, { throwIfNoEntry: false })?.isDirectory()) clearTemporaries(file)
  }
}

/** None where there is no such folder, or none that can be read. */
function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}

function foldersIn(folder: string): string[] {
  const paths = namesIn(folder).map((name) => path.join(folder, name))
  return paths.filter((file) => statSync(file, { throwIfNoEntry: false })?.isDirectory())
}
