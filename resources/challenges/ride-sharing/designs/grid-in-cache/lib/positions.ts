/** A hand-written geographic index, with one hash for each cell of a grid. */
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

const cellMiles = 20

function getCell(x: number, y: number): string {
  return `${Math.floor(x / cellMiles)}:${Math.floor(y / cellMiles)}`
}

export async function savePositions(reports: Report[]): Promise<void> {
  const cells = new Map<string, Record<string, string>>()
  for (const { driver, x, y } of reports) {
    const cell = getCell(x, y)
    if (!cells.has(cell)) cells.set(cell, {})
    cells.get(cell)![driver] = `${x},${y}`
  }
  const transaction = cache.multi()
  for (const { key, expiresAtMs } of listKeysToWrite()) {
    for (const [cell, fields] of cells)
      transaction.hSet(`${key}:${cell}`, fields).pExpireAt(`${key}:${cell}`, expiresAtMs)
  }
  await transaction.exec()
}

/** A cell is wider than the circle, so the corners of the bounding box cover all of its cells. */
export async function findDrivers(pickup: Point): Promise<number[]> {
  const offsets = [-radiusMiles, radiusMiles]
  const cells = offsets.flatMap((dx) => offsets.map((dy) => getCell(pickup.x + dx, pickup.y + dy)))
  const key = getCurrentKey()
  const hashes = await Promise.all(
    [...new Set(cells)].map((cell) => cache.hGetAll(`${key}:${cell}`)),
  )
  const drivers = new Set<number>()
  for (const [driver, position] of hashes.flatMap((hash) => Object.entries(hash))) {
    const [x, y] = position.split(',').map(Number)
    if (Math.hypot(x! - pickup.x, y! - pickup.y) <= radiusMiles) drivers.add(Number(driver))
  }
  return [...drivers]
}
