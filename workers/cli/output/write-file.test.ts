import { readdirSync, readFileSync } from 'node:fs'
import { rename } from 'node:fs/promises'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import { createTestFolder } from '../../../tests/support/temporary-files.ts'
import { writeFileFromChunks } from './write-file.ts'

vi.mock('node:fs/promises', { spy: true })
// By default, only Windows retries.
vi.mock(import('../../retry-rename.ts'), async (importOriginal) => {
  const { renameWithRetries } = await importOriginal()
  return { renameWithRetries: (from: string, to: string) => renameWithRetries(from, to, [0]) }
})

test('writes a file that another program holds open for a moment', async () => {
  const folder = createTestFolder('orrery-write-')
  const file = path.join(folder, 'trace.json')
  vi.mocked(rename).mockRejectedValueOnce({ code: 'EBUSY' })
  await writeFileFromChunks(file, ['[', ']'])
  expect(rename).toHaveBeenCalledTimes(2)
  expect(readFileSync(file, 'utf8')).toBe('[]')
  expect(readdirSync(folder)).toEqual(['trace.json'])
})
