/** Keeps all positions in the memory of every instance. */
import { call, every, handle, instances, log, self } from 'orrery'
import { maxPositionAgeMs, type Point, type Report, radiusMiles } from './model.ts'

type Position = [driver: number, x: number, y: number, reportedMs: number]

const positions = new Map<number, Position>()
const unsent: Position[] = []
const peers = instances(self.service).filter((name) => name !== self.instance)

/** The newest report wins, so the order of arrival is irrelevant. */
function merge(received: Position[]): void {
  for (const position of received) {
    const known = positions.get(position[0])
    if (known === undefined || known[3] < position[3]) positions.set(position[0], position)
  }
}

const logFailure = (error: Error) => log('A peer is unavailable:', error.message)

handle('mergePositions', merge)
handle('listPositions', () => [...positions.values()])

// A restarted instance would overlook drivers, so searches wait
// until it has copied the positions of its peers.
const restored = Promise.all(
  peers.map((peer) =>
    call<Position[]>(peer, 'listPositions', {}, { timeoutMs: 500 }).then(merge, logFailure),
  ),
)

// A lost batch is not sent again, because the next reports
// replace it within a second.
every(250, () => {
  if (unsent.length === 0) return
  const batch = unsent.splice(0)
  for (const peer of peers)
    call(peer, 'mergePositions', batch, { timeoutMs: 500 }).catch(logFailure)
})

export async function savePositions(reports: Report[]): Promise<void> {
  for (const { driver, x, y } of reports) {
    const position: Position = [driver, x, y, Date.now()]
    positions.set(driver, position)
    unsent.push(position)
  }
}

/** Returns the nearby drivers, and removes expired positions. */
export async function findDrivers(pickup: Point): Promise<number[]> {
  await restored
  const oldestMs = Date.now() - maxPositionAgeMs
  const drivers: number[] = []
  for (const [driver, x, y, reportedMs] of positions.values()) {
    if (reportedMs < oldestMs) positions.delete(driver)
    else if (Math.hypot(x - pickup.x, y - pickup.y) <= radiusMiles) drivers.push(driver)
  }
  return drivers
}
