/** Implements the `ws` package on the simulated network. Its default export is the client class. */
import type { BuiltinModuleContext } from '../module-context.ts'
import { createUnsupportedError } from '../unsupported-api-errors.ts'
import { createEmitterClass } from './ws-emitter.ts'
import { createServerClass } from './ws-server.ts'
import { createSocketClass } from './ws-socket.ts'

export function createWsModule(context: BuiltinModuleContext): object {
  const Emitter = createEmitterClass(context)
  const Socket = createSocketClass(context, Emitter)
  const WebSocketServer = createServerClass(context, Emitter, Socket)
  const createWebSocketStream = (): never => {
    throw createUnsupportedError('createWebSocketStream()', "Use send() and the 'message' event.")
  }
  const named = { WebSocket: Socket, WebSocketServer, createWebSocketStream }
  // As in the real package, only `require` adds the other exports to the class.
  return Object.defineProperty({ __esModule: true, default: Socket, ...named }, 'module.exports', {
    get: () => Object.assign(Socket, named, { Server: WebSocketServer }),
  })
}
