import { db } from 'orrery'
import { batcher } from '../blocks/batcher.ts'
import { retryOnConflict } from './retry-on-conflict.ts'

interface Order {
  key: string
  show: number
}

const orders = 'select distinct * from unnest($1::int[], $2::text[]) as o (show, key)'

// The shows are locked in the order of their IDs, which prevents
// deadlocks between the batches of different instances.
const buyAll = `
  with asked as (
    select show, key, (select seat from tickets t where t.show = a.show and t.key = a.key)
    from (${orders}) a),
  fresh as (select show, key, row_number() over (partition by show order by key) as n
            from asked where seat is null),
  stock as (select * from shows where id = any($1) order by id for update),
  issued as (insert into tickets select show, key, sold + n from fresh join stock on id = show
             where sold + n <= seats returning *),
  counted as (update shows set sold = last
              from (select show, max(seat) as last from issued group by show) i where id = i.show)
  select show, key, seat from issued
  union all select show, key, seat from asked where seat is not null`

const findAll = `select show, key, seat from tickets natural join (${orders}) a`

async function findSeats(sql: string, batch: Order[]): Promise<[string, number][]> {
  if (batch.length === 0) return []
  const { rows } = await db.query(sql, [batch.map(({ show }) => show), batch.map(({ key }) => key)])
  return rows.map(({ show, key, seat }) => [`${show}/${key}`, seat])
}

/** All orders that are waiting share one statement and one commit. */
export const buyInBatches = batcher(50, async (batch: Order[]) => {
  const seats = new Map(await retryOnConflict(() => findSeats(buyAll, batch)))
  // Another instance may have given the last seat to one of these
  // keys while the statement waited for a lock.
  const refused = batch.filter(({ show, key }) => !seats.has(`${show}/${key}`))
  for (const [order, seat] of await findSeats(findAll, refused)) seats.set(order, seat)
  return batch.map(({ show, key }) => ({ seat: seats.get(`${show}/${key}`) ?? null }))
}).add
