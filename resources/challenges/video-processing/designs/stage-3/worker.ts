import { call, consume } from 'orrery'
import { processChunk } from './lib/process-chunk.ts'
import type { ChunkJob } from './lib/videos.ts'

// With one job for each core, the other jobs stay in the queue,
// where any free worker can take them.
consume('chunks', { concurrency: 2 }, async (job: ChunkJob) => {
  const output = await processChunk(job.chunk, job.position)
  await call('api', 'complete', { ...job, output }, { timeoutMs: 1000 })
})
