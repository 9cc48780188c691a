/** The server of `@hono/node-server` and `node:http`, on the SDK's `serve`. */

import { setHandleOpen } from '../../../engine/instances/open-handles.ts'
import { createCodedError } from '../../globals/node-errors.ts'
import { refuseMissingMembers, refuseMissingSettings } from '../../report-refusal.ts'
import { describeValue } from '../../sdk/call-site.ts'
import { defaultKeepAliveMs } from '../../sdk/default-response-headers.ts'
import { type PortListener, portListeners } from '../../sdk/http-listeners.ts'
import { ListenerTable } from '../listener-table.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { createUnsupportedError } from '../unsupported-api-errors.ts'
import { firstEphemeralPort } from './http-socket.ts'

export interface ServerOptions {
  readonly port?: unknown
  readonly hostname?: string
}

/** What an HTTP server shares with the WebSocket server that is attached to it. */
export interface HttpServerState {
  isListening: boolean
  /** As in Node.js, an upgraded connection keeps the server from closing. */
  socketCount: number
  onStopListening?: () => void
}

export const httpServerStates = new WeakMap<object, HttpServerState>()

/** `error` never occurs, because listening cannot fail. */
const knownEvents = ['listening', 'close', 'error']

export const acceptedSettings = {
  keepAliveTimeout: defaultKeepAliveMs,
  headersTimeout: 60_000,
  requestTimeout: 300_000,
}

const unsupportedSettings = {
  timeout: 0,
  maxConnections: undefined,
  maxHeadersCount: null,
  maxRequestsPerSocket: 0,
}

export function refuseSetting(name: string): never {
  const advice = 'Remove it, and enforce any limit in the handler'
  throw createUnsupportedError(`The setting ${name} of a server`, advice)
}

/** The port 0 selects a free one. */
export function choosePort(requested: unknown, open: readonly PortListener[]): number {
  let port = Number(requested)
  if (!(Number.isInteger(port) && port >= 0 && port < 65_536) || String(requested).trim() === '') {
    const actual = `type ${typeof requested} (${describeValue(requested)})`
    const message = `options.port should be >= 0 and < 65536. Received ${actual}.`
    throw createCodedError(RangeError, 'ERR_SOCKET_BAD_PORT', message)
  }
  if (port > 0) return port
  port = firstEphemeralPort
  while (open.some((listener) => listener.port === port)) port++
  return port
}

const missingSettings =
  'allowHalfOpen connectionsCheckingInterval highWaterMark httpAllowHalfOpen httpValidation ' +
  'insecureHTTPParser joinDuplicateHeaders keepAlive keepAliveInitialDelay ' +
  'keepAliveTimeoutBuffer maxHeaderSize noDelay pauseOnConnect rejectNonStandardBodyWrites ' +
  'requireHostHeader shouldUpgradeCallback'

const createNotRunningError = (): Error =>
  Object.assign(new Error('Server is not running.'), { code: 'ERR_SERVER_NOT_RUNNING' })

