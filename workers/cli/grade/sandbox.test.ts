import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { createSuiteFolder } from '../../../tests/support/temporary-files.ts'
import { buildBubblewrapArgs, openSandbox } from './sandbox.ts'

const folder = createSuiteFolder('orrery-sandbox-')
afterEach(() => void vi.unstubAllEnvs())

function write(name: string, text = `${name}\n`): string {
  const file = path.join(folder, name)
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text, { mode: 0o755 })
  return file
}

test('refuses to grade without a sandbox, and says why', async () => {
  const expectRefusal = (reason: string) =>
    expect(openSandbox([])).rejects.toThrow(
      new RegExp(`${process.platform === 'linux' ? reason : 'only on Linux'}.*--no-sandbox`),
    )
  vi.stubEnv('PATH', folder)
  await expectRefusal('not installed')
  write('bwrap', '#!/bin/sh\necho "No permissions to create a namespace" >&2\nexit 1')
  await expectRefusal('No permissions to create a namespace')
})

test('hides the marker files and the network, or does not claim a sandbox', async () => {
  const probe = [
    '--unshare-all',
    '--unshare-user',
    '--ro-bind',
    '/',
    '/',
    '--proc',
    '/proc',
    'true',
  ]
  if (spawnSync('bwrap', probe).status !== 0)
    return expect(openSandbox([])).rejects.toThrow('needs a sandbox')
  const markers = ['app/program', 'teacher/notes', 'app/class/other', 'app/class.zip'].map((name) =>
    write(name),
  )
  const app = path.join(folder, 'app')
  const args = buildBubblewrapArgs([app], [`${app}/class`, `${app}/class.zip`])
  const run = (...command: string[]) => String(spawnSync('bwrap', [...args, ...command]).stdout)
  expect(run('cat', ...markers)).toBe('app/program\n')
  const written = [`${app}/new`, `${app}/class/new`, `${folder}/new`]
  run('touch', ...written)
  expect(written.filter((file) => existsSync(file))).toEqual([])
  const network = run('readlink', '/proc/self/ns/net').trim()
  expect(network).toMatch(/^net:/)
  expect(network).not.toBe(readlinkSync('/proc/self/ns/net'))
})
