import { db, random } from 'orrery'
import { type Match, noMatch, type RideRequest } from './model.ts'
import './rides.ts'

await db.migrate("create unique index on rides (driver) where status = 'active'")

/**
 * The key is the ID of the ride, so a repeated request finds it.
 * The unique index decides between requests for the same driver.
 * The loser tries again, because another driver may be free.
 */
export async function match({ key, rider }: RideRequest, drivers: number[]): Promise<Match> {
  for (let attempt = 0; attempt < 5; attempt++) {
    const { rows } = await db.query(
      "select id, driver from rides where id = $1 or (driver = any($2) and status = 'active')",
      [key, drivers],
    )
    const known = rows.find(({ id }) => id === key)
    if (known !== undefined) return { ride: key, driver: known.driver }

    const busy = new Set(rows.map(({ driver }) => driver))
    const free = drivers.filter((driver) => !busy.has(driver))
    if (free.length === 0) return noMatch

    // A random choice keeps a crowd from competing for one driver.
    const driver = random.pick(free)
    const { rowCount } = await db.query(
      'insert into rides (id, rider, driver) values ($1, $2, $3) on conflict do nothing',
      [key, rider, driver],
    )
    if (rowCount === 1) return { ride: key, driver }
  }
  throw new Error('Too many riders are competing for these drivers.')
}
