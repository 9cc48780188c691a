/**
 * A server of our own: a data folder made once a machine, copied for each server, and a process
 * that cannot outlive whoever started it, however that ends.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { installedSql } from '../../../app/postgres/sql/bootstrap-sql.ts'
import { accountsSql, superuser } from './accounts.ts'
import { clockSql } from './clock.ts'
import { type Address, Line } from './connection.ts'
import { type Programs, programEnvironment } from './find-binaries.ts'
import { restoreTemplate, storeTemplate } from './template-cache.ts'

const isWindows = process.platform === 'win32'
/** PostgreSQL refuses to be root. Root may give it another user: no account has to be made. */
const nobody = 65_534
const who = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {}
/** Kept beside the data, for systems whose servers are asked over a port. */
const passwordFile = 'orrery.password'
/** Says that a folder is still needed when its server has ended. */
const keepFile = 'keep'
/** Of the folders of servers, among the temporary files. */
const prefix = 'orrery-server-'
/** No server takes so long to be made, ms. */
const longMs = 3_600_000
/** Longest a server may take to be ready, ms: a busy machine needs long. */
const startMs = 60_000

/** Everything that would act by the machine's clock is off, or reports at once. */
const settings = (major: number): Readonly<Record<string, string | number>> => ({
  fsync: 'off',
  synchronous_commit: 'off',
  full_page_writes: 'off',
  autovacuum: 'off',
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
  // Who has to wait is told so on its own connection, after its search for a deadlock.
  deadlock_timeout: '1ms',
  log_lock_waits: 'on',
  client_min_messages: 'log',
  log_min_messages: 'fatal',
  ...(major < 18 ? {} : { io_method: 'sync' }),
})

/** What a server is started with. */
export interface Place {
  readonly programs: Programs
  /** Folder for temporary files. */
  readonly temporary: string
  /** Orrery's folder in the user's cache directory, or null if there is none. */
  readonly cache: string | null
}

/** A server that runs. */
export interface Server {
  readonly address: Address
  /** Ends it at once, and removes its folder. */
  stop(): Promise<void>
}

/** Starts a server whose one database is empty. */
export async function launch({ programs, temporary, cache }: Place): Promise<Server> {
  tidy(temporary)
  const sql = [installedSql, clockSql(programs.major), changesSql, accountsSql].join('\n')
  const key = [programs.folder, programs.version, sql].join('\0')
  const name = `postgres-${createHash('sha256').update(key).digest('hex').slice(0, 16)}`
  const fromCache = await inNewFolder(temporary, async (folder) => {
    if (cache === null || !restoreTemplate(cache, name, path.join(folder, 'data'))) return null
    handOver(folder)
    // A template with damaged file contents does not start, and is recreated below.
    return start(programs, folder).catch(() => null)
  })
  if (fromCache !== null) return fromCache
  return inNewFolder(temporary, async (folder) => {
    await createDataDirectory(programs, folder, sql)
    if (cache !== null) storeTemplate(cache, name, path.join(folder, 'data'))
    return start(programs, folder)
  })
}

/** Gives `act` a new temporary folder, and removes the folder unless a server runs in it. */
async function inNewFolder<T extends Server | null>(
  temporary: string,
  act: (folder: string) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(path.join(temporary, prefix))
  let server: T | null = null
  try {
    server = await act(folder)
    return server
  } finally {
    if (server === null) rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
  }
}

/** A folder without a server is left where a program was killed while it made one. */
function tidy(temporary: string): void {
  for (const name of readdirSync(temporary)) {
    const folder = path.join(temporary, name)
    if (!name.startsWith(prefix) || existsSync(path.join(folder, 'data', 'postmaster.pid')))
      continue
    try {
      if (Date.now() - statSync(folder).mtimeMs > longMs) rmSync(folder, { recursive: true })
    } catch {
      // Another user's, or gone meanwhile.
    }
  }
}

/** Gives a copied data directory the permissions and the owner that PostgreSQL requires. */
function handOver(folder: string): void {
  if (isWindows) return
  chmodSync(path.join(folder, 'data'), 0o700)
  if (who.uid === undefined) return
  execFileSync('chown', ['-R', `${who.uid}:${who.gid}`, folder], { env: programEnvironment })
}

/** Creates `folder/data` with one database, in which `sql` has run. This takes a few seconds. */
async function createDataDirectory(programs: Programs, folder: string, sql: string): Promise<void> {
  if (who.uid !== undefined) chownSync(folder, who.uid, who.gid)
  initialise(programs, folder)
  const server = await start(programs, folder, true)
  try {
    const line = await Line.open(server.address, superuser)
    for (const database of ['template1', 'template0']) {
      await line.ask(`alter database ${database} is_template false`)
      await line.ask(`drop database ${database}`)
    }
    await line.ask(sql)
    await line.ask('checkpoint')
    line.close()
  } finally {
    await server.stop()
  }
  rmSync(path.join(folder, keepFile))
}

