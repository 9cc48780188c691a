/** Provides the modules that bundled packages load but do not need in a simulated service. */

import type { ServiceInstance } from '../../engine/instances/instance.ts'
import { warnAtRunningCode } from '../report-refusal.ts'
import type { BuiltinModuleContext } from './module-context.ts'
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

/** Express and axios decompress only a body that has a `Content-Encoding`. */
export const createZlibModule = (): object => ({
  ...createUnsupportedExports(
    'zlib',
    ['createGunzip', 'createUnzip', 'createInflate', 'createBrotliDecompress'],
    'Send the body without compression',
  ),
  constants: {},
})

/** The variables come from lab.ts, so a service that has none probably misses those of its file. */
export function warnIfEnvironmentIsEmpty({ service }: ServiceInstance, reader: string): void {
  if (Object.keys(service.env ?? {}).length > 0) return
  warnAtRunningCode(
    `In the simulation, ${reader} reads no file. Set the variables in lab.ts, as in ${service.name}: { env: { PORT: '3000' } }.`,
  )
}

/** Replaces `node:fs` for dotenv. The variables are already set, so its file is empty. */
export const createEnvFileModule = ({ instance }: BuiltinModuleContext): object => ({
  readFileSync(): string {
    warnIfEnvironmentIsEmpty(instance, 'dotenv')
    return ''
  },
})
