import { db } from 'orrery'
import { batcher } from '../blocks/batcher.ts'

/** All searches that are waiting share one statement. */
export const searchInBatches = batcher(
  10,
  async (batch: { category: number; minPrice: number }[]) => {
    const { rows } = await db.query<{ page: unknown[] }>(
      `select (select coalesce(json_agg(found), '[]') from (
       select id, price, title from offers
       where category = wanted and price >= lowest order by price limit 20) found) as page
     from unnest($1::int[], $2::int[]) with ordinality as searches (wanted, lowest, n) order by n`,
      [batch.map(({ category }) => category), batch.map(({ minPrice }) => minPrice)],
    )
    return rows.map(({ page }) => page)
  },
).add
