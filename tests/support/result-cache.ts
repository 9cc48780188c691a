/**
 * What a lab's tests have found before. A run is a pure function of the lab's files and the
 * programs that make it, so what held once holds until one of them changes: it is kept in the
 * user's cache folder as an empty file named by their hash. With `CI` set all is tried anew.
 */
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { availableParallelism, homedir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import type { LabFiles } from '../../app/protocol/run.ts'
import { root } from './source-files.ts'

/** `npm run test:deep`: all seeds and all places to crash at, however long it takes. */
export const isDeep = process.env.ORRERY_DEEP === '1'

/**
 * Lab processes a test keeps busy. Test files share the cores already, and each further process
 * would have to compile everything and start its own Postgres instances.
 */
export const cores = isDeep ? availableParallelism() : 1

/** Programs whose verdicts are kept; those of older ones go. */
const keptPrograms = 20

/** In the user's cache folder, as each system has it. */
function keptFolder(): string {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env
  const own = { darwin: path.join(homedir(), 'Library', 'Caches'), win32: LOCALAPPDATA }
  const caches = XDG_CACHE_HOME || own[process.platform as keyof typeof own]
  return path.join(caches || path.join(homedir(), '.cache'), 'orrery', 'verdicts')
}

const hashOf = (parts: readonly string[]) => {
  const hash = createHash('sha256')
  for (const part of parts) hash.update(`${part.length} ${part}`)
  return hash.digest('hex').slice(0, 32)
}

/** The text of a built program. */
export const programText = (name: string) =>
  readFileSync(path.join(root, 'out', 'workers', name), 'utf8')

/** What runs of a lab follow from: all its files but the texts. */
export const programsOf = ({ files }: LabFiles): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !name.endsWith('.md')))

/** The folder of what is known under the programs as they are built now. */
function folderNow(): string {
  const kept = keptFolder()
  // The command line makes no run itself.
  const programs = readdirSync(path.join(root, 'out', 'workers')).filter((it) => it !== 'cli.js')
  const lock = readFileSync(path.join(root, 'package-lock.json'), 'utf8')
  const folder = path.join(kept, hashOf([process.version, lock, ...programs.map(programText)]))
  if (existsSync(folder)) return folder
  mkdirSync(folder, { recursive: true })
  const ageOf = (name: string) =>
    statSync(path.join(kept, name), { throwIfNoEntry: false })?.mtimeMs
  const others = readdirSync(kept).sort((a, b) => (ageOf(b) ?? 0) - (ageOf(a) ?? 0))
  for (const old of others.slice(keptPrograms)) {
    rmSync(path.join(kept, old), { recursive: true, force: true })
  }
  return folder
}

/** What a finding follows from, besides the programs and the test itself. */
export type Files = Readonly<Record<string, string>>

/**
 * `holds(title, files, find)` is a test that nothing is found wrong, in `files` and in the runs
 * made of them. `testFile`: where it stands (`import.meta.url`).
 */
export function findingsKept(testFile: string) {
  const text = readFileSync(fileURLToPath(testFile), 'utf8')
  return (title: string, files: Files, find: () => Promise<readonly string[]>): void => {
    test(title, { timeout: isDeep ? 0 : 600_000 }, async () => {
      const of = [text, title, String(isDeep), ...Object.entries(files).flat()]
      expect(await newlyWrong(of, find)).toEqual([])
    })
  }
}

/** What is found wrong with each of several things, one after another. */
export async function allWrong<T>(
  items: Iterable<T>,
  find: (item: T) => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const wrong: string[] = []
  for (const item of items) wrong.push(...(await find(item)))
  return wrong
}

/** What is known of a finding, and how to keep that nothing was wrong. */
export function knownOf(of: readonly string[]): { readonly holds: boolean; keep(): void } {
  const file = path.join(folderNow(), hashOf(of))
  return { holds: !process.env.CI && existsSync(file), keep: () => writeFileSync(file, '') }
}

/** Finds what is wrong, unless nothing is known to be. `of`: all that the answer follows from. */
export async function newlyWrong(
  of: readonly string[],
  find: () => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const known = knownOf(of)
  if (known.holds) return []
  const wrong = await find()
  if (wrong.length === 0) known.keep()
  return wrong
}