/** Counts changes of tables, functions and the like: these are not taken back by filling tables. */
const changesSql = `
create sequence orrery.changes;
create function orrery.count_change() returns event_trigger
  language plpgsql security definer set search_path = pg_catalog as $$
begin
  perform pg_catalog.nextval('orrery.changes');
end $$;
create event trigger orrery_changes on ddl_command_end execute function orrery.count_change();`

function initialise({ folder: programs, major }: Programs, folder: string): void {
  const password = randomBytes(16).toString('hex')
  const file = path.join(folder, passwordFile)
  writeFileSync(file, password, { mode: 0o600 })
  if (who.uid !== undefined) chownSync(file, who.uid, who.gid)
  const locale = major < 17 ? '' : '--locale-provider=builtin --builtin-locale=C.UTF-8'
  const auth = isWindows ? '--auth=password' : '--auth=trust'
  const how = `-U ${superuser} ${auth} -E UTF8 --locale=C ${locale} --wal-segsize=1 --no-sync --no-instructions`
  const words = ['-D', path.join(folder, 'data'), `--pwfile=${file}`, ...how.split(/\s+/)]
  execFileSync(path.join(programs, 'initdb'), words, {
    ...who,
    env: programEnvironment,
    stdio: 'pipe',
    cwd: folder,
  })
  renameSync(file, path.join(folder, 'data', passwordFile))
}

/**
 * Waits for its input to end, as it does when whoever started it is gone, and ends the server.
 * Those of its processes that were stopped are let go on, to hear of it.
 */
const keeper = `
folder=$1; shift
exec 3<&0
"$@" 3<&- </dev/null &
server=$!
{
  read -r word <&3
  kill -QUIT $server
  kill -CONT $(ps -A -o pid= -o ppid= 2>/dev/null | while read -r pid parent; do
    [ "$parent" = "$server" ] && echo $pid; done) 2>/dev/null
} &
reader=$!
wait $server
kill $reader 2>/dev/null
cd /
[ -e "$folder/${keepFile}" ] || rm -rf "$folder"`

/** Starts a server over `folder/data`; its folder goes with it, unless it is kept. */
async function start(programs: Programs, folder: string, isKept = false): Promise<Server> {
  const data = path.join(folder, 'data')
  const port = isWindows ? await freePort() : 5_432
  const own = isWindows
    ? { listen_addresses: '127.0.0.1', port }
    : { listen_addresses: '', unix_socket_directories: folder }
  const options = Object.entries({ ...settings(programs.major), ...own })
  const words = ['-D', data, ...options.flatMap(([name, value]) => ['-c', `${name}=${value}`])]
  const program = path.join(programs.folder, 'postgres')
  const password = isWindows ? readFileSync(path.join(data, passwordFile), 'utf8') : ''
  const to = isWindows ? { host: '127.0.0.1', port } : { path: `${folder}/.s.PGSQL.5432` }
  const [command, all] = isWindows
    ? [program, words]
    : ['/bin/sh', ['-c', keeper, 'orrery', folder, program, ...words]]
  const child = spawn(command, all, {
    ...who,
    cwd: folder,
    env: programEnvironment,
    stdio: ['pipe', 'ignore', 'pipe'],
    // Ctrl-C in a terminal is for the program that owns it.
    detached: !isWindows,
  })
  const address = { to, password }
  const closed = new Promise<void>((resolve) => child.once('close', () => resolve()))
  await ready(child, address)
  return {
    address,
    async stop() {
      // Whoever dies before this leaves nothing behind.
      if (isKept) writeFileSync(path.join(folder, keepFile), '')
      if (isWindows) child.kill()
      else child.stdin.end()
      await closed
      if (isWindows && !isKept) rmSync(folder, { recursive: true, force: true })
    },
  }
}

async function ready(child: ChildProcess, address: Address): Promise<void> {
  let said = ''
  child.stderr!.setEncoding('utf8').on('data', (text: string) => {
    said = (said + text).slice(-4_096)
  })
  for (let ms = 0; ms < startMs; ms += 5) {
    if (child.exitCode !== null) break
    try {
      const line = await Line.open(address, superuser)
      line.close()
      return
    } catch {
      await sleep(5)
    }
  }
  // A server that is still starting must not outlive its folder.
  if (isWindows) child.kill()
  else child.stdin!.destroy()
  throw new Error(`PostgreSQL did not start: ${said.trim() || 'it did not say why'}`)
}

function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as { port: number }
      server.close(() => resolve(port))
    })
  })
}
