import { call } from 'orrery'
import { processChunk } from './process-chunk.ts'
import { getSegmentKey, objects } from './storage.ts'
import type { ChunkJob } from './videos.ts'

/** A segment never changes, so the CDN can keep it for a long time. */
const segmentOptions = { sizeBytes: 6_000_000, cacheControl: 'max-age=86400' }

/** The segment is stored first, so a ready video has all of its segments. */
export async function runJob(job: ChunkJob): Promise<void> {
  const output = await processChunk(job.chunk, job.position)
  if (output !== null) {
    const key = getSegmentKey(job.video, job.position)
    await objects.put(key, output.renditions['720p']!, segmentOptions)
  }
  await call('api', 'complete', { ...job, output }, { timeoutMs: 1000 })
}
