/** Tests the installation of PostgreSQL with a mock package manager, and the installers' bundle. */

import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from 'node:fs'
import path from 'node:path'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { bundlePostgres } from '../../scripts/packaging/bundle-postgres.mjs'
import { SocketConnection } from '../../workers/postgres/server/connection.ts'
import {
  findPostgresBinaries,
  postgresProcessEnv,
} from '../../workers/postgres/server/find-binaries.ts'
import { launchPostgresServer } from '../../workers/postgres/server/launch.ts'
import {
  checkPostgres,
  findMachinePostgres,
  installPostgres,
} from '../../workers/postgres/server/managed-installation.ts'
import { startWithPgCtl } from '../../workers/postgres/server/pg-ctl.ts'
import { writeMockPackageManager } from '../fixtures/package-manager.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { createTestFolder } from '../support/temporary-files.ts'

let folder = ''
beforeEach(() => {
  folder = createTestFolder('orrery-install-')
  chmodSync(folder, 0o755)
})

const isWindows = process.platform === 'win32'

describe.skipIf(isWindows)('installPostgres', () => {
  const getMachine = () => ({
    postgres: '',
    folders: [folder],
    temporary: folder,
    cache: folder,
    ignoresSystemPostgres: true,
  })
  const listAttempts = () => readdirSync(path.join(folder, 'orrery-programs/postgresql-18.6'))
  const install = (onProgress = (_: string) => {}, signal = new AbortController().signal) =>
    installPostgres(getMachine(), { onProgress, signal })
  const createPrograms = `mkdir -p "$4/bin"; touch "$4/bin/initdb"
    printf '#!/bin/sh\\necho "postgres (PostgreSQL) 18.6"' > "$4/bin/postgres"; chmod +x "$4/bin/postgres"`

  test('installs the pinned version once, and runs then find it', async () => {
    writeMockPackageManager(folder, `echo "$5 $6 $7 $8"; ${createPrograms}`)
    const lines: string[] = []
    const result = await install((line) => lines.push(line))
    expect(lines).toEqual(['--override-channels --channel conda-forge postgresql==18.6'])
    const found = findMachinePostgres(getMachine())!
    expect(found.folder).toContain('orrery-programs')
    expect(result).toEqual({ status: 'installed', ...found })
    expect(await install()).toEqual({ status: 'present', ...found })
    expect(findMachinePostgres({ ...getMachine(), postgres: '/nowhere' })).toBeNull()
  })

  test('gives the command for this system if there is no package manager', async () => {
    expect(await install()).toEqual({
      status: 'unavailable',
      command: expect.stringMatching(/postgres/),
    })
  })

  test.runIf(process.platform === 'linux')(
    'uses Homebrew on macOS, and finds a server that was installed for the system',
    async () => {
      const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin')
      onTestFinished(() => platform.mockRestore())
      writeMockPackageManager(folder, `echo "$@"; ${createPrograms.replaceAll('$4', folder)}`)
      renameSync(path.join(folder, 'micromamba'), path.join(folder, 'brew'))
      expect(checkPostgres(getMachine()).status).toBe('unavailable')
      const folders = [folder, path.join(folder, 'bin')]
      const machine = { ...getMachine(), folders, ignoresSystemPostgres: false }
      const options = { onProgress: vi.fn(), signal: new AbortController().signal }
      expect((await installPostgres(machine, options)).status).toBe('installed')
      expect(options.onProgress.mock.calls).toEqual([['install postgresql@18']])
      rmSync(path.join(folder, 'brew'))
      expect(checkPostgres(machine).status).toBe('present')
      expect((await installPostgres(machine, options)).status).toBe('present')
    },
  )

  test.each([
    ['echo "The network is down." >&2; exit 1', 'The network is down.'],
    ['exit 0', 'The installed server does not run on this computer.'],
  ])('a failed installation leaves nothing: %s', async (script, detail) => {
    writeMockPackageManager(folder, `mkdir -p "$4"; ${script}`)
    expect(await install()).toMatchObject({ status: 'failed', detail })
    expect(listAttempts()).toEqual([])
  })

  test('an unfinished installation is not used, and canceling removes it', async () => {
    writeMockPackageManager(folder, `${createPrograms}; echo Downloading; exec sleep 600`)
    const controller = new AbortController()
    let found: string | undefined
    const result = await install(() => {
      found = findMachinePostgres(getMachine())?.folder ?? ''
      controller.abort()
    }, controller.signal)
    expect(found).not.toContain('orrery-programs')
    expect([result, listAttempts()]).toEqual([{ status: 'canceled' }, []])
  })
})

const prefix = path.dirname(installedPostgresBinaries?.folder ?? '/nowhere/bin')

test.skipIf(isWindows || !existsSync(path.join(prefix, 'conda-meta')))(
  'the bundle works at another path with spaces, including its time zones and extensions',
  async () => {
    const moved = path.join(folder, 'Program Files ü')
    bundlePostgres(prefix, path.join(folder, 'built'))
    renameSync(path.join(folder, 'built'), moved)
    const files = readdirSync(moved, { recursive: true, encoding: 'utf8' })
    expect(files.filter((file) => lstatSync(path.join(moved, file)).isSymbolicLink())).toEqual([])
    expect(files).toEqual(expect.arrayContaining(['licenses/postgresql/COPYRIGHT', 'licenses/icu']))
    for (const program of ['postgres', 'initdb'])
      expect(readFileSync(path.join(moved, 'bin', program)).includes(prefix)).toBe(false)
    if (process.platform === 'linux')
      expect(String(execFileSync('ldd', [path.join(moved, 'bin/postgres')]))).not.toContain(prefix)

    const machine = { postgres: '', bundledPostgres: moved, folders: [], temporary: folder }
    const programs = findMachinePostgres(machine)!
    expect(programs).toEqual(findPostgresBinaries(moved, []))
    const server = await launchPostgresServer({ programs, temporary: folder, cache: null })
    try {
      // Removing a zone from the bundle shows that the server does not read the original files.
      rmSync(path.join(moved, 'share/zoneinfo/Asia/Tokyo'))
      const connection = await SocketConnection.open(server.address, 'orrery')
      const convert = (zone: string) => connection.query(`select now() at time zone '${zone}'`)
      await convert('Europe/Berlin')
      await expect(convert('Asia/Tokyo')).rejects.toThrow('not recognized')
      await connection.query("create extension pgcrypto; select digest('a', 'sha256')")
      connection.close()
    } finally {
      await server.stop()
    }
  },
)

test.skipIf(isWindows || installedPostgresBinaries === null)(
  'pg_ctl starts and stops a server, and reports why it cannot start',
  async () => {
    const programs = installedPostgresBinaries!
    const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {}
    const home = path.join(folder, "it's here")
    mkdirSync(home)
    if (user.uid) chownSync(home, user.uid, user.gid)
    const data = path.join(home, 'data')
    const args = ['-D', data, '-U', 'postgres', '--auth=trust', '--no-sync']
    execFileSync(path.join(programs.folder, 'initdb'), args, {
      ...user,
      cwd: home,
      env: postgresProcessEnv,
    })
    const settings = { listen_addresses: '', unix_socket_directories: `"${home}"` }
    await expect(
      startWithPgCtl(programs, data, { ...settings, jit: 'maybe' }, user),
    ).rejects.toThrow('"jit"')
    const stop = await startWithPgCtl(programs, data, settings, user)
    const isListening = () => existsSync(path.join(home, '.s.PGSQL.5432'))
    const wasListening = isListening()
    await stop()
    expect([wasListening, isListening()]).toEqual([true, false])
  },
)
