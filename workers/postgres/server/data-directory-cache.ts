/**
 * The cache of empty data directories from which servers start. An entry is used only if it belongs
 * to the current user and is complete. Several processes can use the cache at once without locks.
 */
import { execFileSync } from 'node:child_process'
import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { MachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'

const manifestFile = 'manifest.txt'
const stagingPrefix = 'staging-'
/** A staging folder of this age was left by a process that was killed. */
const abandonedAfterMs = 3_600_000

/** Returns Orrery's folder in the user's cache directory, or null if the user has no home. */
export function findCacheFolder({ cache = '', home = '' }: MachineInfo): string | null {
  if (path.isAbsolute(cache)) return path.join(cache, 'orrery')
  try {
    // Under `sudo`, HOME can still name another user's folder, where root must not create files.
    const stats = path.isAbsolute(home) ? statSync(home, { throwIfNoEntry: false }) : undefined
    const base = stats !== undefined && isOwned(stats) ? home : os.userInfo().homedir
    const isMac = process.platform === 'darwin'
    return path.join(base, ...(isMac ? ['Library', 'Caches'] : ['.cache']), 'orrery')
  } catch {
    return null
  }
}

/**
 * Copies a cached template to `target`, which must not exist. Returns false and leaves no `target`
 * if the template is missing, incomplete, or not private to the current user.
 */
export function restoreDataDirectoryTemplate(cache: string, name: string, target: string): boolean {
  const entry = path.join(cache, name)
  try {
    // The cache folder itself can be a symbolic link, but an entry cannot.
    if (!isPrivateFolder(statSync(cache)) || !isPrivateFolder(lstatSync(entry))) return false
    const manifest = readFileSync(path.join(entry, manifestFile), 'utf8')
    copyFolder(path.join(entry, 'data'), target)
    // The copy is checked instead of the entry, which another process can replace at any time.
    if (buildManifest(target) === manifest) return true
  } catch {
    // An unreadable template is recreated like a missing one.
  }
  rmSync(target, { recursive: true, force: true })
  return false
}

/**
 * Stores a copy of `source` as a template, replacing any entry with that name. If the cache cannot
 * be used, nothing is stored, and the next server creates its data directory again.
 */
export function storeDataDirectoryTemplate(cache: string, name: string, source: string): void {
  let staging: string | undefined
  try {
    mkdirSync(cache, { recursive: true, mode: 0o700 })
    if (!isPrivateFolder(statSync(cache))) return
    removeAbandoned(cache)
    staging = mkdtempSync(path.join(cache, stagingPrefix))
    const fresh = path.join(staging, 'new')
    mkdirSync(fresh, { mode: 0o700 })
    copyFolder(source, path.join(fresh, 'data'))
    writeFileSync(path.join(fresh, manifestFile), buildManifest(source))
    const entry = path.join(cache, name)
    if (lstatSync(entry, { throwIfNoEntry: false })) renameSync(entry, path.join(staging, 'old'))
    renameSync(fresh, entry)
  } catch {
    // The cache is read-only or full, or another process stored the template first.
  }
  if (staging !== undefined) removeIfPossible(staging)
}

const isOwned = ({ uid }: Stats): boolean => uid === process.getuid?.()

const isPrivateFolder = (stats: Stats): boolean =>
  stats.isDirectory() && isOwned(stats) && (stats.mode & 0o022) === 0

/** Lists every folder, and every file with its size. PostgreSQL also needs its empty folders. */
function buildManifest(folder: string): string {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()
  const lines = names.map((name) => {
    const stats = lstatSync(path.join(folder, name))
    if (stats.isFile()) return `${name} ${stats.size}`
    return `${name} ${stats.isDirectory() ? 'folder' : 'other'}`
  })
  return lines.join('\n')
}

function copyFolder(from: string, to: string): void {
  // For this many small files, `cp` takes a fifth of the time that Node.js takes.
  execFileSync('cp', ['-R', from, to], { env: { PATH: '/usr/bin:/bin' }, stdio: 'pipe' })
}

function removeAbandoned(cache: string): void {
  for (const name of readdirSync(cache).filter((entryName) =>
    entryName.startsWith(stagingPrefix),
  )) {
    const folder = path.join(cache, name)
    const stats = lstatSync(folder, { throwIfNoEntry: false })
    if (stats && Date.now() - stats.mtimeMs > abandonedAfterMs) removeIfPossible(folder)
  }
}

function removeIfPossible(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true })
  } catch {
    // A later call removes the folder once it counts as abandoned.
  }
}
