/** Where a PostgreSQL server is on this computer, and what to do where there is none. */
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, realpathSync } from 'node:fs'
import path from 'node:path'

/** The programs of one installation. */
export interface Programs {
  /** Folder with `postgres` and `initdb`. */
  readonly folder: string
  /** `18.6`. */
  readonly version: string
  readonly major: number
}

/**
 * The environment of the server's programs. Without a locale, the macOS system libraries start a
 * thread to find one, and PostgreSQL exits with "postmaster became multithreaded during startup".
 */
export const programEnvironment = { PATH: '/usr/bin:/bin', LC_ALL: 'C' } as const

/** Older ones lack what a run needs. */
const leastMajor = 15
const ending = process.platform === 'win32' ? '.exe' : ''

/** Installers put each version into a folder of its own; `*` stands for it. */
const usual: readonly string[] = [
  '/usr/lib/postgresql/*/bin',
  '/usr/pgsql-*/bin',
  '/usr/local/pgsql/bin',
  '/opt/homebrew/opt/postgresql@*/bin',
  '/usr/local/opt/postgresql@*/bin',
  '/Applications/Postgres.app/Contents/Versions/*/bin',
  'C:/Program Files/PostgreSQL/*/bin',
]

const installing: Readonly<Record<string, string>> = {
  linux: existsSync('/usr/bin/apt-get')
    ? 'sudo apt-get install postgresql'
    : 'sudo dnf install postgresql-server',
  darwin: 'brew install postgresql@18',
  win32: 'winget install PostgreSQL.PostgreSQL.18',
}

/** The one sentence for whoever opens a lab that needs a server; `asked` as for the search. */
export const missing = (asked: string): string => {
  const needs = `This lab runs on a PostgreSQL server (${leastMajor} or newer), and`
  if (asked !== '') {
    return `${needs} there is none in “${asked}”, which ORRERY_POSTGRES names: correct that, or leave it away.`
  }
  const command = installing[process.platform] ?? 'conda install -c conda-forge postgresql=18'
  return `${needs} this computer has none: install it with “${command}” and run again.`
}

/**
 * The newest installation. `asked` is the folder that a setting names, itself or its `bin`; only
 * without one is looked elsewhere: in `folders`, and where installers put it.
 */
export function findPrograms(asked: string, folders: readonly string[]): Programs | null {
  if (asked !== '') return programsIn(asked) ?? programsIn(path.join(asked, 'bin'))
  const found = [...folders, ...usual.flatMap(matching)].flatMap(
    (folder) => programsIn(folder) ?? [],
  )
  const numberOf = ({ version }: Programs) =>
    Number(version.replace(/^(\d+)\.(\d+).*/, (_, a, b) => a + b.padStart(3, '0')))
  return found.sort((a, b) => numberOf(b) - numberOf(a))[0] ?? null
}

/** The folders that a pattern with one `*` means. */
function matching(pattern: string): string[] {
  const at = pattern.indexOf('*')
  if (at < 0) return [pattern]
  const folder = path.dirname(pattern.slice(0, at + 1))
  const before = pattern.slice(folder.length + 1, at)
  const after = pattern.slice(at + 1)
  if (!existsSync(folder)) return []
  return readdirSync(folder)
    .filter((name) => name.startsWith(before))
    .map((name) => path.join(folder, name) + after)
}

function programsIn(folder: string): Programs | null {
  const server = path.join(folder, `postgres${ending}`)
  if (!existsSync(server)) return null
  try {
    // It looks for its own files beside the place where it really lies.
    const real = realpathSync(server)
    const said = execFileSync(real, ['--version'], {
      encoding: 'utf8',
      env: programEnvironment,
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    const version = /(\d+)(?:\.\d+|devel|beta\d+|rc\d+)*/.exec(said)?.[0] ?? '0'
    const major = Number.parseInt(version, 10)
    const isWhole = existsSync(path.join(path.dirname(real), `initdb${ending}`))
    return isWhole && major >= leastMajor ? { folder: path.dirname(real), version, major } : null
  } catch {
    return null
  }
}
