/** Keeps the positions in a geographic index. After a crash, new reports fill it again. */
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

// Near the equator, a degree has the same length in both directions.
const milesPerDegree = 69.11

function toCoordinates({ x, y }: Point) {
  return { longitude: x / milesPerDegree, latitude: y / milesPerDegree }
}

export async function savePositions(reports: Report[]): Promise<void> {
  const members = reports.map((report) => ({
    member: String(report.driver),
    ...toCoordinates(report),
  }))
  const transaction = cache.multi()
  for (const { key, expiresAtMs } of listKeysToWrite())
    transaction.geoAdd(key, members).pExpireAt(key, expiresAtMs)
  await transaction.exec()
}

/** Examines only the geohash cells around the pickup. */
export async function findDrivers(pickup: Point): Promise<number[]> {
  const circle = { radius: radiusMiles, unit: 'mi' } as const
  const members = await cache.geoSearch(getCurrentKey(), toCoordinates(pickup), circle)
  return members.map(Number)
}
