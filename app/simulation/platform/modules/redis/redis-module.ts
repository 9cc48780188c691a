/** Implements the `redis` package with a connection to a cache component. */
import { hashScript } from '../../components/cache/script-cache.ts'
import { getHostFunctions } from '../../globals/install-globals.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { createUnsupportedError } from '../unsupported-api-errors.ts'
import { createRedisClientClass } from './client.ts'
import { ClientConnection, type ClientEvents } from './client-connection.ts'
import { createRedisErrors } from './errors.ts'

const refuse = (name: string, advice: string) => (): never => {
  throw createUnsupportedError(`${name}()`, advice)
}

export function createRedisModule(context: BuiltinModuleContext): object {
  const errors = createRedisErrors()
  const RedisClient = createRedisClientClass(
    context.loadModule('events').EventEmitter as new () => ClientEvents,
    errors,
    (settings, events) => new ClientConnection(context, errors, settings, events),
  )
  return {
    createClient: (options?: unknown) => new RedisClient(options),
    createClientPool: refuse('createClientPool', 'Open another connection with duplicate().'),
    createCluster: refuse('createCluster', 'Declare several caches, and use a client for each.'),
    createSentinel: refuse('createSentinel', 'A cache has one instance, so use createClient().'),
    defineScript: (script: { SCRIPT: string }) => ({
      ...script,
      SHA1: hashScript(getHostFunctions(), script.SCRIPT),
    }),
    GEO_REPLY_WITH: { DISTANCE: 'WITHDIST', HASH: 'WITHHASH', COORDINATES: 'WITHCOORD' },
    ...errors,
  }
}
