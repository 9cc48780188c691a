import type { CallError } from 'orrery'
import type { Output } from './manifest.ts'
import { runPipeline } from './pipeline.ts'

/**
 * Returns null if the chunk is prohibited or corrupt. Corruption
 * is permanent, so a retry would only delay other videos. Any
 * other error can be temporary, and it must not reject the video.
 */
export async function processChunk(chunk: string, position: number): Promise<Output | null> {
  try {
    return await runPipeline(chunk, position)
  } catch (error) {
    if ((error as CallError).cause?.code === 'corrupt') return null
    throw error
  }
}
