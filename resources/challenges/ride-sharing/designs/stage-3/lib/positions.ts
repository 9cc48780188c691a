/** Keeps the positions in the shared cache. After a crash, new reports fill it again. */
import { createClient } from 'redis'
import { type Point, type Report, radiusMiles } from './model.ts'
import { getCurrentKey, listKeysToWrite } from './windows.ts'

const cache = createClient({
  url: 'redis://cache',
  // Without rejectInFlight, the timeout does not cover the reply.
  commandOptions: { timeout: 500, rejectInFlight: true },
})
cache.on('error', (error) => console.error('The cache is unavailable:', error.message))
// Without await, the service also starts while the cache is down.
cache.connect().catch(console.error)

export async function savePositions(reports: Report[]): Promise<void> {
  const fields = Object.fromEntries(reports.map(({ driver, x, y }) => [driver, `${x},${y}`]))
  const transaction = cache.multi()
  for (const { key, expiresAtMs } of listKeysToWrite())
    transaction.hSet(key, fields).pExpireAt(key, expiresAtMs)
  await transaction.exec()
}

/** Reads every position, which is affordable only for a small fleet. */
export async function findDrivers(pickup: Point): Promise<number[]> {
  const drivers: number[] = []
  for (const [driver, position] of Object.entries(await cache.hGetAll(getCurrentKey()))) {
    const [x, y] = position.split(',').map(Number)
    if (Math.hypot(x! - pickup.x, y! - pickup.y) <= radiusMiles) drivers.push(Number(driver))
  }
  return drivers
}
