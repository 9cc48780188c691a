import { readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createTestFolder } from '../../../tests/support/temporary-files.ts'
import { shortenWindowsPath } from './find-binaries.ts'

test('a folder gets an ASCII path on Windows, and keeps its path elsewhere', () => {
  const folder = createTestFolder('Jürgen & 美咲 ')
  writeFileSync(path.join(folder, 'file'), '')
  const short = shortenWindowsPath(folder)
  expect(readdirSync(short)).toEqual(['file'])
  if (process.platform === 'win32') expect(short).toMatch(/^\p{ASCII}+$/u)
  else expect(short).toBe(folder)
})
