import { call } from 'orrery'
import { type Output, resolutions } from './manifest.ts'

const options = { timeoutMs: 1000 }

async function getToken(method: string, request: object): Promise<string> {
  return (await call<{ token: string }>('media', method, request, options)).token
}

/**
 * Returns null if the chunk is prohibited. Moderation is cheap,
 * so it runs first. Every step is safe to repeat.
 */
export async function runPipeline(chunk: string, position: number): Promise<Output | null> {
  const { allowed } = await call<{ allowed: boolean }>('media', 'moderate', { chunk }, options)
  if (!allowed) return null
  const renditions: Output['renditions'] = {}
  for (const resolution of resolutions)
    renditions[resolution] = await getToken('transcode', { chunk, resolution })
  const subtitles = await getToken('transcribe', { chunk })
  const thumbnail = position === 0 ? await getToken('thumbnail', { chunk }) : null
  return { thumbnail, subtitles, renditions }
}
