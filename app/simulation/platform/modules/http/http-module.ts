/** Implements `node:http` and `node:https`, on which Express and axios run. */

import { getReasonPhrase } from '../../../../model/trace/http-message-payloads.ts'
import { knownMethods, maxHeaderBytes } from '../../sdk/http-protocol-rules.ts'
import { copyFunctions } from '../copy-functions.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { createUnsupportedError, createUnsupportedExports } from '../unsupported-api-errors.ts'
import { defineAgent, type HttpAgent } from './agent.ts'
import { defineClientRequest } from './client-request.ts'
import { validateHeaderName, validateHeaderValue } from './http-errors.ts'
import { defineSocket } from './http-socket.ts'
import { defineIncomingMessage } from './incoming-message.ts'
import { createNodeServer } from './node-server.ts'
import { defineOutgoingMessage } from './outgoing-message.ts'
import { parseRequestOptions } from './request-options.ts'
import { defineServerResponse } from './server-response.ts'
import type { Listener } from './stream-types.ts'

type ClientClasses = {
  readonly Agent: ReturnType<typeof defineAgent>
  readonly ClientRequest: ReturnType<typeof defineClientRequest>
}

function listStatusTexts(): Record<number, string> {
  const texts: Record<number, string> = {}
  for (let status = 100; status < 600; status++) {
    const text = getReasonPhrase(status)
    if (text) texts[status] = text
  }
  return texts
}

function createClientExports(protocol: string, { Agent, ClientRequest }: ClientClasses): object {
  const selectAgent = (agent: unknown): HttpAgent => {
    if (agent instanceof Agent) return agent
    if (agent) throw createUnsupportedError('An agent of another class', 'Use http.Agent')
    return agent === false ? new Agent() : exports.globalAgent
  }
  const request = (...args: unknown[]) => {
    const options = parseRequestOptions(protocol, args)
    const created = new ClientRequest(options, selectAgent(options.agent))
    const callback = args.at(-1)
    return typeof callback === 'function' ? created.once('response', callback as Listener) : created
  }
  const exports = {
    Agent,
    globalAgent: new Agent({ keepAlive: true, timeout: 5_000 }),
    request,
    get: (...args: unknown[]): object => request(...args).end(),
  }
  return exports
}

export function createHttpModule(context: BuiltinModuleContext): object {
  const Socket = defineSocket(context)
  const IncomingMessage = defineIncomingMessage(context)
  const OutgoingMessage = defineOutgoingMessage(context)
  const ServerResponse = defineServerResponse(context, OutgoingMessage)
  const ClientRequest = defineClientRequest(context, { Socket, IncomingMessage, OutgoingMessage })
  function createServer(...args: unknown[]): object {
    return createNodeServer(context, { Socket, IncomingMessage, ServerResponse }, args)
  }
  const exports = createClientExports('http:', { Agent: defineAgent(context), ClientRequest })
  return Object.assign(exports, {
    ClientRequest,
    IncomingMessage,
    OutgoingMessage,
    ServerResponse,
    Server: createServer,
    createServer,
    ...copyFunctions({ validateHeaderName, validateHeaderValue }),
    maxHeaderSize: maxHeaderBytes,
    METHODS: [...knownMethods],
    STATUS_CODES: listStatusTexts(),
  })
}

/** The simulation has no TLS, so a request differs only in its default port. */
export const createHttpsModule = ({ loadModule }: BuiltinModuleContext): object =>
  Object.assign(
    createClientExports('https:', loadModule('http') as ClientClasses),
    createUnsupportedExports('https', ['createServer', 'Server'], "Use 'node:http'"),
  )
