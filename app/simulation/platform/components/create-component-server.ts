import { startCache } from './cache/cache-server.ts'
import { startCdn } from './cdn.ts'
import type { ComponentConfig } from './component-config.ts'
import type { ComponentHost } from './component-host.ts'
import { createBucket, startObjectStore } from './object-store.ts'

export type StartCache = typeof startCache

/** Returns the function that starts each instance of a component during one run. */
export function createComponentServer(
  config: ComponentConfig,
  startCacheServer: StartCache = startCache,
): (host: ComponentHost) => void {
  if (config.kind === 'cache') return (host) => startCacheServer(host, config)
  if (config.kind === 'cdn') return (host) => startCdn(host, config)
  // The bucket outlives the instances, which makes it durable.
  const bucket = createBucket()
  return (host) => startObjectStore(host, config, bucket)
}
