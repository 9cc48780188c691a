/** Caches layouts by system and viewport size, so that a system keeps its map from run to run. */
import type { MapLayout } from './layout/layout-types.ts'
import type { MapViewportSize } from './layout/topology.ts'
import type { MapLayoutTask } from './layout.worker.ts'
import LayoutWorker from './layout.worker.ts?worker'

interface LayoutRequest {
  readonly task: MapLayoutTask
  readonly done: (map: MapLayout) => void
}

const maxCacheSize = 60
/**
 * Sizes are rounded down to this step, so that dragging a divider does not request a layout for
 * every pixel.
 */
const stepPx = 20

const cache = new Map<string, MapLayout>()
/** Requests that have not started, oldest first. */
const queue: LayoutRequest[] = []
let current: LayoutRequest | undefined
let worker: Worker | undefined

/** Rounds a viewport to the size for which its map is laid out. */
export const roundMapViewport = ({ width, height }: MapViewportSize): MapViewportSize => ({
  width: Math.max(320, Math.floor(width / stepPx) * stepPx),
  height: Math.max(160, Math.floor(height / stepPx) * stepPx),
})

const getCacheKey = ({ system, stage, basis }: MapLayoutTask): string =>
  JSON.stringify([stage, system, basis])

/** Returns the cached layout, or undefined if it has not been computed. */
export function getCachedMapLayout(task: MapLayoutTask): MapLayout | undefined {
  return cache.get(getCacheKey(task))
}

/**
 * Queues a layout in the worker, which handles one request at a time. Returns a function that
 * cancels the request, because a growing run requests many layouts and only the last one matters.
 */
export function requestMapLayout(task: MapLayoutTask, done: (map: MapLayout) => void): () => void {
  const request = { task, done }
  queue.push(request)
  processNext()
  return () => {
    const index = queue.indexOf(request)
    if (index >= 0) queue.splice(index, 1)
  }
}

function processNext(): void {
  if (current !== undefined) return
  current = queue.shift()
  if (current === undefined) return
  const cached = getCachedMapLayout(current.task)
  if (cached === undefined) getWorker().postMessage(current.task)
  else finish(cached)
}

function finish(map: MapLayout): void {
  const request = current!
  current = undefined
  request.done(map)
  processNext()
}

function getWorker(): Worker {
  if (worker !== undefined) return worker
  worker = new LayoutWorker()
  worker.addEventListener('message', ({ data }: MessageEvent<MapLayout>) => {
    if (cache.size >= maxCacheSize) cache.delete(cache.keys().next().value!)
    cache.set(getCacheKey(current!.task), data)
    finish(data)
  })
  worker.addEventListener('error', () => {
    current = undefined
    processNext()
  })
  return worker
}
