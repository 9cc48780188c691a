/** A waiting room in one table. Concurrent requests share a statement. */
import { db, every, log } from 'orrery'
import { batcher } from '../blocks/batcher.ts'
import type { Order } from './shows.ts'

await db.migrate(`
  create table buyers (key text primary key, position serial);
  create table room (admitted int not null, advanced_at timestamptz not null);
  insert into room values (0, '-infinity')`)

const listKeys = (batch: Order[]): string[] => batch.map(({ key }) => key)

export const join = batcher(200, async (batch: Order[]) => {
  const sql = 'insert into buyers (key) select unnest($1::text[]) on conflict do nothing'
  await db.query(sql, [listKeys(batch)])
  return batch.map(() => ({}))
}).add

export const getAdmission = batcher(200, async (batch: Order[]) => {
  const { rows } = await db.query(
    `select key, case when position <= admitted then 'admitted' else 'waiting' end as status
     from buyers, room where key = any($1)`,
    [listKeys(batch)],
  )
  const statuses = new Map<string, string>(rows.map(({ key, status }) => [key, status]))
  return batch.map(({ key }) => ({ status: statuses.get(key) ?? null }))
}).add

every(500, async () => {
  try {
    await db.query(
      `update room set advanced_at = now(),
         admitted = least(admitted + 7, (select last_value from buyers_position_seq))
       where advanced_at < now() - interval '400 ms'`,
    )
  } catch (error) {
    log('Admission will resume:', (error as Error).message)
  }
})
