/** Decides which entries of a folder or a zip file belong to which student. */
import { statSync } from 'node:fs'
import path from 'node:path'
import { UsageError } from '../args/usage-error.ts'
import { findNamePrefix } from './file-names.ts'
import { isResultsFolder } from './results-folder.ts'
import {
  listFilesOfEntry,
  listFolderEntries,
  listZipFiles,
  type SubmittedFile,
} from './submitted-files.ts'

interface ClassEntry {
  readonly name: string
  readonly isFolder: boolean
  listFiles(): SubmittedFile[]
}

export interface Student {
  readonly student: string
  /** The number by which Canvas or Moodle identifies the student. */
  readonly studentId?: string | undefined
  readonly entries: ClassEntry[]
}

const moodleName = /^(.+?)_(\d+)_assignsubmission_/
const canvasName = /^([^_]+)_(?:late_)?(\d+)_(?:\d+_|(?:text|link)\.html$)/i

/** Loose files belong together if they have the same prefix before one of `sourceNames`. */
export async function listStudents(
  source: string,
  output: string,
  sourceNames: readonly string[],
): Promise<Student[]> {
  const entries = statSync(source).isDirectory()
    ? listFolder(source, output)
    : await listArchive(source)
  entries.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  const looseNames = entries.flatMap(({ name, isFolder }) => (isFolder ? [] : name))
  const findPrefix = (name: string) =>
    sourceNames.flatMap((file) => findNamePrefix(name, file) ?? []).sort()[0]
  const prefixes = looseNames.flatMap((name) => findPrefix(name) || []).sort()
  const identify = ({ name, isFolder }: ClassEntry): Omit<Student, 'entries'> => {
    const canvas = isFolder ? null : canvasName.exec(name)
    // Canvas numbers every file, whereas a whole class shares a prefix such as `cs_101_2026_`.
    const isCanvas =
      canvas && looseNames.filter((other) => other.startsWith(canvas[0])).length === 1
    const match = moodleName.exec(name) ?? (isCanvas ? canvas : null)
    if (match) return { student: match[1]!, studentId: match[2] }
    if (isFolder) return { student: name }
    const canBeAnswer = /\.(json|txt|zip)$/i.test(name)
    const owner = !canBeAnswer && prefixes.findLast((prefix) => name.startsWith(`${prefix}_`))
    return { student: findPrefix(name) || owner || name.replace(/(\.hand-in)?\.\w+(\.txt)?$/i, '') }
  }
  const students = new Map<string, Student>()
  for (const entry of entries) {
    const identity = identify(entry)
    const key = JSON.stringify(identity)
    if (!students.has(key)) students.set(key, { ...identity, entries: [] })
    students.get(key)!.entries.push(entry)
  }
  return [...students.values()]
}

const listFolder = (folder: string, output: string): ClassEntry[] =>
  listFolderEntries(folder)
    .filter(({ name }) => path.resolve(folder, name) !== path.resolve(output))
    .filter(({ name }) => !isResultsFolder(path.join(folder, name)))
    .map((entry) => ({
      name: entry.name,
      isFolder: entry.isDirectory(),
      listFiles: () => listFilesOfEntry(folder, entry),
    }))

async function listArchive(archive: string): Promise<ClassEntry[]> {
  const files = await listZipFiles(archive).catch(({ message }: Error) => {
    throw new UsageError(
      `${archive} could not be read as a zip file (${message}). Download it again, or specify a folder.`,
    )
  })
  const entries = groupByFirstName(files)
  const [first] = entries
  // Compressing a folder puts that folder around the students.
  if (entries.length > 1 || !first?.isFolder || moodleName.test(first.name)) return entries
  return groupByFirstName(
    files.map((file) => ({ ...file, name: file.name.slice(first.name.length + 1) })),
  )
}

function groupByFirstName(files: readonly SubmittedFile[]): ClassEntry[] {
  const groups = new Map<string, SubmittedFile[]>()
  for (const file of files.filter(({ name }) => name !== '')) {
    const name = file.name.split('/')[0]!
    if (!groups.has(name)) groups.set(name, [])
    groups.get(name)!.push(file)
  }
  return [...groups].map(([name, group]) => ({
    name,
    isFolder: group[0]!.name !== name,
    listFiles: () => group,
  }))
}
