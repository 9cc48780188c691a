/** Reads the shipped labs on another core while the main thread opens the window. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { InstallPaths } from '../storage/paths.ts'
import type { LoadedLab } from './lab-folders.ts'

let preloaded: Promise<readonly LoadedLab[]> | undefined

/**
 * The first call starts the thread. If it fails, the result is empty, and the main thread reads the
 * labs and reports any error.
 */
export function preloadLabs(paths: InstallPaths): Promise<readonly LoadedLab[]> {
  preloaded ??= readInThread(paths).catch(() => [])
  return preloaded
}

async function readInThread({ labReader, patterns }: InstallPaths): Promise<LoadedLab[]> {
  const thread = new Worker(labReader, { workerData: patterns, execArgv: [] })
  const [labs] = await once(thread, 'message')
  return labs
}
