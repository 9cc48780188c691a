import { AsyncLocalStorage } from 'node:async_hooks'
import PQueue from 'p-queue'
import { abortAfter, fail, settle, wait } from './support.ts'

export async function probe() {
  const queue = new PQueue({ concurrency: 1, interval: 50, intervalCap: 2 })
  const start = Date.now()
  const events: string[] = []
  const record = (name: string) => events.push(`${name} at ${Date.now() - start} ms`)
  queue.addEventListener('idle', () => record('idle'))
  for (const priority of [0, 1, 5, 3, 2]) {
    void queue.add(() => wait(7).then(() => record(`priority ${priority}`)), { priority })
  }
  await queue.onIdle()

  const paused = new PQueue({ concurrency: 2, autoStart: false })
  const results = Promise.all([
    settle(paused.add(() => wait(100), { timeout: 10 })),
    settle(paused.add(() => wait(100), { signal: abortAfter(25) })),
    settle(paused.add(fail)),
    paused.addAll([() => 1, async () => 2]),
  ])
  await wait(5)
  const sizes = [paused.size, paused.pending]
  sizes.push(paused.start().size, paused.pending)

  // The second task starts when the first one ends, but it keeps the context of its own caller.
  const storage = new AsyncLocalStorage<string>()
  const serial = new PQueue({ concurrency: 1 })
  const callers = await Promise.all(
    ['first', 'second'].map((name) =>
      storage.run(name, () => serial.add(() => storage.getStore())),
    ),
  )
  return { events, sizes, results: await results, callers }
}
