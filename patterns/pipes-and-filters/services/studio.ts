// Each filter is a service that reads from one pipe and writes
// to the next, as encode.ts does. The publisher joins the three
// branches.
//
//   studio -+-> transcode -> encode -+-> publisher
//           +-> subtitles -----------+
//           +-> compliance ----------+
import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { metric } from 'orrery'
import { consume, publish } from './lib/messaging.ts'
import type { Video } from './lib/pipeline.ts'
import { branches, usePipes } from './lib/topology.ts'

usePipes('uploads', ...branches)

const app = new Hono()

// This handler is the pipeline's data source. The client
// receives its response only after the broker has stored the
// upload. The client chooses the video's ID, so a retry after
// a timeout does not create a second video. Other content needs
// another ID, or the publisher could mix the results of both.
app.post('/videos', async (c) => {
  const { videoId, audio } = (await c.req.json<Video>().catch(() => null)) ?? {}
  if (typeof videoId !== 'string' || videoId.length > 64 || typeof audio !== 'string')
    return c.text('Send videoId (at most 64 characters) and audio as strings.', 400)
  try {
    const timeout = sleep(1_000).then(() => Promise.reject(new Error('The broker is too slow.')))
    await Promise.race([publish('', 'uploads', { videoId, audio }), timeout])
  } catch (error) {
    console.warn(`The upload of ${videoId} failed: ${error}`)
    return c.text('The upload was not confirmed. Send it again.', 503)
  }
  metric.count('uploaded')
  return c.json({ videoId }, 202)
})

// Chunking takes 5 ms of CPU time. Each branch receives a copy
// in its own queue, so a slow branch does not delay the others.
void consume('uploads', { prefetch: 1 }, async (video: Video) => {
  await publish('video.chunked', '', video)
  metric.count('chunked')
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
