/**
 * Decides which code may run. Code counts as the user's own unless it arrived from outside, so
 * typing, external editors, and programs that send their own code need no approval. Code from a
 * replay or an import is recorded as pending before anything can run it.
 */

import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import type { LabFileMap } from '../../app/model/lab/lab-files.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import {
  type ConsentRecords,
  getConsentRecordsPath,
  hashCodeForConsent,
  readConsentRecords,
} from '../../workers/consent-records.ts'
import { describeFsError } from '../storage/fs-errors.ts'
import type { ImportedFile } from '../transfer/before-import-hook.ts'
import { backUpConsentRecords, writeConsentRecords } from './approval-records.ts'
import {
  type ConsentCodeSource,
  extractCodeSources,
  extractLabCode,
  getDeletedLabConsentLocation,
  getLabConsentLocation,
  getWorkspaceConsentLocation,
  readCodeSources,
} from './collect-code-sources.ts'

/**
 * Code in these places is the user's own unless it is pending. `runs/` is not among them, because
 * users copy other people's replay files into that folder.
 */
const userCodePaths = [
  'workspace',
  'answers',
  'labs',
  'bin',
  'history.jsonl',
  'inputs.jsonl',
  'preferences.json',
  'cards.jsonl',
  'challenges.jsonl',
]

/** The labs that ship with the app. */
export interface ShippedLabs {
  all(): readonly LabFiles[]
  has(id: string): boolean
}

export class ConsentManager {
  readonly #dataFolder: string
  readonly #shippedLabs: ShippedLabs
  readonly #records: ConsentRecords
  /** Hashes of the code that has been allowed to run since the app started. */
  readonly #evaluated = new Set<string>()
  #shippedHashes: ReadonlySet<string> | null = null
  #isDirty = false
  /** The code of a data folder without a consent folder, until the user says whose it is. */
  #unconfirmed: readonly ConsentCodeSource[] = []

