/** Stores the latest position of each driver in the database. */
import { db, type Queryable } from 'orrery'
import { maxPositionAgeMs, type Point, type Report, radiusMiles } from './model.ts'

await db.migrate(`
  create table positions (
    driver int primary key, place point not null, reported_ms bigint not null)`)

export async function savePosition({ driver, x, y }: Report) {
  await db.query(
    `insert into positions values ($1, point($2, $3), $4) on conflict (driver)
     do update set place = excluded.place, reported_ms = excluded.reported_ms`,
    [driver, x, y, Date.now()],
  )
  return {}
}

const nearby = `
  select driver from positions where place <-> point($1, $2) <= $3 and reported_ms >= $4
  order by driver`

async function selectDrivers(client: Queryable, sql: string, { x, y }: Point): Promise<number[]> {
  const { rows } = await client.query(sql, [x, y, radiusMiles, Date.now() - maxPositionAgeMs])
  return rows.map(({ driver }) => driver)
}

/** Returns the nearby drivers, whether or not they are free. */
export const findDrivers = (pickup: Point) => selectDrivers(db, nearby, pickup)

/** Locking in the order of the IDs prevents deadlocks. */
export const lockDrivers = (tx: Queryable, pickup: Point) =>
  selectDrivers(tx, `${nearby} for update`, pickup)
