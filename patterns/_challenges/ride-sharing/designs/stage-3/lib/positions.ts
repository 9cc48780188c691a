/** Keeps the positions in the shared cache. After a crash, new reports fill it again. */
import { log } from 'orrery'
import { createClient } from 'redis'
import { type Point, type Report, radiusMiles } from './model.ts'
import { getCurrentKey, listKeysToWrite } from './windows.ts'

const cache = createClient({
  url: 'redis://cache',
  disableOfflineQueue: true,
  commandOptions: { timeout: 500 },
})
cache.on('error', (error) => log('The cache is unavailable:', error.message))
await cache.connect()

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
