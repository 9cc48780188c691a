import { HTTPException } from 'hono/http-exception'
import { metric } from 'orrery'
import { pool } from './database.ts'
import type { SearchQuery, SearchResult } from './types.ts'

// One local statement filters by topic and sorts by rating.
export async function searchView({ topic, limit }: SearchQuery): Promise<SearchResult[]> {
  const { rows } = await pool.query(
    `select id, title, price, review_count as "reviewCount", star_total as "starTotal"
     from course_view where topic = $1
     order by star_total::float8 / greatest(review_count, 1) desc, id limit $2`,
    [topic, limit],
  )
  metric.count('rated')
  return rows
}

export function parseQuery({ topic, limit = '10' }: Partial<Record<string, string>>): SearchQuery {
  if (topic && /^[1-9]\d?$/.test(limit)) return { topic, limit: Number(limit) }
  throw new HTTPException(400, { message: 'Pass a topic, and optionally a limit from 1 to 99.' })
}
