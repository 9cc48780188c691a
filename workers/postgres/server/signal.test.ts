import { Worker } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { Signal } from './signal.ts'

test('signal: the end of the one before wakes nobody for good', async () => {
  const shared = new Int32Array(new SharedArrayBuffer(8))
  const signal = new Signal(shared)
  // Wakes whoever sleeps, as a signal does that was seen before it had; only then it is set.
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
