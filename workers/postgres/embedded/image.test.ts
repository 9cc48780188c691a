import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import { expect, test } from 'vitest'
import { bootPostgres } from './database.ts'
import { DeterministicEnv } from './deterministic-env.ts'
import { startReady } from './image.ts'
import { freeze } from './image-format.ts'
import { wasm } from './pglite-types.ts'
import { stateHash, testImage } from './test-fixtures.ts'

const sha256 = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex')

test("builds a reproducible image and restores the process's globals", async () => {
  const crypto = createRequire(import.meta.url)('node:crypto') as Record<string, unknown>
  const before = [Date.now, wasm.instantiate, crypto.randomFillSync]
  // This image was built by another process at another time.
  const cachedImage = await testImage()
  const { TZ } = process.env
  process.env.TZ = 'Asia/Tokyo'
  const env = new DeterministicEnv()
  const started = await startReady(env)
  process.env.TZ = TZ
  const image = freeze(started, env)
  expect(sha256(image)).toBe(sha256(cachedImage))
  expect(image.length).toBeLessThan(22_000_000)
  expect([Date.now, wasm.instantiate, crypto.randomFillSync]).toEqual(before)

  // A database booted from the image equals the instance that was serialized.
  const database = await bootPostgres(cachedImage)
  expect(stateHash(database)).toBe(stateHash({ instance: started }))
  expect(database.port.outside.libraries).toEqual(env.libraries)
  expect(database.port.outside.takeRandom()).toEqual(env.takeRandom())
  database.close()
})
