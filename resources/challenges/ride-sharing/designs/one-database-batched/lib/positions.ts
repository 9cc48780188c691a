/** Stores the positions in the database. All waiting reports share one statement. */
import { db } from 'orrery'
import { batcher } from '../blocks/batcher.ts'
import { maxPositionAgeMs, type Point, type Report, radiusMiles } from './model.ts'

await db.migrate(`
  create table positions (
    driver int primary key, place point not null, reported_ms bigint not null);
  create index on positions using gist (place)`)

const writes = batcher(20, async (batches: Report[][]) => {
  const latest = new Map(batches.flat().map((report) => [report.driver, report]))
  await db.query(
    `insert into positions select driver, point(x, y), $2
     from json_to_recordset($1::text::json) as r (driver int, x float8, y float8) order by driver
     on conflict (driver) do update set place = excluded.place, reported_ms = excluded.reported_ms`,
    [JSON.stringify([...latest.values()]), Date.now()],
  )
  return batches.map(() => undefined)
})

export const savePositions = writes.add

export async function findDrivers({ x, y }: Point): Promise<number[]> {
  const { rows } = await db.query(
    'select driver from positions where place <@ circle(point($1, $2), $3) and reported_ms >= $4',
    [x, y, radiusMiles, Date.now() - maxPositionAgeMs],
  )
  return rows.map(({ driver }) => driver)
}
