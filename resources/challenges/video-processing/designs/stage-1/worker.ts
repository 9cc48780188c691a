import { call, consume } from 'orrery'
import type { Output } from './lib/manifest.ts'
import { runPipeline } from './lib/pipeline.ts'

const options = { timeoutMs: 1000 }

/** Returns null if the video must be rejected. */
async function processVideo(chunks: string[]): Promise<Output[] | null> {
  const outputs: Output[] = []
  for (const [position, chunk] of chunks.entries()) {
    const output = await runPipeline(chunk, position)
    if (output === null) return null
    outputs.push(output)
  }
  return outputs
}

// The job is acknowledged when the handler returns. After an error
// or a crash, the broker delivers it again.
consume('videos', async ({ video, chunks }: { video: string; chunks: string[] }) => {
  const { status } = await call<{ status: string }>('api', 'status', { video }, options)
  if (status !== 'processing') return
  await call('api', 'complete', { video, outputs: await processVideo(chunks) }, options)
})
