import { call, consume, enqueue } from 'orrery'
import { getFileKey, objects } from './lib/storage.ts'

interface VideoJob {
  video: string
  /** Null if the video was uploaded as a file. */
  chunks: string[] | null
}

const maxShortChunks = 10
const options = { timeoutMs: 1000 }

async function splitFile(video: string): Promise<string[]> {
  const file = await objects.get(getFileKey(video))
  if (file === null) throw new Error(`The file of video ${video} is missing.`)
  const chunks: string[] = JSON.parse(file.body)
  await call('api', 'setChunkCount', { video, count: chunks.length }, options)
  return chunks
}

// A job mostly waits for its file, so one core can run many.
consume('videos', { concurrency: 10 }, async (job: VideoJob) => {
  const { video } = job
  const chunks = job.chunks ?? (await splitFile(video))
  const queue = chunks.length > maxShortChunks ? 'bulk-chunks' : 'chunks'
  for (const [position, chunk] of chunks.entries())
    await enqueue(queue, { video, position, chunk }, options)
})
