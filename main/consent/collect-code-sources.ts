/** Finds the code in the files of a data folder. Nothing here evaluates it. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { listInputCode } from '../../app/analysis/inputs/inspect-inputs.ts'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import { getWorkspacePath, workspaceOriginFile } from '../../app/contract/data-folder-paths.ts'
import { getEditOfStartingText } from '../../app/contract/starting-text-names.ts'
import type { LabFileMap } from '../../app/model/lab/lab-files.ts'
import { parseNote } from '../../app/model/lab/parse-note.ts'
import { sharedManifestFile } from '../../app/model/lab/shared-manifest.ts'
import { findStoredInputs } from '../storage/find-stored-inputs.ts'
import { decodeStoredFileText } from '../transfer/data-import.ts'

export interface ConsentCodeSource {
  readonly text: string
  /** The lab or workspace file that holds it, or null if the user cannot edit it in place. */
  readonly location: string | null
}

// Locations are lowercase because file names on Windows and macOS ignore case.
export function getLabConsentLocation(lab: string): string {
  return `labs/${lab}`.toLowerCase()
}

export function getDeletedLabConsentLocation(lab: string): string {
  return `bin/${lab}`.toLowerCase()
}

export function getWorkspaceConsentLocation(workspace: string, file: string): string {
  return `${getWorkspacePath(workspace)}/${file}`.toLowerCase()
}

/**
 * Returns the code in each file of a lab. Markdown is not code, but the app runs the SQL queries in
 * the front matter of `note.md` to compute the lesson's numbers. `shared.json` is not code either,
 * because it only assigns files to services, and each of those files is checked.
 */
export function extractLabCode(files: LabFileMap): LabFileMap {
  const entries = Object.entries(files).flatMap(([file, text]): [string, string][] => {
    if (file.toLowerCase() === 'note.md') return [[file, extractQueries(text)]]
    const isCode = !file.toLowerCase().endsWith('.md') && file !== sharedManifestFile
    return isCode ? [[file, text]] : []
  })
  return Object.fromEntries(entries)
}

function extractQueries(markdown: string): string {
  const note = parseNote(markdown)
  return note.ok ? Object.values(note.value.figures).join('\n') : ''
}

/** Returns the code in one file, which is identified by its path in the data folder. */
export function extractCodeSources(file: string, text: string): ConsentCodeSource[] {
  // A backup can be restored or moved into place, and its hash is then all that identifies it.
  const original = file.replace(/^(?:backups\/[^/]+\/)+/, '')
  if (original !== file) {
    return extractCodeSources(original, text).map((source) => ({ ...source, location: null }))
  }
  const [top = '', lab = '', ...rest] = file.toLowerCase().split('/')
  const inner = rest.join('/')
  if (top === 'workspace' && inner === workspaceOriginFile) return []
  if (top === 'workspace' || top === 'answers') {
    // A starting text is only compared. No part of it is ever copied into an edit.
    return getEditOfStartingText(file) ? [] : [{ text, location: file.toLowerCase() }]
  }
  if (top === 'labs' || top === 'bin') {
    const location = top === 'labs' ? getLabConsentLocation(lab) : getDeletedLabConsentLocation(lab)
    return Object.values(extractLabCode({ [inner]: text })).map((text) => ({ text, location }))
  }
  const inputCode = Object.values(listInputCode({ inputs: findStoredInputs(file, text) }))
  return [...extractRunCode(top, text), ...inputCode].map((text) => ({ text, location: null }))
}

function extractRunCode(top: string, text: string): string[] {
  if (/^(?:history|cards|challenges)\.jsonl/.test(top))
    return text.split('\n').flatMap(extractCodeFromLine)
  if (top !== 'runs') return []
  const replay = parseReplay(text)
  return typeof replay === 'string' ? [] : [replay.code, replay.files ?? {}].flatMap(Object.values)
}

/** Accepts more than the readers of these files do, so that no entry they accept is missed. */
function extractCodeFromLine(line: string): string[] {
  try {
    const { run, files: generated } = JSON.parse(line.trim()) as {
      run?: { code?: object; definition?: object; files?: object }
      files?: object
    }
    const files: unknown[] = [run?.code, run?.definition, run?.files, generated].flatMap((all) =>
      Object.values(all ?? {}),
    )
    // A history entry stores a file as an array of lines, and a card stores it as a string.
    return files.map((file) => (Array.isArray(file) ? file.join('\n') : String(file)))
  } catch {
    return []
  }
}

/** Returns the code in the given top-level files and folders. Unreadable files are skipped. */
export function readCodeSources(dataFolder: string, names: readonly string[]): ConsentCodeSource[] {
  return names
    .flatMap((name) => listFiles(dataFolder, name))
    .flatMap((file) => {
      try {
        // An import hashes the same text. Otherwise, imported code could pass for the user's own.
        const text = decodeStoredFileText(file, readFileSync(path.join(dataFolder, file)))
        return extractCodeSources(file, text)
      } catch {
        return []
      }
    })
}

function listFiles(dataFolder: string, name: string): string[] {
  try {
    return readdirSync(path.join(dataFolder, name), { withFileTypes: true }).flatMap((entry) => {
      const file = `${name}/${entry.name}`
      if (entry.name.startsWith('.')) return []
      return entry.isDirectory() ? listFiles(dataFolder, file) : [file]
    })
  } catch {
    // The name is a file, or it does not exist.
    return [name]
  }
}
