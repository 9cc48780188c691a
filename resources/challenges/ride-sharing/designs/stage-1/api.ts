import { call, db, handle } from 'orrery'
import { fareCents, noMatch, type Point, type RideRequest } from './lib/model.ts'
import { readBusyDrivers } from './lib/rides.ts'
import { findDrivers, lockDrivers, savePosition } from './lib/stored-positions.ts'

handle('locate', savePosition)

handle('nearby', async (pickup: Point) => {
  const drivers = await findDrivers(pickup)
  const busy = await readBusyDrivers(drivers)
  return { drivers: drivers.filter((driver) => !busy.includes(driver)) }
})

// This is not idempotent yet: a retry would start a second ride.
handle('request', (request: RideRequest) =>
  db.transaction(async (tx) => {
    const drivers = await lockDrivers(tx, request)
    // This statement takes a new snapshot, so it sees the rides
    // of the transactions that held the locks before.
    const { rows } = await tx.query(
      `insert into rides select $1, $2, candidate from unnest($3::int[]) as candidate
       where not exists (select from rides where driver = candidate and status = 'active')
       limit 1 returning id as ride, driver`,
      [crypto.randomUUID(), request.rider, drivers],
    )
    return rows[0] ?? noMatch
  }),
)

// After a crash between these two steps, only the client's retry
// would charge the ride.
handle('finish', async ({ ride }: { ride: string }) => {
  const sql = "update rides set status = 'finished' where id = $1 returning rider"
  const { rows } = await db.query(sql, [ride])
  const charge = { key: ride, customer: rows[0].rider, cents: fareCents }
  await call('payments', 'charge', charge, { timeoutMs: 800 })
  return {}
})
