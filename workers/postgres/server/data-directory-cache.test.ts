import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import {
  formatMachineInfoArg,
  parseMachineInfoArg,
} from '../../../app/simulation/supervisor/machine-info.ts'
import { requires, requiresPosix } from '../../../tests/support/prerequisites.ts'
import { createTestFolder } from '../../../tests/support/temporary-files.ts'
import {
  findCacheFolder,
  restoreDataDirectoryTemplate,
  storeDataDirectoryTemplate,
} from './data-directory-cache.ts'

let folder = ''
const resolvePath = (...parts: string[]): string => path.join(folder, ...parts)
const store = (): void =>
  storeDataDirectoryTemplate(resolvePath('cache'), 'template', resolvePath('source'))
const restore = (): boolean =>
  restoreDataDirectoryTemplate(resolvePath('cache'), 'template', resolvePath('target'))

beforeEach(() => {
  folder = createTestFolder('orrery-cache-')
  mkdirSync(resolvePath('source', 'empty'), { recursive: true })
  writeFileSync(resolvePath('source', 'file'), 'contents')
  store()
})

function expectRecreated(): void {
  expect(restore()).toBe(false)
  expect(existsSync(resolvePath('target'))).toBe(false)
  store()
  expect(restore()).toBe(true)
  expect(readFileSync(resolvePath('target', 'file'), 'utf8')).toBe('contents')
  expect(readdirSync(resolvePath('cache'))).toEqual(['template'])
}

test.each<[string, (data: string) => void]>([
  ['a missing file', (data) => rmSync(path.join(data, 'file'))],
  ['a truncated file', (data) => writeFileSync(path.join(data, 'file'), '')],
  ['an extra file', (data) => writeFileSync(path.join(data, 'extra'), '')],
  ['a missing empty folder', (data) => rmSync(path.join(data, 'empty'), { recursive: true })],
  ['no manifest', (data) => rmSync(path.join(data, '..', 'manifest.txt'))],
])('recreates an entry with %s', (_, damage) => {
  damage(resolvePath('cache', 'template', 'data'))
  expectRecreated()
})

describe.runIf(requiresPosix())('ownership', () => {
  test('an entry that other users can write is recreated', () => {
    chmodSync(resolvePath('cache', 'template'), 0o777)
    expectRecreated()
  })

  test('an entry that is a symbolic link is replaced, and its target is kept', () => {
    renameSync(resolvePath('cache', 'template'), resolvePath('elsewhere'))
    symlinkSync(resolvePath('elsewhere'), resolvePath('cache', 'template'))
    expectRecreated()
    expect(existsSync(resolvePath('elsewhere', 'data', 'file'))).toBe(true)
  })

  test.runIf(requires(process.getuid?.() === 0, 'the user root'))(
    'an entry of another user is recreated',
    () => {
      chownSync(resolvePath('cache', 'template'), 65_534, 65_534)
      expectRecreated()
    },
  )

  test('a cache that other users can write is not used', () => {
    chmodSync(resolvePath('cache'), 0o777)
    storeDataDirectoryTemplate(resolvePath('cache'), 'second', resolvePath('source'))
    expect(restore()).toBe(false)
    expect(readdirSync(resolvePath('cache'))).toEqual(['template'])
  })
})

test('removes only abandoned staging folders', () => {
  for (const name of ['staging-old', 'staging-new']) mkdirSync(resolvePath('cache', name))
  utimesSync(resolvePath('cache', 'staging-old'), 0, 0)
  store()
  expect(readdirSync(resolvePath('cache')).sort()).toEqual(['staging-new', 'template'])
})

test('selects the cache folder from the environment', () => {
  const find = (env: Record<string, string>) =>
    findCacheFolder(parseMachineInfoArg([formatMachineInfoArg(env, path.delimiter, tmpdir())]))
  expect(find({ XDG_CACHE_HOME: folder })).toBe(resolvePath('orrery'))
  expect(find({ XDG_CACHE_HOME: 'relative', HOME: folder })?.startsWith(folder)).toBe(true)
})
