import { db } from 'orrery'
import type { Job } from './chunks.ts'

/**
 * Leases the available chunks that come first in their videos. A
 * lease lasts about twice as long as the work. If the worker crashes,
 * the lease expires, and the chunk is available again.
 */
export async function claimChunks(limit: number) {
  const { rows } = await db.query<Job>(
    `update chunks set leased_until = now() + interval '1.5 s'
     where status = 'processing' and arrival = any(array(
       select arrival from chunks where status = 'processing' and leased_until < now()
       order by position, arrival limit $1 for update skip locked))
     returning video, position, chunk`,
    [limit],
  )
  return rows
}