/** Returns a server that is not listening yet. `extraEvents` are those that the caller emits. */
export function createHttpServer(
  { sim, instance, getBinding, loadModule }: BuiltinModuleContext,
  extraEvents: readonly string[] = [],
) {
  const { processes } = sim
  const state: HttpServerState = { isListening: false, socketCount: 0 }
  let address: object | null = null
  let portListener: PortListener | null = null
  let hasRequests = (): boolean => false
  let isClosing = false
  const emitClose = (): void => {
    isClosing = false
    setHandleOpen(instance, server, null)
    try {
      listeners.emit('close')
    } catch (error) {
      sim.uncaught(error, instance, true)
    }
  }
  const stopListening = (): void => {
    const others = portListeners.get(instance)?.filter((other) => other !== portListener) ?? []
    if (others.length > 0) {
      portListeners.set(instance, others)
      hasRequests = () => portListener!.activeCount > 0
      return
    }
    processes.closeHttpServer(instance, () => {
      hasRequests = () => false
    })
  }
  const server = {
    ...acceptedSettings,
    address: () => (state.isListening ? address : null),
    get listening(): boolean {
      return state.isListening
    },
    close(onClose?: unknown): object {
      const args = state.isListening ? [] : [createNotRunningError()]
      if (typeof onClose === 'function')
        listeners.add({ event: 'close', listener: () => onClose(...args), isOnce: true })
      if (state.isListening) {
        state.isListening = false
        state.onStopListening?.()
        stopListening()
      }
      if (!isClosing)
        processes.waitUntil(instance, () => !hasRequests() && state.socketCount === 0, emitClose)
      isClosing = true
      return server
    },
    [Symbol.asyncDispose]: (): Promise<void> =>
      new Promise((resolve, reject) => {
        server.close((error?: Error) => (error === undefined ? resolve() : reject(error)))
      }),
    closeAllConnections(): void {
      if (instance.alive) processes.closeHttpConnections(instance, 'all')
    },
    closeIdleConnections(): void {
      if (instance.alive) processes.closeHttpConnections(instance, 'idle')
    },
    getConnections(): never {
      throw createUnsupportedError('server.getConnections()', 'Count the requests in a middleware.')
    },
    ref(): object {
      if (state.isListening) setHandleOpen(instance, server, 'the HTTP server')
      return server
    },
    unref(): object {
      setHandleOpen(instance, server, null)
      return server
    },
    setTimeout(ms?: number): object {
      return ms ? refuseSetting('timeout') : server
    },
  }
  const listeners = new ListenerTable(server, (event) => {
    if (knownEvents.includes(event) || extraEvents.includes(event)) return
    const advice = 'Use a middleware or the callback of serve().'
    throw createUnsupportedError(`The event '${String(event)}' of a server`, advice)
  })
  for (const [name, value] of Object.entries(unsupportedSettings)) {
    const set = (next: unknown): void => {
      if (next !== value) refuseSetting(name)
    }
    Object.defineProperty(server, name, { get: () => value, set, configurable: true })
  }
  refuseMissingMembers(server, 'a server', 'listen', 'Call serve() again.')
  refuseMissingSettings(server, 'a server', missingSettings, 'Remove the setting.')
  httpServerStates.set(server, state)
  /** Returns the port. */
  const listen = (
    app: object,
    options: ServerOptions,
    onListen?: (address: object) => void,
  ): number => {
    const open = (instance.isHttpServerClosed ? undefined : portListeners.get(instance)) ?? []
    const port = choosePort(options?.port ?? 3000, open)
    const others = open.filter((other) => other.port !== port)
    // All servers of an instance share one handler. `serve` reports a port that is used twice.
    if (open.length === 0 || others.length < open.length)
      (getBinding('serve') as (app: unknown) => void)(app)
    else instance.meter?.references.roots.set(`port ${port}`, app)
    portListener = { port, app, server, activeCount: 0, openedUs: sim.now }
    portListeners.set(instance, [...others, portListener])
    loadModule('process')
    instance.processListeners!.endOnUnhandledSigterm()
    const { hostname = '::' } = options
    const bound = { address: hostname, family: hostname.includes(':') ? 'IPv6' : 'IPv4', port }
    address = bound
    state.isListening = true
    hasRequests = () => true
    setHandleOpen(instance, server, 'the HTTP server')
    void Promise.resolve().then(() => {
      const result = onListen?.(bound)
      listeners.emit('listening')
      return result
    })
    return port
  }
  return { server, listeners, listen }
}

export const createHonoNodeServerModule = (context: BuiltinModuleContext): object => ({
  serve(options: ServerOptions, onListen?: (address: object) => void): object {
    const { server, listen } = createHttpServer(context)
    listen(options, options, onListen)
    return server
  },
})
