import { renameSync } from 'node:fs'
import { rename } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'

const isTransient = (error: unknown): boolean =>
  ['EPERM', 'EACCES', 'EBUSY'].includes((error as NodeJS.ErrnoException).code ?? '')
const defaultDelaysMs = process.platform === 'win32' ? [10, 20, 50, 100, 200, 400, 800] : []

/**
 * Renames a file or folder. On Windows, a virus scanner or indexer can hold a new file open for a
 * moment, so the operation is retried there for about 1.5 seconds.
 */
export async function renameWithRetries(
  from: string,
  to: string,
  delaysMs: readonly number[] = defaultDelaysMs,
): Promise<void> {
  for (const delayMs of delaysMs) {
    try {
      return await rename(from, to)
    } catch (error) {
      if (!isTransient(error)) throw error
      await sleep(delayMs)
    }
  }
  return rename(from, to)
}

/** Like {@link renameWithRetries}, but it blocks the thread while it waits. */
export function renameWithRetriesSync(
  from: string,
  to: string,
  delaysMs: readonly number[] = defaultDelaysMs,
): void {
  try {
    renameSync(from, to)
  } catch (error) {
    if (!isTransient(error) || delaysMs.length === 0) throw error
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delaysMs[0])
    renameWithRetriesSync(from, to, delaysMs.slice(1))
  }
}
