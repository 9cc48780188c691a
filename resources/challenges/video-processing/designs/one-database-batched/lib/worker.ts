import { log, random, sleep } from 'orrery'
import { storeOutput } from './chunks.ts'
import { claimChunks } from './claim-chunks.ts'
import { processChunk } from './process-chunk.ts'

// The fourth core stays free for requests.
const cores = 3
const running = new Set<Promise<void>>()

// A job that fails is handed out again when its lease expires.
const logFailure = (error: Error) => log('The worker will retry:', error.message)

/**
 * Claims one job for each free core, so that no job waits for the
 * CPU. Returns whether the queue had enough jobs.
 */
async function fillCores(): Promise<boolean> {
  const limit = cores - running.size
  const jobs = await claimChunks(limit)
  for (const job of jobs) {
    const task: Promise<void> = processChunk(job.chunk, job.position)
      .then((output) => storeOutput(job, output))
      .catch(logFailure)
      .finally(() => running.delete(task))
    running.add(task)
  }
  return jobs.length === limit
}

async function runWorker(): Promise<never> {
  for (;;) {
    const hasBacklog = (await fillCores().catch(logFailure)) === true
    if (!hasBacklog) await sleep(random.integer(500, 900))
    else if (running.size === cores) await Promise.race(running)
  }
}

void runWorker()
