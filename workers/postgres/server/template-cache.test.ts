import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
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
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { machineIn, machineWord } from '../../../app/supervisor/machine-info.ts'
import { findCacheFolder, restoreTemplate, storeTemplate } from './template-cache.ts'

let folder = ''
const at = (...parts: string[]): string => path.join(folder, ...parts)
const store = (): void => storeTemplate(at('cache'), 'template', at('source'))
const restore = (): boolean => restoreTemplate(at('cache'), 'template', at('target'))

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-cache-'))
  mkdirSync(at('source', 'empty'), { recursive: true })
  writeFileSync(at('source', 'file'), 'contents')
  store()
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

function expectRecreated(): void {
  expect(restore()).toBe(false)
  expect(existsSync(at('target'))).toBe(false)
  store()
  expect(restore()).toBe(true)
  expect(readFileSync(at('target', 'file'), 'utf8')).toBe('contents')
  expect(readdirSync(at('cache'))).toEqual(['template'])
}

test.each<[string, (data: string) => void]>([
  ['a missing file', (data) => rmSync(path.join(data, 'file'))],
  ['a truncated file', (data) => writeFileSync(path.join(data, 'file'), '')],
  ['an extra file', (data) => writeFileSync(path.join(data, 'extra'), '')],
  ['a missing empty folder', (data) => rmSync(path.join(data, 'empty'), { recursive: true })],
  ['no manifest', (data) => rmSync(path.join(data, '..', 'manifest.txt'))],
])('template cache: an entry with %s is recreated', (_, damage) => {
  damage(at('cache', 'template', 'data'))
  expectRecreated()
})

describe.skipIf(process.platform === 'win32')('template cache: ownership', () => {
  test('an entry that other users can write is recreated', () => {
    chmodSync(at('cache', 'template'), 0o777)
    expectRecreated()
  })

  test('an entry that is a symbolic link is replaced, and its target is kept', () => {
    renameSync(at('cache', 'template'), at('elsewhere'))
    symlinkSync(at('elsewhere'), at('cache', 'template'))
    expectRecreated()
    expect(existsSync(at('elsewhere', 'data', 'file'))).toBe(true)
  })

  test.runIf(process.getuid?.() === 0)('an entry of another user is recreated', () => {
    chownSync(at('cache', 'template'), 65_534, 65_534)
    expectRecreated()
  })

  test('a cache that other users can write is not used', () => {
    chmodSync(at('cache'), 0o777)
    storeTemplate(at('cache'), 'second', at('source'))
    expect(restore()).toBe(false)
    expect(readdirSync(at('cache'))).toEqual(['template'])
  })
})

test('template cache: only abandoned staging folders are removed', () => {
  for (const name of ['staging-old', 'staging-new']) mkdirSync(at('cache', name))
  utimesSync(at('cache', 'staging-old'), 0, 0)
  store()
  expect(readdirSync(at('cache')).sort()).toEqual(['staging-new', 'template'])
})

test('template cache: the environment selects the folder', () => {
  const find = (env: Record<string, string>) =>
    findCacheFolder(machineIn([machineWord(env, path.delimiter, tmpdir())]))
  expect(find({ XDG_CACHE_HOME: folder })).toBe(at('orrery'))
  expect(find({ XDG_CACHE_HOME: 'relative', HOME: folder })?.startsWith(folder)).toBe(true)
})
