// @module-tag slow
import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import { expect, test } from 'vitest'
import { assertPinnedWasm, startPostgresForImage } from './build-startup-image.ts'
import { bootPostgres } from './database.ts'
import { serializePostgresImage } from './image-format.ts'
import { readPgliteFile } from './pglite-module.ts'
import { webAssemblyApi } from './pglite-types.ts'
import { hashDatabaseState, loadTestPostgresImage } from './test-fixtures.ts'

const sha256 = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex')

test("builds a reproducible image and restores the process's globals", async () => {
  const crypto = createRequire(import.meta.url)('node:crypto') as Record<string, unknown>
  const before = [Date.now, webAssemblyApi.instantiate, crypto.randomFillSync]
  // This image was built by another process at another time.
  const cachedImage = await loadTestPostgresImage()
  const { TZ } = process.env
  process.env.TZ = 'Asia/Tokyo'
  const started = await startPostgresForImage()
  process.env.TZ = TZ
  const image = serializePostgresImage(started)
  expect(sha256(image)).toBe(sha256(cachedImage))
  expect(image.length).toBeLessThan(22_000_000)
  expect([Date.now, webAssemblyApi.instantiate, crypto.randomFillSync]).toEqual(before)

  // A database booted from the image equals the instance that was serialized.
  const database = await bootPostgres(cachedImage)
  expect(hashDatabaseState(database)).toBe(hashDatabaseState({ instance: started }))
  database.close()
})

test('refuses a WebAssembly file that differs from the pinned one in one bit', () => {
  const file = new Uint8Array(readPgliteFile('pglite.wasm'))
  expect(() => assertPinnedWasm(file)).not.toThrow()
  file[file.length >> 1]! ^= 1
  expect(() => assertPinnedWasm(file)).toThrow('is not the file whose internals Orrery uses')
})
