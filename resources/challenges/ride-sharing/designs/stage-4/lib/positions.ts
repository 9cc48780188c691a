/** Keeps the positions in a geographic index. After a crash, new reports fill it again. */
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
