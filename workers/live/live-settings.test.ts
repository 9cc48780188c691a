import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { type LiveSettings, readLiveSettings } from './live-settings.ts'

const text = '{ "views": ["Größe"] }\r\n'

function readSaved(bytes: Buffer): LiveSettings {
  const folder = createTestFolder('orrery-live-settings-')
  writeFileSync(path.join(folder, 'live.json'), bytes)
  return readLiveSettings(folder, folder)
}

test.each(['utf8', 'utf16le'] as const)('reads %s with a byte order mark', (encoding) => {
  expect(readSaved(Buffer.from(`\uFEFF${text}`, encoding)).views).toEqual(['Größe'])
})

test('names the cause if the file is in another encoding', () => {
  expect(() => readSaved(Buffer.from(text, 'latin1'))).toThrow(
    /live\.json .* is not valid UTF-8\. Line 1 .* Save the file as UTF-8\./,
  )
})

test('names the line and the cause of a syntax error', () => {
  expect(() => readSaved(Buffer.from('{\n// None yet\n}'))).toThrow(
    'is not valid JSON at line 2, because it contains a comment.',
  )
})
