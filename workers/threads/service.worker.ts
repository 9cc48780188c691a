/**
 * The thread of one instance. It has its own realm, which contains only the service code and the
 * SDK.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { withDrain } from '../simulation/drain-microtasks.ts'
import { openRealm } from '../simulation/realm.ts'
import { wallClock } from './clock.ts'
import type { ServiceData } from './thread-data.ts'

/** The thread yields to receive messages at least this often. */
const sliceMs = 10

withDrain((drain) => {
  const port = parentPort!
  const { realm: file, database, origin, ...data } = workerData as ServiceData
  const { api, makeFunction } = openRealm(file)
  const createPoster = (to: { postMessage: typeof port.postMessage }) => {
    return api.guardHostFunction((bytes: Uint8Array<ArrayBuffer>) =>
      to.postMessage(bytes, [bytes.buffer]),
    )
  }
  const runtime = api.makeStation({
    ...data,
    clock: api.guardHostFunction(wallClock(origin)),
    drain,
    post: createPoster(port),
    askDatabase: database === null ? null : createPoster(database),
    makeFunction,
  })
  let timer: NodeJS.Timeout | undefined
  let isQueued = false
  const runIteration = () => {
    isQueued = false
    runtime.processor.slice()
    const dueUs = runtime.pump(sliceMs)
    clearTimeout(timer)
    if (runtime.finished || dueUs === Number.POSITIVE_INFINITY) return
    if (dueUs > 0) timer = setTimeout(runIteration, Math.min(2 ** 31 - 1, Math.ceil(dueUs / 1000)))
    else scheduleIteration()
  }
  const scheduleIteration = () => {
    if (!isQueued) setImmediate(runIteration)
    isQueued = true
  }
  process.on('unhandledRejection', (reason) => {
    runtime.uncaught(reason, runtime.instance, true)
  })
  port.on('message', (bytes: Uint8Array) => {
    runtime.hear(bytes)
    scheduleIteration()
  })
  database?.on('message', (bytes: Uint8Array) => {
    runtime.database!.hear(bytes)
    scheduleIteration()
  })
  scheduleIteration()
})
