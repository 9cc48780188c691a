import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import { expect, test } from 'vitest'
import { bootPostgres } from './database.ts'
import { Surroundings } from './deterministic-env.ts'
import { startReady } from './image.ts'
import { freeze } from './image-format.ts'
import { wasm } from './pglite-types.ts'
import { stateHash, testImage } from './test-fixtures.ts'

const sha256 = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex')

test('image: the same bytes whenever and wherever it is built, and this process as it was', async () => {
  const crypto = createRequire(import.meta.url)('node:crypto') as Record<string, unknown>
  const before = [Date.now, wasm.instantiate, crypto.randomFillSync]
  // The other was built by another process, at another time.
  const other = await testImage()
  const { TZ } = process.env
  process.env.TZ = 'Asia/Tokyo'
  const outside = new Surroundings()
  const started = await startReady(outside)
  process.env.TZ = TZ
  const image = freeze(started, outside)
  expect(sha256(image)).toBe(sha256(other))
  expect(image.length).toBeLessThan(22_000_000)
  expect([Date.now, wasm.instantiate, crypto.randomFillSync]).toEqual(before)

  // What comes out of it is the Postgres that was started.
  const database = await bootPostgres(other)
  expect(stateHash(database)).toBe(stateHash({ instance: started }))
  expect(database.port.outside.libraries).toEqual(outside.libraries)
  expect(database.port.outside.takeRandom()).toEqual(outside.takeRandom())
  database.close()
})
