import { renameSync } from 'node:fs'
import { rename } from 'node:fs/promises'
import { beforeEach, expect, test, vi } from 'vitest'
import { renameWithRetries, renameWithRetriesSync } from './retry-rename.ts'

vi.mock('node:fs/promises', () => ({ rename: vi.fn() }))
vi.mock('node:fs', () => ({ renameSync: vi.fn() }))
beforeEach(() => void vi.mocked(rename).mockReset())

test('a transient error is retried', async () => {
  vi.mocked(rename).mockRejectedValueOnce({ code: 'EPERM' }).mockResolvedValue()
  await renameWithRetries('a', 'b', [0, 0])
  expect(rename).toHaveBeenCalledTimes(2)
})

test('a synchronous rename is also retried before it fails', () => {
  vi.mocked(renameSync).mockImplementation(() => {
    throw Object.assign(new Error('busy'), { code: 'EBUSY' })
  })
  expect(() => renameWithRetriesSync('a', 'b', [0, 0])).toThrow('busy')
  expect(renameSync).toHaveBeenCalledTimes(3)
})

test.each([
  ['EBUSY', 3],
  ['ENOENT', 1],
])('a lasting %s is reported after %d attempts', async (code, attempts) => {
  vi.mocked(rename).mockRejectedValue({ code })
  await expect(renameWithRetries('a', 'b', [0, 0])).rejects.toEqual({ code })
  expect(rename).toHaveBeenCalledTimes(attempts)
})