  constructor(dataFolder: string, shippedLabs: ShippedLabs, broadcast: EmitApiEvent) {
    this.#dataFolder = dataFolder
    this.#shippedLabs = shippedLabs
    const records = readConsentRecords(dataFolder)
    if (typeof records !== 'string') {
      this.#records = records
      return
    }
    this.#records = { trusted: new Set(), pending: new Set(), restricted: new Set() }
    // Without the records, the user's code cannot be told apart from imported code.
    if (records === 'first-start') {
      const found = readCodeSources(dataFolder, [...userCodePaths, 'backups', 'runs'])
      this.#unconfirmed = found.filter(({ text }) => !this.#isTrusted(text))
      for (const source of this.#unconfirmed) this.#markPending(source)
      // The records are not written yet, so the next start repeats an unanswered question.
      this.#isDirty = !this.hasUnconfirmedCode
    } else {
      this.#isDirty = true
      backUpConsentRecords(dataFolder)
      for (const source of readCodeSources(dataFolder, [...userCodePaths, 'backups']))
        this.#markPending(source)
      broadcast('notice', {
        message:
          'The record of approved code is missing or damaged. Your files are unchanged, but you ' +
          'must review and approve the code in your data folder again before it runs.',
        detail: getConsentRecordsPath(dataFolder),
      })
    }
    this.#saveIfPossible()
  }

  /** False if no code at all awaits approval, which lets callers skip reading files. */
  get hasPending(): boolean {
    return this.#records.pending.size + this.#records.restricted.size > 0
  }

  get hasUnconfirmedCode(): boolean {
    return this.#unconfirmed.length > 0
  }

  // ---- Code that arrives from outside ------------------------------------------------------

  /** Records the code of an import. Throws `storage` if it cannot, which cancels the import. */
  recordImport(files: readonly ImportedFile[]): void {
    const changed = files.filter(({ text, existingText }) => text !== existingText)
    const sources = changed.flatMap(({ file, text }) => extractCodeSources(file, text))
    if (this.#recordArrival(sources)) this.#save('The import was canceled')
  }

  /** Records the code of a replay. `ownTexts` is the user's code, which may still be unsaved. */
  recordReplay(code: LabFileMap, ownTexts: readonly string[] = []): void {
    const foreign = Object.values(code).filter((text) => !ownTexts.includes(text))
    this.#recordArrival(foreign.map((text) => ({ text, location: null })))
    // A replay can be viewed on a read-only disk. It is recorded again whenever it is opened.
    this.#saveIfPossible()
  }

  /** Returns whether any of the sources needs approval. */
  #recordArrival(sources: readonly ConsentCodeSource[]): boolean {
    const unknown = sources.filter(({ text }) => !this.#isTrusted(text))
    if (unknown.length === 0) return false
    const own = readCodeSources(this.#dataFolder, userCodePaths).filter(
      (source) => !this.#isPending(source),
    )
    const ownHashes = new Set(own.map(({ text }) => hashCodeForConsent(text)))
    const foreign = unknown.filter(({ text }) => !ownHashes.has(hashCodeForConsent(text)))
    const locations = new Set(foreign.flatMap(({ location }) => location ?? []))
    // Only trusted code runs in a restricted lab, so the user's own files there become trusted.
    for (const { text, location } of [...own, ...unknown]) {
      const hash = hashCodeForConsent(text)
      if (location !== null && locations.has(location) && ownHashes.has(hash)) this.#trust(hash)
    }
    for (const source of foreign) this.#markPending(source)
    return foreign.length > 0
  }

  // ---- Code that the user vouches for ------------------------------------------------------

  /** Approves code by hash. Throws `storage` if the approval lasts only until the app closes. */
  approve(hashes: readonly string[]): void {
    for (const hash of hashes) if (this.#records.pending.has(hash)) this.#trust(hash)
    this.#save('The approval lasts only until Orrery is closed')
  }

  /** If the code is not the user's own, it needs approval like imported code. */
  confirmOwnCode(isOwn: boolean): void {
    for (const { text, location } of isOwn ? this.#unconfirmed : []) {
      this.#trust(hashCodeForConsent(text))
      if (location !== null) this.#release(location)
    }
    this.#isDirty ||= this.hasUnconfirmedCode
    this.#unconfirmed = []
    this.#saveIfPossible()
  }

  /** Remembers the code of a run that the user saves, so that the replay opens without a prompt. */
  recordSavedRun(code: LabFileMap): void {
    for (const text of Object.values(code)) this.#trust(hashCodeForConsent(text))
    this.#saveIfPossible()
  }

  /**
   * An exercise's starting code is part of its lab, although no file contains its text. Without
   * this call, another person's replay of the exercise would make that text pending.
   */
  allowStartingCode(lab: LabFiles, code: LabFileMap): void {
    if (Object.keys(this.findPendingInLab(lab)).length > 0) return
    for (const text of Object.values(code)) this.#evaluated.add(hashCodeForConsent(text))
  }

  // ---- Checks ------------------------------------------------------------------------------

  /** Returns the files that need approval among files that are not stored in a lab or workspace. */
  findPending(files: LabFileMap): LabFileMap {
    return filterFiles(files, (_, text) => this.#isPending({ text, location: null }))
  }

  /** Returns the code of a lab that needs approval. */
  findPendingInLab({ id, files }: LabFiles): LabFileMap {
    if (!this.hasPending || this.#shippedLabs.has(id)) return {}
    const location = getLabConsentLocation(id)
    return filterFiles(extractLabCode(files), (_, text) => this.#isPending({ text, location }))
  }

  /**
   * Returns the names of the files that prevent a lab from running with `code`. If there are none,
   * the caller is about to run the code, and a replay that contains it later needs no approval.
   */
  admit(lab: LabFiles, code: LabFileMap = {}): string[] {
    const pending = Object.keys({ ...this.findPendingInLab(lab), ...this.findPending(code) })
    if (pending.length > 0) return pending
    for (const text of [...Object.values(lab.files), ...Object.values(code)]) {
      this.#evaluated.add(hashCodeForConsent(text))
    }
    return []
  }

  // ---- Labs and workspace files as they are stored -----------------------------------------

  /** Returns the stored code of a lab that needs approval, and updates the lab's restriction. */
  inspectLab(lab: LabFiles): LabFileMap {
    const pending = this.findPendingInLab(lab)
    const location = getLabConsentLocation(lab.id)
    for (const text of Object.values(pending)) this.#markPending({ text, location })
    if (Object.keys(pending).length === 0) this.#release(location)
    this.#saveIfPossible()
    return pending
  }

  /** Returns the stored edits that need approval, and updates the restriction of each. */
  inspectWorkspace(lab: string, edits: LabFileMap): LabFileMap {
    if (!this.hasPending) return {}
    const pending = filterFiles(edits, (file, text) => {
      const source = { text, location: getWorkspaceConsentLocation(lab, file) }
      const isPending = this.#isPending(source)
      if (isPending) this.#markPending(source)
      else this.#release(source.location)
      return isPending
    })
    this.#saveIfPossible()
    return pending
  }

  /**
   * Must be called before an edit is saved. A pending file stays pending with its new text, and a
   * file that the user creates after discarding an imported one is the user's own.
   */
  beforeSaveEdit(lab: string, file: string, text: string, edits: LabFileMap): void {
    if (!(file in edits)) this.#release(getWorkspaceConsentLocation(lab, file))
    this.inspectWorkspace(lab, edits)
    this.inspectWorkspace(lab, { [file]: text })
  }

  /** Must be called before a lab moves into or out of the bin, so that its restriction follows. */
  beforeMoveLab(lab: string, to: 'bin' | 'labs'): void {
    const [inLabs, inBin] = [getLabConsentLocation(lab), getDeletedLabConsentLocation(lab)]
    const { restricted } = this.#records
    if (to === 'bin' && restricted.has(inLabs)) this.#add(restricted, inBin)
    if (to === 'labs' && restricted.has(inBin)) this.#add(restricted, inLabs)
    this.#saveIfPossible()
  }

  afterRestoreLab(lab: string): void {
    this.#release(getDeletedLabConsentLocation(lab))
    this.#saveIfPossible()
  }

  /** Must be called for a new lab, whose ID may have belonged to a discarded one. */
  releaseLab(lab: string): void {
    this.#release(getLabConsentLocation(lab))
    this.#release(getDeletedLabConsentLocation(lab))
    this.#saveIfPossible()
  }

  // ---- Records -----------------------------------------------------------------------------

  #isPending({ text, location }: ConsentCodeSource): boolean {
    const { pending, restricted } = this.#records
    const isRestricted = location !== null && restricted.has(location)
    return (isRestricted || pending.has(hashCodeForConsent(text))) && !this.#isTrusted(text)
  }

  #isTrusted(text: string): boolean {
    if (text.trim() === '') return true
    const hash = hashCodeForConsent(text)
    if (this.#records.trusted.has(hash) || this.#evaluated.has(hash)) return true
    this.#shippedHashes ??= new Set(
      this.#shippedLabs
        .all()
        .flatMap(({ files }) => Object.values(extractLabCode(files)).map(hashCodeForConsent)),
    )
    return this.#shippedHashes.has(hash)
  }

  #markPending({ text, location }: ConsentCodeSource): void {
    this.#add(this.#records.pending, hashCodeForConsent(text))
    if (location !== null) this.#add(this.#records.restricted, location)
  }

  #release(location: string): void {
    if (this.#records.restricted.delete(location)) this.#isDirty = true
  }

  #trust(hash: string): void {
    this.#records.pending.delete(hash)
    this.#add(this.#records.trusted, hash)
  }

  #add(set: Set<string>, value: string): void {
    if (!set.has(value)) this.#isDirty = true
    set.add(value)
  }

  #save(consequence: string): void {
    if (!this.#isDirty) return
    try {
      writeConsentRecords(this.#dataFolder, this.#records)
      this.#isDirty = false
    } catch (error) {
      const cause = `the record of approved code could not be saved: ${describeFsError(error)}`
      throw createOrreryError(
        'storage',
        `${consequence} because ${cause}.`,
        getConsentRecordsPath(this.#dataFolder),
      )
    }
  }

  /** The records in memory stay in force, and the next change tries the disk again. */
  #saveIfPossible(): void {
    try {
      this.#save('')
    } catch {
      // `UserFiles` already tells the user about a data folder that cannot be written.
    }
  }
}

function filterFiles(files: LabFileMap, keep: (file: string, text: string) => boolean): LabFileMap {
  return Object.fromEntries(Object.entries(files).filter(([file, text]) => keep(file, text)))
}
