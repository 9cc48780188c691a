import { db } from 'orrery'

export interface Offer {
  id: number
  category: number
  price: number
  title: string
}

await db.migrate(`
  create table offers (
    id int primary key, category int not null, price int not null, title text not null);
  create index on offers (category, price)`)

export async function importOffers({ offers }: { offers: Offer[] }) {
  await db.query(
    `insert into offers select * from jsonb_populate_recordset(null::offers, $1::text::jsonb)
     on conflict do nothing`,
    [JSON.stringify(offers)],
  )
  return {}
}

/** A result may be 2 s old, so a read replica can serve it. */
export async function searchOffers({ category, minPrice }: { category: number; minPrice: number }) {
  const sql = `select id, price, title from offers
               where category = $1 and price >= $2 order by price limit 20`
  const replica = await db.queryReplica<Offer>(sql, [category, minPrice]).catch(() => null)
  if (replica !== null && replica.lagMs < 1500) return replica.rows
  return (await db.query<Offer>(sql, [category, minPrice])).rows
}
