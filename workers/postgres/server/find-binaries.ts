/** Locates a PostgreSQL installation, and explains how to install one if there is none. */
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import path from 'node:path'
import { chooseLinuxInstallCommand, condaInstallCommand } from './choose-install-command.ts'

/** The binaries of one installation. */
export interface PostgresBinaries {
  /** The directory that contains `postgres` and `initdb`. */
  readonly folder: string
  /** The full version, such as `18.6`. */
  readonly version: string
  readonly major: number
}

/**
 * The environment of the server's programs.
 * Without a locale, the macOS system libraries start a thread to find one, and PostgreSQL exits
 * with "postmaster became multithreaded during startup".
 */
export const postgresProcessEnv: Readonly<Record<string, string>> = {
  LC_ALL: 'C',
  PATH: '/usr/bin:/bin',
}

/** Older versions lack features that runs need. */
const minMajorVersion = 15

/** The standard installation directories. `*` stands for the version. */
const standardDirectories: readonly string[] = [
  '/usr/lib/postgresql/*/bin',
  '/usr/pgsql-*/bin',
  '/usr/local/pgsql/bin',
  '/opt/homebrew/opt/postgresql@*/bin',
  '/usr/local/opt/postgresql@*/bin',
  '/Applications/Postgres.app/Contents/Versions/*/bin',
]

const osReleaseFile = '/etc/os-release'

/** An app that starts from the Finder does not have these folders in its `PATH`. */
export const homebrewFolders =
  process.platform === 'darwin' ? ['/opt/homebrew/bin', '/usr/local/bin'] : []
export const homebrewArguments = ['install', 'postgresql@18']

const installCommands: Readonly<Record<string, string | undefined>> = {
  linux: chooseLinuxInstallCommand(
    existsSync(osReleaseFile) ? readFileSync(osReleaseFile, 'utf8') : '',
    (program) => existsSync(`/usr/bin/${program}`),
  ),
  darwin: homebrewFolders.some((folder) => existsSync(`${folder}/brew`))
    ? `brew ${homebrewArguments.join(' ')}`
    : 'open https://postgresapp.com',
}

/** The command that installs PostgreSQL on this system, or that opens its download page. */
export const systemInstallCommand: string = installCommands[process.platform] ?? condaInstallCommand

/** `configuredPath` is the value of ORRERY_POSTGRES. */
export const formatMissingPostgresMessage = (configuredPath: string): string => {
  const requirement = `A run on real servers requires a PostgreSQL server (version ${minMajorVersion} or later), but`
  if (configuredPath !== '') {
    return `${requirement} none was found in “${configuredPath}”. Set ORRERY_POSTGRES to a PostgreSQL installation, or unset it to search the standard locations.`
  }
  return `${requirement} none was found on this computer. Install it with Orrery’s command “postgres install” or with “${systemInstallCommand}”, and then run the lab again.`
}

/**
 * Returns the newest installation. If `configuredPath` is set, only that directory and its `bin`
 * are searched. Otherwise, `folders` and the standard directories are searched.
 */
export function findPostgresBinaries(
  configuredPath: string,
  folders: readonly string[],
): PostgresBinaries | null {
  if (configuredPath !== '')
    return inspectDirectory(configuredPath) ?? inspectDirectory(path.join(configuredPath, 'bin'))
  const installations = [...folders, ...standardDirectories.flatMap(expandPattern)].flatMap(
    (folder) => inspectDirectory(folder) ?? [],
  )
  const getSortKey = ({ version }: PostgresBinaries) =>
    Number(version.replace(/^(\d+)\.(\d+).*/, (_, a, b) => a + b.padStart(3, '0')))
  return installations.sort((a, b) => getSortKey(b) - getSortKey(a))[0] ?? null
}

/** Expands a pattern that contains at most one `*`. */
function expandPattern(pattern: string): string[] {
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

function inspectDirectory(folder: string): PostgresBinaries | null {
  const server = path.join(folder, 'postgres')
  if (!existsSync(server)) return null
  try {
    // PostgreSQL locates its support files relative to its real path.
    const real = realpathSync(server)
    const output = execFileSync(real, ['--version'], {
      encoding: 'utf8',
      env: postgresProcessEnv,
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    const version = /(\d+)(?:\.\d+|devel|beta\d+|rc\d+)*/.exec(output)?.[0] ?? '0'
    const major = Number.parseInt(version, 10)
    const hasInitdb = existsSync(path.join(path.dirname(real), 'initdb'))
    return hasInitdb && major >= minMajorVersion
      ? { folder: path.dirname(real), version, major }
      : null
  } catch {
    return null
  }
}
