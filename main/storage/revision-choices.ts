/** Stores which revision of each lab the user works on, in `revisions.json`. */
import path from 'node:path'
import type { AtomicWriter } from './atomic-writer.ts'
import { isJsonObject } from './decode-damaged-files.ts'
import { JsonObjectFile, type NotifyUser } from './json-file.ts'

/**
 * `selected` is the revision that the user last switched to. `workspace` is the revision of the
 * edits in `workspace/<lab>/`, whose folder name has no revision.
 */
type RevisionRole = 'selected' | 'workspace'

export class RevisionChoicesFile {
  readonly #file: JsonObjectFile

  constructor(folder: string, writer: AtomicWriter, notify: NotifyUser) {
    this.#file = new JsonObjectFile(path.join(folder, 'revisions.json'), writer, notify)
  }

  get(lab: string, role: RevisionRole): number | undefined {
    const entry = this.#file.all().get(lab)
    const revision = isJsonObject(entry) ? entry[role] : undefined
    return typeof revision === 'number' ? revision : undefined
  }

  /** Resolves when the change is on disk. It applies in memory even if the write fails. */
  set(lab: string, role: RevisionRole, revision: number): Promise<void> {
    const entry = this.#file.all().get(lab)
    return this.#file.change({ [lab]: { ...(isJsonObject(entry) ? entry : {}), [role]: revision } })
  }
}
