/** Reads the shipped labs and guides on another core while the main thread opens the window. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { InstallPaths } from '../storage/paths.ts'
import type { LoadedLab } from './lab-folders.ts'
import type { LoadedGuide } from './read-guides.ts'

export interface PreloadedContent {
  readonly labs: readonly LoadedLab[]
  readonly guides?: readonly LoadedGuide[]
}

let preloaded: Promise<PreloadedContent> | undefined

/**
 * The first call starts the thread. If it fails, the result is empty, and the main thread reads the
 * labs and reports any error.
 */
export function preloadLabs(paths: InstallPaths): Promise<PreloadedContent> {
  preloaded ??= readInThread(paths).catch(() => ({ labs: [] }))
  return preloaded
}

async function readInThread({ labReader, patterns }: InstallPaths): Promise<PreloadedContent> {
  const thread = new Worker(labReader, { workerData: patterns, execArgv: [] })
  const [content] = await once(thread, 'message')
  return content
}
