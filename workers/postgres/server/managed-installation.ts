/**
 * Installs PostgreSQL with a package manager that the user already has and that needs no
 * administrator. Each download from conda-forge uses a new folder, which counts only once it is
 * complete, so no lock is needed.
 */
import { spawn } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import type { MachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'
import { findCacheFolder } from './data-directory-cache.ts'
import {
  findPostgresBinaries,
  homebrewArguments,
  homebrewFolders,
  type PostgresBinaries,
  systemInstallCommand,
} from './find-binaries.ts'

/** The version that `orrery postgres install` sets up. */
const pinnedPostgresVersion = '18.6'

const condaPrograms = ['micromamba', 'mamba', 'conda']
const completeFile = 'complete'
const abandonedAfterMs = 86_400_000
const maxErrorLines = 8

function findProgramsFolder(machine: MachineInfo): string | null {
  // Root starts the server as `nobody`, which cannot read root's home folder.
  const isRoot = process.platform === 'linux' && process.getuid?.() === 0
  const cache = isRoot && !machine.cache ? '/var/cache/orrery' : findCacheFolder(machine)
  return cache && path.join(`${cache}-programs`, `postgresql-${pinnedPostgresVersion}`)
}

const inspectAttempt = (attempt: string): PostgresBinaries | null =>
  findPostgresBinaries(path.join(attempt, 'env'), [])

function listAttempts(folder: string | null): string[] {
  try {
    return readdirSync(folder ?? '')
      .sort()
      .map((name) => path.join(folder!, name))
  } catch {
    return []
  }
}

function findManagedPostgres(machine: MachineInfo): PostgresBinaries | null {
  for (const attempt of listAttempts(findProgramsFolder(machine))) {
    const found = existsSync(path.join(attempt, completeFile)) ? inspectAttempt(attempt) : null
    if (found !== null) return found
  }
  return null
}

/**
 * Returns the server that runs use: `ORRERY_POSTGRES` if it is set, and otherwise the one that
 * Orrery installed or the newest one on the system.
 */
export function findMachinePostgres(machine: MachineInfo): PostgresBinaries | null {
  const { postgres, folders } = machine
  if (postgres !== '') return findPostgresBinaries(postgres, [])
  const own = findManagedPostgres(machine)
  return own ?? (machine.ignoresSystemPostgres ? null : findPostgresBinaries('', folders))
}

function findPackageManager(machine: MachineInfo): string | undefined {
  // Homebrew installs its server for the whole system.
  const usesHomebrew = process.platform === 'darwin' && !machine.ignoresSystemPostgres
  const folders = [...machine.folders, ...(usesHomebrew ? homebrewFolders : [])]
  return [...condaPrograms, ...(usesHomebrew ? ['brew'] : [])]
    .flatMap((name) => folders.map((folder) => path.resolve(folder, name)))
    .find((file) => existsSync(file))
}

/** The result of installing a PostgreSQL server. `command` installs one without Orrery. */
export type PostgresInstallResult =
  | {
      /** `present` means that an earlier installation was found. */
      readonly status: 'installed' | 'present'
      readonly version: string
      /** The folder that contains the server's programs. */
      readonly folder: string
    }
  /** The computer has no package manager that Orrery can use. */
  | { readonly status: 'unavailable'; readonly command: string }
  | { readonly status: 'failed'; readonly detail: string; readonly command: string }
  | { readonly status: 'canceled' }

export interface PostgresInstallOptions {
  /** Receives each line that the package manager prints. */
  readonly onProgress: (line: string) => void
  readonly signal: AbortSignal
}

/** Rejects with the end of the program's output if it fails. */
function runPackageManager(
  program: string,
  args: readonly string[],
  { onProgress, signal }: PostgresInstallOptions,
): Promise<void> {
  const child = spawn(program, args, {
    stdio: ['ignore', 'pipe', 'pipe'],
    signal,
  })
  const lines: string[] = []
  for (const stream of [child.stdout, child.stderr]) {
    let rest = ''
    stream.setEncoding('utf8').on('data', (text: string) => {
      const parts = (rest + text).split(/[\r\n]/)
      rest = parts.pop()!
      for (const part of parts) {
        const line = stripVTControlCharacters(part).replace(/\s+/g, ' ').trim()
        if (!/\w/.test(line)) continue
        lines.push(line)
        onProgress(line)
      }
    })
  }
  return new Promise((resolve, reject) => {
    child.once('error', (error) => lines.push(error.message))
    child.once('close', (code) => {
      if (code === 0) resolve()
      else reject(new Error(lines.slice(-maxErrorLines).join('\n') || 'It printed no message.'))
    })
  })
}

function removeAbandonedAttempts(folder: string): void {
  for (const attempt of listAttempts(folder)) {
    const isOld = Date.now() - statSync(attempt).mtimeMs > abandonedAfterMs
    if (isOld && !existsSync(path.join(attempt, completeFile)))
      rmSync(attempt, { recursive: true, force: true })
  }
}

/** Never rejects. A failed or canceled attempt leaves no files in Orrery's folder. */
export async function installPostgres(
  machine: MachineInfo,
  options: PostgresInstallOptions,
): Promise<PostgresInstallResult> {
  const existing = findManagedPostgres(machine)
  if (existing !== null) return { status: 'present', ...existing }
  const command = systemInstallCommand
  const program = findPackageManager(machine)
  const folder = findProgramsFolder(machine)
  if (program === undefined || folder === null) {
    const found = findMachinePostgres({ ...machine, postgres: '' })
    return found ? { status: 'present', ...found } : { status: 'unavailable', command }
  }
  let attempt: string | undefined
  try {
    let args = homebrewArguments
    if (path.basename(program) !== 'brew') {
      mkdirSync(folder, { recursive: true })
      removeAbandonedAttempts(folder)
      attempt = mkdtempSync(folder + path.sep)
      chmodSync(attempt, 0o755)
      const source = [
        '--override-channels',
        '--channel',
        'conda-forge',
        `postgresql==${pinnedPostgresVersion}`,
      ]
      args = ['create', '--yes', '--prefix', path.join(attempt, 'env'), ...source]
    }
    await runPackageManager(program, args, options)
    const installed = attempt ? inspectAttempt(attempt) : findPostgresBinaries('', machine.folders)
    if (installed === null) throw new Error('The installed server does not run on this computer.')
    if (attempt) writeFileSync(path.join(attempt, completeFile), '')
    return { status: 'installed', ...installed }
  } catch (error) {
    try {
      if (attempt !== undefined) rmSync(attempt, { recursive: true, force: true, maxRetries: 3 })
    } catch {
      // A later installation removes the folder once it counts as abandoned.
    }
    if (options.signal.aborted) return { status: 'canceled' }
    return { status: 'failed', detail: (error as Error).message, command }
  }
}
