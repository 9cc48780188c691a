import { HTTPException } from 'hono/http-exception'
import { metric } from 'orrery'
import { pool } from './database.ts'
import type { SearchQuery, SearchResult } from './types.ts'

// One local statement filters by topic, sorts by rating, and
// tests whether both sources have been loaded.
export async function searchView({ topic, limit }: SearchQuery): Promise<SearchResult[]> {
  const { rows } = await pool.query(
    `select (select count(*) = 2 from backfills where done) as loaded,
       array_to_json(array(
         select json_build_object('id', id, 'title', title, 'price', price,
           'reviewCount', review_count, 'starTotal', star_total)
         from course_view where topic = $1
         order by star_total::float8 / greatest(review_count, 1) desc, id limit $2
       )) as courses`,
    [topic, limit],
  )
  if (!rows[0].loaded) throw new HTTPException(503, { message: 'The view is still loading.' })
  metric.count('rated')
  return rows[0].courses
}

export function parseQuery({ topic, limit = '10' }: Partial<Record<string, string>>): SearchQuery {
  if (topic && /^[1-9]\d?$/.test(limit)) return { topic, limit: Number(limit) }
  throw new HTTPException(400, { message: 'Pass a topic, and optionally a limit from 1 to 99.' })
}
