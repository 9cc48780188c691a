/** The thread of one instance: a realm of its own, with nothing but its code and the words. */
import { parentPort, workerData } from 'node:worker_threads'
import { withDrain } from '../simulation/drain-microtasks.ts'
import { openRealm } from '../simulation/realm.ts'
import { wallClock } from './clock.ts'
import type { ServiceData } from './thread-data.ts'

/** Between two looks for messages, ms. */
const sliceMs = 10

withDrain((drain) => {
  const port = parentPort!
  const { realm: file, database, origin, ...data } = workerData as ServiceData
  const { api, makeFunction } = openRealm(file)
  const poster = (to: { postMessage: typeof port.postMessage }) => {
    return api.guardHostFunction((bytes: Uint8Array<ArrayBuffer>) =>
      to.postMessage(bytes, [bytes.buffer]),
    )
  }
  const station = api.makeStation({
    ...data,
    clock: api.guardHostFunction(wallClock(origin)),
    drain,
    post: poster(port),
    askDatabase: database === null ? null : poster(database),
    makeFunction,
  })
  let timer: NodeJS.Timeout | undefined
  let isQueued = false
  const go = () => {
    isQueued = false
    station.processor.slice()
    const dueUs = station.pump(sliceMs)
    clearTimeout(timer)
    if (station.finished || dueUs === Number.POSITIVE_INFINITY) return
    if (dueUs > 0) timer = setTimeout(go, Math.min(2 ** 31 - 1, Math.ceil(dueUs / 1000)))
    else later()
  }
  const later = () => {
    if (!isQueued) setImmediate(go)
    isQueued = true
  }
  process.on('unhandledRejection', (reason) => {
    station.uncaught(reason, station.instance, true)
  })
  port.on('message', (bytes: Uint8Array) => {
    station.hear(bytes)
    later()
  })
  database?.on('message', (bytes: Uint8Array) => {
    station.database!.hear(bytes)
    later()
  })
  later()
})
