/** Provides the modules that bundled packages load but do not need in a simulated service. */
import { createUnsupportedExports } from './unsupported-api-errors.ts'

const tracingEvents = ['start', 'end', 'asyncStart', 'asyncEnd', 'error']

/** Libraries publish only if a channel has subscribers, and services cannot subscribe. */
export function createDiagnosticsChannelModule(): object {
  return {
    channel: (name: string) => ({ name, hasSubscribers: false, publish(): void {} }),
    tracingChannel: () => ({
      hasSubscribers: false,
      ...Object.fromEntries(tracingEvents.map((name) => [name, { hasSubscribers: false }])),
    }),
  }
}

/** rate-limiter-flexible uses `cluster` only for its cluster limiters. */
export function createClusterModule(): object {
  const advice = 'Increase the `replicas` of the service in lab.ts'
  return {
    ...createUnsupportedExports('cluster', ['fork', 'on', 'setMaxListeners'], advice),
    isPrimary: true,
    isMaster: true,
    isWorker: false,
  }
}

/** Express decompresses only a request that has a `Content-Encoding`. */
export const createZlibModule = (): object =>
  createUnsupportedExports(
    'zlib',
    ['createGunzip', 'createInflate', 'createBrotliDecompress'],
    'Send the body without compression',
  )
