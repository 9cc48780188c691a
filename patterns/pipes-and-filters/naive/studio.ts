import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { metric } from 'orrery'
import { publish } from './lib/messaging.ts'
import { startWorker } from './lib/monolith.ts'
import type { Video } from './lib/pipeline.ts'
import { usePipes } from './lib/topology.ts'

usePipes('jobs')

const app = new Hono()

app.post('/videos', async (c) => {
  const { videoId, audio } = (await c.req.json<Video>().catch(() => null)) ?? {}
  if (typeof videoId !== 'string' || videoId.length > 64 || typeof audio !== 'string')
    return c.text('Send videoId (at most 64 characters) and audio as strings.', 400)
  try {
    const timeout = sleep(1_000).then(() => Promise.reject(new Error('The broker is too slow.')))
    await Promise.race([publish('', 'jobs', { videoId, audio }), timeout])
  } catch (error) {
    console.warn(`The upload of ${videoId} failed: ${error}`)
    return c.text('The upload was not confirmed. Send it again.', 503)
  }
  metric.count('uploaded')
  return c.json({ videoId }, 202)
})

// Every machine takes whole videos from `jobs` and runs all of
// the steps. Only the `transcode` machine has a GPU.
startWorker({ hasGpu: false })

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
