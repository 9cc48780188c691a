/** Reads `revisions.json`, which releases up to 0.9.0 wrote. An import can still add it. */
import path from 'node:path'
import type { AtomicWriter } from './atomic-writer.ts'
import { isJsonObject } from './decode-damaged-files.ts'
import { JsonObjectFile, type NotifyUser } from './json-file.ts'

export class RevisionChoicesFile {
  readonly #file: JsonObjectFile

  constructor(folder: string, writer: AtomicWriter, notify: NotifyUser) {
    this.#file = new JsonObjectFile(path.join(folder, 'revisions.json'), writer, notify)
  }

  /** Returns the revision of the edits in `workspace/<lab>/`, whose name has no number. */
  getWorkspaceRevision(lab: string): number | undefined {
    const entry = this.#file.all().get(lab)
    return isJsonObject(entry) && typeof entry.workspace === 'number' ? entry.workspace : undefined
  }
}
