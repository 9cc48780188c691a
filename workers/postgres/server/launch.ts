/**
 * Starts a private PostgreSQL server. The data directory is created once per machine and copied for
 * each server. The server process cannot outlive its parent, however the parent exits.
 */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  chmodSync,
  chownSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { restoreDataDirectoryTemplate, storeDataDirectoryTemplate } from './data-directory-cache.ts'
import { type PostgresBinaries, postgresProcessEnv } from './find-binaries.ts'
import { keepFile, watchdogScript } from './watchdog.ts'

export const postgresSuperuserName = 'orrery'

/** PostgreSQL does not run as root, so root starts it as `nobody`, which needs no new account. */
const nobody = 65_534
const serverUser = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {}
/** The prefix of each server's temporary folder. */
const prefix = 'orrery-server-'
/** A folder that has no server after this time is considered abandoned. */
const abandonedAfterMs = 3_600_000
/** The startup timeout, which allows for a busy machine. */
const startupTimeoutMs = 60_000

/** Apart from autovacuum, what depends on the machine's clock is disabled or fires immediately. */
const getSettings = (major: number): Readonly<Record<string, string | number>> => ({
  fsync: 'off',
  synchronous_commit: 'off',
  full_page_writes: 'off',
  jit: 'off',
  max_parallel_workers_per_gather: 0,
  max_parallel_maintenance_workers: 0,
  synchronize_seqscans: 'off',
  wal_level: 'minimal',
  max_wal_senders: 0,
  max_logical_replication_workers: 0,
  max_wal_size: '64MB',
  shared_buffers: '16MB',
  max_connections: 400,
  timezone: 'UTC',
  log_min_messages: 'fatal',
  ...(major < 18 ? {} : { io_method: 'sync' }),
})

export interface PostgresLaunchOptions {
  readonly programs: PostgresBinaries
  /** The directory for temporary files. */
  readonly temporary: string
  /** Orrery's folder in the user's cache directory, or null if there is none. */
  readonly cache: string | null
}

/** The server listens only on a socket in its own folder, which is the `host`. */
export interface PostgresAddress {
  readonly host: string
  readonly port: number
}

export interface RunningPostgresServer {
  readonly address: PostgresAddress
  /** Stops the server immediately and removes its folder. */
  stop(): Promise<void>
}

/** Starts a server with one empty database. */
export async function launchPostgresServer(
  options: PostgresLaunchOptions,
): Promise<RunningPostgresServer> {
  const { cache, programs, temporary } = options
  removeAbandonedFolders(temporary)
  const key = [programs.folder, programs.version].join('\0')
  const name = `postgres-${createHash('sha256').update(key).digest('hex').slice(0, 16)}`
  const fromCache = await inNewFolder(temporary, async (folder) => {
    if (cache === null || !restoreDataDirectoryTemplate(cache, name, path.join(folder, 'data')))
      return null
    setOwnership(folder)
    // A template with damaged file contents does not start, and is recreated below.
    return start(programs, folder).catch(() => null)
  })
  if (fromCache !== null) return fromCache
  return inNewFolder(temporary, async (folder) => {
    await createDataDirectory(programs, folder)
    if (cache !== null) storeDataDirectoryTemplate(cache, name, path.join(folder, 'data'))
    return start(programs, folder)
  })
}

/**
 * Passes a new temporary folder to `operation`, and removes the folder unless a server runs in it.
 */
async function inNewFolder<T extends RunningPostgresServer | null>(
  temporary: string,
  operation: (folder: string) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(path.join(temporary, prefix))
  let server: T | null = null
  try {
    server = await operation(folder)
    return server
  } finally {
    if (server === null) rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
  }
}

/** Removes the folders left by programs that were killed while they created a server. */
function removeAbandonedFolders(temporary: string): void {
  for (const name of readdirSync(temporary)) {
    const folder = path.join(temporary, name)
    if (!name.startsWith(prefix) || hasRunningServer(folder)) continue
    try {
      if (Date.now() - statSync(folder).mtimeMs > abandonedAfterMs)
        rmSync(folder, { recursive: true })
    } catch {
      // The folder belongs to another user or has already been removed.
    }
  }
}

