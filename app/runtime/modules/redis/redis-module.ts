/** Implements the `redis` package with calls to a cache component. */
import { asyncContext } from '../../../engine/async-context.ts'
import { withSourceLocation } from '../../../engine/source-locations.ts'
import { describeValue } from '../../sdk/call-site.ts'
import type { CallError } from '../../sdk/errors.ts'
import { callComponent, findComponent, readOptions } from '../component-connection.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { createRedisClasses } from './client.ts'

const defaultTimeoutMs = 5_000
/** Only `url` and `commandOptions` have an effect. Production code needs the others. */
const clientOptions = [
  ...['url', 'commandOptions', 'disableOfflineQueue'],
  ...['socket', 'username', 'password', 'name'],
]

function parseClientOptions(given: unknown): { host: string; timeoutMs: number } {
  const { url, commandOptions } = readOptions('createClient', given, clientOptions)
  const { timeout = defaultTimeoutMs } = readOptions('createClient', commandOptions, ['timeout'])
  const host = /^rediss?:\/\/(?:.*@)?([^:/]+)(?::\d+)?\/?0?$/.exec(String(url))?.[1]
  if (host === undefined) {
    const problem = "url must name a cache, as in { url: 'redis://cache' }"
    throw new TypeError(`createClient(): ${problem}, but received ${describeValue(url)}.`)
  }
  if (typeof timeout !== 'number' || !(timeout > 0 && timeout < Infinity)) {
    const problem = 'commandOptions.timeout must be a positive number of milliseconds'
    throw new TypeError(`createClient(): ${problem}, but received ${describeValue(timeout)}.`)
  }
  return { host, timeoutMs: timeout }
}

export function createRedisModule(context: BuiltinModuleContext): object {
  const { RedisClient, ...replyErrors } = createRedisClasses()
  class ClientOfflineError extends Error {}
  class SocketClosedUnexpectedlyError extends Error {}
  class TimeoutError extends Error {}

  function convertError({ code, message, cause }: CallError): Error {
    if (code === 'failed') return new replyErrors.ErrorReply(cause!.message)
    if (code === 'refused') return new ClientOfflineError(`The client is offline: ${message}`)
    if (code === 'timeout') return new TimeoutError(`The command timed out: ${message}`)
    return new SocketClosedUnexpectedlyError(`Socket closed unexpectedly: ${message}`)
  }

  function createClient(options?: unknown): object {
    const { host, timeoutMs } = parseClientOptions(options)
    const { name } = findComponent(context, 'createClient', 'cache', host)
    return new RedisClient((command, args) => {
      const { line } = asyncContext
      return callComponent(context, name, command, args, timeoutMs).catch((error: CallError) => {
        throw withSourceLocation(convertError(error), context.instance.program, line)
      })
    })
  }

  return {
    createClient,
    GEO_REPLY_WITH: { DISTANCE: 'WITHDIST', HASH: 'WITHHASH', COORDINATES: 'WITHCOORD' },
    ...replyErrors,
    ...{ ClientOfflineError, SocketClosedUnexpectedlyError, TimeoutError },
  }
}
