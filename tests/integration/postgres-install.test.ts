/** Tests the installation of PostgreSQL with a mock package manager. */

import { chmodSync, readdirSync, renameSync, rmSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import {
  findMachinePostgres,
  installPostgres,
} from '../../workers/postgres/server/managed-installation.ts'
import { writeMockPackageManager } from '../fixtures/package-manager.ts'
import { requiresLinux, requiresPosix } from '../support/prerequisites.ts'
import { createTestFolder } from '../support/temporary-files.ts'

let folder = ''
beforeEach(() => {
  folder = createTestFolder('orrery-install-')
  chmodSync(folder, 0o755)
})

describe.runIf(requiresPosix())('installPostgres', () => {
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

  test.runIf(requiresLinux())(
    'uses Homebrew on macOS, and finds a server that was installed for the system',
    async () => {
      const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin')
      onTestFinished(() => platform.mockRestore())
      writeMockPackageManager(folder, `echo "$@"; ${createPrograms.replaceAll('$4', folder)}`)
      renameSync(path.join(folder, 'micromamba'), path.join(folder, 'brew'))
      expect((await install()).status).toBe('unavailable')
      const folders = [folder, path.join(folder, 'bin')]
      const machine = { ...getMachine(), folders, ignoresSystemPostgres: false }
      const options = { onProgress: vi.fn(), signal: new AbortController().signal }
      expect((await installPostgres(machine, options)).status).toBe('installed')
      expect(options.onProgress.mock.calls).toEqual([['install postgresql@18']])
      rmSync(path.join(folder, 'brew'))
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
