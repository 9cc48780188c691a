/** Reads the learner's original files. Nothing in Orrery writes to them. */

import { existsSync } from 'node:fs'
import { readdir, readFile, realpath, stat } from 'node:fs/promises'
import path from 'node:path'
import {
  NotesFileError,
  notebookLimits,
  notesFilePattern,
} from '../../app/content/notebook/decode-notes.ts'
import { imageFilePattern } from '../../app/content/notebook/displayed-html.ts'
import type { VaultSettings } from '../../app/content/notebook/split-sections.ts'

export interface NotesFolder {
  /** The chosen folder, or the one that contains the chosen file. */
  readonly root: string
  /** The paths are relative to `root` and use slashes. */
  readonly notes: readonly string[]
  readonly images: readonly string[]
  readonly vault: VaultSettings | undefined
}

const maxImageBytes = 16 << 20
const maxEntries = 200_000

/** Returns the settings of the Obsidian vault that contains a file or a folder, if one does. */
async function readVaultSettings(location: string): Promise<VaultSettings | undefined> {
  const [folder, parent] = [path.join(location, '.obsidian'), path.dirname(location)]
  if (!existsSync(folder)) return parent === location ? undefined : readVaultSettings(parent)
  const settings = await readFile(path.join(folder, 'app.json'), 'utf8').catch(() => '')
  return { strictLineBreaks: /"strictLineBreaks"\s*:\s*true/.test(settings) }
}

/** Skips hidden entries, `node_modules`, and symbolic links. */
export async function listNotesFolder(location: string): Promise<NotesFolder> {
  const name = path.basename(location)
  const vault = await readVaultSettings(location)
  if (!(await stat(location)).isDirectory())
    return { root: path.dirname(location), notes: [name], images: [], vault }
  const [folders, notes, images]: [string[], string[], string[]] = [[''], [], []]
  let entryCount = 0
  for (const folder of folders) {
    const entries = await readdir(path.join(location, folder), { withFileTypes: true })
    for (const entry of entries) {
      if (entry.name.startsWith('.') || entry.name === 'node_modules') continue
      if (entry.isDirectory()) folders.push(`${folder}${entry.name}/`)
      else if (entry.isFile() && notesFilePattern.test(entry.name)) notes.push(folder + entry.name)
      else if (imageFilePattern.test(entry.name)) images.push(folder + entry.name)
    }
    entryCount += entries.length
    if (notes.length > notebookLimits.files || entryCount > maxEntries) {
      const [maxNotes, maxFiles] = [notebookLimits.files, maxEntries].map((count) =>
        count.toLocaleString('en'),
      )
      throw new NotesFileError(
        `${name} has more than ${maxNotes} notes or ${maxFiles} files. Open one of its subfolders.`,
      )
    }
  }
  return { root: location, notes, images, vault }
}

/** Looks beside the note, in the root, and then for the name in any subfolder, as a wiki does. */
export async function readImage(
  { root, images }: NotesFolder,
  file: string,
  source: string,
): Promise<string | null> {
  const type = imageFilePattern.exec(source)?.[1]?.toLowerCase()
  const wanted = source.replaceAll('\\', '/')
  if (type === undefined) return null
  const candidates = [
    path.join(path.dirname(file), wanted),
    wanted,
    ...images.filter((image) => image.endsWith(`/${wanted}`)),
  ]
  for (const candidate of candidates) {
    try {
      const real = await realpath(path.join(root, candidate))
      const stats = await stat(real)
      const isInside = real.startsWith(path.join(await realpath(root), path.sep))
      if (!isInside || !stats.isFile() || stats.size > maxImageBytes) continue
      return `data:image/${type === 'svg' ? 'svg+xml' : type};base64,${await readFile(real, 'base64')}`
    } catch {
      // The image may be at the next location.
    }
  }
  return null
}
