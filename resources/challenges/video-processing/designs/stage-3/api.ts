import { enqueue, handle } from 'orrery'
import { createVideo } from './lib/videos.ts'

// The upload is confirmed only after the broker has every job. If
// it fails earlier, the client's retry enqueues the jobs again.
handle('upload', async ({ key: video, chunks }: { key: string; chunks: string[] }) => {
  await createVideo(video, chunks.length)
  const jobs = chunks.map((chunk, position) => ({ video, position, chunk }))
  await Promise.all(jobs.map((job) => enqueue('chunks', job, { timeoutMs: 900 })))
  return { video }
})
