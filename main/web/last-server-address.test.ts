import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { readLastServerAddress, saveLastServerAddress } from './last-server-address.ts'

let folder: string
beforeEach(() => {
  folder = createTestFolder('orrery-address-')
})

test('persists the address in a file that only its owner can read', () => {
  const first = readLastServerAddress(folder)
  expect(first).toEqual({ port: 0, key: expect.stringMatching(/^[0-9a-f]{64}$/) })
  saveLastServerAddress(folder, { ...first, port: 4_711 })
  expect(readLastServerAddress(folder)).toEqual({ ...first, port: 4_711 })
  const file = path.join(folder, 'cache', 'address.json')
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o077).toBe(0)
  expect(readFileSync(file, 'utf8')).toContain(first.key)
})

test.each(['', '{', 'null', '{"port":0,"key":"ab"}', '{"port":80}'])(
  'ignores the invalid address %j',
  (text) => {
    mkdirSync(path.join(folder, 'cache'))
    writeFileSync(path.join(folder, 'cache', 'address.json'), text)
    expect(readLastServerAddress(folder).port).toBe(0)
  },
)

test('does not throw if the folder is unwritable', () => {
  writeFileSync(path.join(folder, 'file'), '')
  const unwritable = path.join(folder, 'file', 'below')
  saveLastServerAddress(unwritable, { port: 1, key: '' })
  expect(readLastServerAddress(unwritable).port).toBe(0)
})
