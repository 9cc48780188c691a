/** Decides what an import does with one file, without touching the disk. */

import { isDeepStrictEqual } from 'node:util'
import { listInputCode } from '../../app/analysis/inputs/inspect-inputs.ts'
import {
  incidentalFiles,
  jsonLinesFiles,
  jsonObjectFiles,
} from '../../app/contract/data-folder-paths.ts'
import type { ImportConflictChoice, ImportedFileChange } from '../../app/contract/import-export.ts'
import { parseNote } from '../../app/model/lab/parse-note.ts'
import type { Json } from '../../app/model/protocol/input-schemas.ts'
import { decodeLooseJson, isJsonObject } from '../storage/decode-damaged-files.ts'
import { findStoredInputs } from '../storage/find-stored-inputs.ts'
import {
  chooseLines,
  joinLinesByDate,
  mergeJsonObjects,
  parseJsonLineObject,
  readJsonObject,
} from '../storage/merge-imported-files.ts'

export interface FileImportPlan {
  readonly change: ImportedFileChange
  /** The bytes to write, or null if the file stays as it is. */
  readonly content: Buffer | null
}

/** `existing` is null if there is no such file. Returns null if the imported file is malformed. */
export function planFileImport(
  file: string,
  imported: Buffer,
  existing: Buffer | null,
  onConflict: ImportConflictChoice | undefined,
): FileImportPlan | null {
  const keep = planWithChoice(file, imported, existing, 'keep')
  const replace = planWithChoice(file, imported, existing, 'replace')
  if (keep === null || replace === null) return null
  const plan = onConflict
    ? { keep, replace }[onConflict]
    : planWithChoice(file, imported, existing, undefined)!
  // The values of `exercises.json` are only times.
  const isWork = !incidentalFiles.includes(file) && file !== 'exercises.json'
  const hasConflict = isWork && !isDeepStrictEqual(keep.content, replace.content)
  return hasConflict ? { ...plan, change: { ...plan.change, hasConflict } } : plan
}

function planWithChoice(
  file: string,
  imported: Buffer,
  existing: Buffer | null,
  onConflict: ImportConflictChoice | undefined,
): FileImportPlan | null {
  const keeps = existing !== null && onConflict === 'keep'
  const plan = (action: ImportedFileChange['action'], content: Buffer | null, hasCode = false) => ({
    change: { file, action, hasCode },
    content,
  })
  const unchanged = plan('unchanged', null)
  if (existing?.equals(imported)) return unchanged
  if (jsonLinesFiles.includes(file)) {
    const { kept, added } = chooseLines(file, existing, imported, onConflict)
    const hasCode =
      added.some(({ text }) => inputsHaveCode(file, text)) ||
      added
        .map(parseJsonLineObject)
        .some(({ run, files }) => runHasCode(run) || isJsonObject(files))
    if (existing === null) return plan('added', imported, hasCode)
    if (added.length === 0) return unchanged
    return plan('merged', joinLinesByDate([...kept, ...added]), hasCode)
  }
  if (jsonObjectFiles.includes(file)) {
    const importedObject = readJsonObject(imported)
    if (importedObject === null) return null
    const existingObject = existing === null ? null : readJsonObject(existing)
    // Merging a file that cannot be decoded would store replacement characters.
    if (existing !== null && decodeLooseJson(imported).hasWrongEncoding) return null
    if (existingObject !== null && !decodeLooseJson(existing!).hasWrongEncoding) {
      const merged = mergeJsonObjects(file, existingObject, importedObject, onConflict ?? 'replace')
      if (isDeepStrictEqual(merged, existingObject)) return unchanged
      const content = Buffer.from(`${JSON.stringify(merged, null, 2)}\n`)
      return plan('merged', content, inputsHaveCode(file, imported))
    }
  } else if (keeps) return unchanged
  return plan(existing === null ? 'added' : 'replaced', imported, fileHasCode(file, imported))
}

/** An input can hold SQL or a Redis script. */
function inputsHaveCode(file: string, content: string | Buffer): boolean {
  return Object.keys(listInputCode({ inputs: findStoredInputs(file, content) })).length > 0
}

function fileHasCode(file: string, bytes: Buffer): boolean {
  if (inputsHaveCode(file, bytes)) return true
  if (/\.orrery$/i.test(file)) return runHasCode(readJsonObject(bytes))
  if (!/^(?:backups\/[^/]+\/)*(?:labs|bin)\/[^/]+\/note\.md$/.test(file))
    return /\.(?:[cm]?[jt]s|patch|sql)$/i.test(file)
  // The front matter of a lesson can contain SQL queries, which the app runs.
  const note = parseNote(bytes.toString())
  return note.ok && Object.keys(note.value.figures).length > 0
}

/** Replays, history entries, and cards store a run's code in the same way. */
function runHasCode(run: Json | undefined): boolean {
  if (!isJsonObject(run)) return false
  return [run.code, run.definition].some((files) => {
    return isJsonObject(files) && Object.keys(files).length > 0
  })
}
