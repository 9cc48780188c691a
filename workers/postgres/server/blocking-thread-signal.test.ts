import { Worker } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { BlockingThreadSignal } from './blocking-thread-signal.ts'

test('ignores a stale wake-up from the previous signal', async () => {
  const shared = new Int32Array(new SharedArrayBuffer(8))
  const signal = new BlockingThreadSignal(shared)
  // The worker first causes a spurious wake-up, as a late notification would, and sets the signal
  // only afterward.
  const program = `
    const { workerData: shared } = require('node:worker_threads')
    while (Atomics.notify(shared, 0) === 0);
    setTimeout(() => {
      shared[1] = 1
      Atomics.store(shared, 0, 1)
      Atomics.notify(shared, 0)
    }, 50)`
  const worker = new Worker(program, { eval: true, workerData: shared })
  signal.take()
  expect([...shared]).toEqual([0, 1])
  await worker.terminate()
})
