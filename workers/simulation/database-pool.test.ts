// @module-tag slow
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, test, vi } from 'vitest'
import type { PreparedDatabase } from '../../app/simulation/postgres/prepared-database.ts'
import { PgMessageWriter } from '../../app/simulation/postgres/wire/message-writer.ts'
import { executeSqlAsText } from '../../app/simulation/postgres/wire/query-as-text.ts'
import type { PostgresTransport } from '../../app/simulation/postgres/wire/transport-interface.ts'
import * as realm from '../../app/simulation/session/realm-api.ts'
import { createSuiteFolder } from '../../tests/support/temporary-files.ts'
import { loadTestPostgresImage } from '../postgres/embedded/test-fixtures.ts'
import { isRunProblem } from './compile-lab.ts'
import { DatabasePool } from './database-pool.ts'

const folder = createSuiteFolder('orrery-pool-')
const image = path.join(folder, 'image.bin')
beforeAll(async () => writeFileSync(image, await loadTestPostgresImage()))

test('reuses cached databases and supports runs that exceed the cache size', async () => {
  // Ignore the memory used to build the image, so that memory pressure evicts nothing.
  const rss = vi.spyOn(process.memoryUsage, 'rss').mockReturnValue(0)
  const pool = new DatabasePool(image)
  const run = async (...names: string[]) => {
    const plans = names.map((name) => ({
      name,
      services: [name],
      isShared: false,
      extensions: [],
      poolSize: 4,
    }))
    const prepared = await pool.prepare(realm, plans, { migrations: [] })
    if (isRunProblem(prepared)) throw new Error(prepared.message)
    await pool.restore(prepared, 1)
    return prepared
  }
  const [order] = await run('order', 'shipping')
  await run('a', 'b', 'c', 'd')
  // The oldest database is requested again, together with one that exceeds the cache size.
  expect((await run('order', 'parcels'))[0]).toBe(order)
  expect(await run('1', '2', '3', '4', '5', '6', '7')).toHaveLength(7)
  rss.mockRestore()
})

test('hands over an empty database and gives the next run a different one', async () => {
  const pool = new DatabasePool(image)
  const plan = { name: 'order', services: ['order'], isShared: false, extensions: [], poolSize: 4 }
  const migrations = [{ service: 'order', sql: 'create table orders (id int)', line: 1 }]
  const limits = { rows: 9, bytes: 999, cellBytes: 99 }
  const hasTable = (port: PostgresTransport) =>
    executeSqlAsText(port, new PgMessageWriter(port), 'select * from public.orders', limits)
      .error === null
  const prepare = async () =>
    (await pool.prepare(realm, [plan], { migrations })) as PreparedDatabase[]
  // Freeze the clock so that preparation counts as fast on any machine.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0)
  const ended = await prepare()
  clock.mockRestore()
  const { port } = await pool.takeEmpty(ended)
  expect(port).toBe(ended[0]!.port)
  expect(hasTable(port)).toBe(false)
  const [next] = await prepare()
  expect(next!.port).not.toBe(port)
  expect(hasTable(next!.port)).toBe(true)
})
