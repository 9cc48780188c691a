import { db, enqueue, handle } from 'orrery'
import { createCdnClient } from 'orrery/storage'
import { getFileKey, getSegmentKey, objects } from './lib/storage.ts'
import { createVideo, readOutputs } from './lib/videos.ts'

const cdn = createCdnClient('cdn')

/** One job is enough for a video of any length, because the splitter creates the others. */
async function acceptVideo(video: string, chunks: string[] | null) {
  await createVideo(video, chunks?.length ?? null)
  await enqueue('videos', { video, chunks }, { timeoutMs: 900 })
  return { video }
}

handle('upload', ({ key, chunks }: { key: string; chunks: string[] }) => acceptVideo(key, chunks))

handle('createUpload', ({ key }: { key: string }) => ({
  url: objects.getSignedUrl('PUT', getFileKey(key), { expiresInSeconds: 900 }),
}))

// The check transfers only the metadata of the file.
handle('completeUpload', async ({ key }: { key: string }) => {
  const file = await objects.head(getFileKey(key))
  return file === null ? { video: null } : acceptVideo(key, null)
})

handle('playback', async ({ video }: { video: string }) => {
  const outputs = await readOutputs(video)
  const urls = outputs?.map((_, position) => cdn.getUrl(getSegmentKey(video, position)))
  return { urls: urls ?? null }
})

// The splitter reports here after it has read a file.
handle('setChunkCount', async ({ video, count }: { video: string; count: number }) => {
  await db.query('update videos set chunk_count = $2 where id = $1', [video, count])
})