/** A server that was killed leaves its lock file, so the process itself is checked. */
function hasRunningServer(folder: string): boolean {
  try {
    const pid = Number.parseInt(
      readFileSync(path.join(folder, 'data', 'postmaster.pid'), 'utf8'),
      10,
    )
    return pid > 0 && process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

/** Gives a copied data directory the permissions and the owner that PostgreSQL requires. */
function setOwnership(folder: string): void {
  chmodSync(path.join(folder, 'data'), 0o700)
  if (serverUser.uid === undefined) return
  execFileSync('chown', ['-R', `${serverUser.uid}:${serverUser.gid}`, folder], {
    env: postgresProcessEnv,
  })
}

/** Creates `folder/data` with one database. This takes a few seconds. */
async function createDataDirectory(programs: PostgresBinaries, folder: string): Promise<void> {
  if (serverUser.uid !== undefined) chownSync(folder, serverUser.uid, serverUser.gid)
  runInitdb(programs, folder)
  const server = await start(programs, folder, true)
  try {
    await recreateDatabaseInUtf8(server.address, programs.major)
    await executeStatements(server.address, [
      'alter database template0 is_template false',
      'alter database template1 is_template false',
      'drop database template1',
      'drop database template0',
      'checkpoint',
    ])
  } finally {
    await server.stop()
  }
  rmSync(path.join(folder, keepFile))
}

/**
 * `initdb` runs with SQL_ASCII, because it puts its own path into SQL, and that path need not be
 * UTF-8. The new database keeps the standard OID, which appears in messages about locks.
 */
async function recreateDatabaseInUtf8(address: PostgresAddress, major: number): Promise<void> {
  const locale = major < 17 ? '' : "locale_provider builtin builtin_locale 'C.UTF-8'"
  const statements = [
    'drop database postgres',
    `create database postgres template template0 strategy file_copy oid 5 encoding 'UTF8' ${locale}`,
  ]
  const options = '-c allow_system_table_mods=on'
  await executeStatements({ ...address, database: 'template1', options }, statements)
}

/** Connects as the superuser. The given settings keep the user's `PG…` variables from applying. */
async function executeStatements(
  config: pg.ClientConfig,
  statements: readonly string[],
): Promise<void> {
  const client = new pg.Client({
    user: postgresSuperuserName,
    database: 'postgres',
    options: '-c timezone=UTC',
    ssl: false,
    connectionTimeoutMillis: startupTimeoutMs,
    ...config,
  })
  // The statement that is running reports a lost connection.
  client.on('error', () => {})
  try {
    await client.connect()
    for (const sql of statements) await client.query(sql)
  } finally {
    await client.end()
  }
}

function runInitdb({ folder: programs }: PostgresBinaries, folder: string): void {
  const flags = '--auth=trust -E SQL_ASCII --locale=C --wal-segsize=1 --no-sync --no-instructions'
  const args = ['-D', path.join(folder, 'data'), '-U', postgresSuperuserName, ...flags.split(' ')]
  const { status, signal, error, stderr } = spawnSync(path.join(programs, 'initdb'), args, {
    ...serverUser,
    // GMT is built in, so this step does not need the time zone database.
    env: { ...postgresProcessEnv, TZ: 'GMT' },
    encoding: 'utf8',
    cwd: folder,
  })
  if (status !== 0) {
    const cause = error?.message ?? (stderr.trim() || `initdb ended with ${signal ?? status}`)
    throw new Error(`PostgreSQL could not create its data directory: ${cause.replace(/\.$/, '')}`)
  }
}

/**
 * Starts a server on `folder/data`. The folder is removed when the server exits, unless
 * `keepFolder` is set.
 */
async function start(
  programs: PostgresBinaries,
  folder: string,
  keepFolder = false,
): Promise<RunningPostgresServer> {
  const data = path.join(folder, 'data')
  const address = { host: folder, port: 5_432 }
  const networkSettings = { listen_addresses: '', unix_socket_directories: folder }
  const options = Object.entries({ ...getSettings(programs.major), ...networkSettings })
  const args = ['-D', data, ...options.flatMap(([name, value]) => ['-c', `${name}=${value}`])]
  const program = path.join(programs.folder, 'postgres')
  const child = spawn('/bin/sh', ['-c', watchdogScript, 'orrery', folder, program, ...args], {
    ...serverUser,
    cwd: data,
    env: postgresProcessEnv,
    stdio: ['pipe', 'ignore', 'pipe'],
    // Ctrl-C in a terminal must reach only the parent program.
    detached: true,
  })
  const closed = new Promise<void>((resolve) => child.once('close', () => resolve()))
  await waitUntilReady(child, address)
  return {
    address,
    async stop() {
      // The marker is written last, so a parent that crashes earlier leaves nothing behind.
      if (keepFolder) writeFileSync(path.join(folder, keepFile), '')
      child.stdin.end()
      await closed
    },
  }
}

async function waitUntilReady(child: ChildProcess, address: PostgresAddress): Promise<void> {
  let stderr = ''
  child.stderr!.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-4_096)
  })
  for (let ms = 0; ms < startupTimeoutMs; ms += 5) {
    if (child.exitCode !== null) break
    try {
      await executeStatements(address, [])
      return
    } catch {
      await sleep(5)
    }
  }
  // A server that is still starting must not outlive its folder.
  child.stdin!.destroy()
  throw new Error(`PostgreSQL did not start: ${stderr.trim() || 'it printed no error message'}`)
}
