/** Runs a client and a fetch handler on plain Node.js, as the reference for the simulation. */
import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'

type FetchHandler = (request: Request) => Response | Promise<Response>

/** Returns code that logs the outcome of each expression, which can use `get` and `show`. */
export const createClientProgram = (base: string, expressions: readonly string[]): string => `
const base = '${base}'
const get = (path, init) => fetch(base + path, init)
const show = async (pending, ...names) => {
  const response = await pending
  const { status, statusText, ok, type, redirected, url, body, headers } = response
  const shown = ['content-type', 'location', ...names].map((name) => headers.get(name))
  // The real @hono/node-server adds a content type even if there can be no content.
  if (status === 204 || status === 304) shown.shift()
  const text = await response.text()
  return [status, statusText, ok, type, redirected, url.slice(base.length), body === null, shown, text]
}
const tell = async (index, evaluate) => {
  try { log(index + ' ' + JSON.stringify(await evaluate())) }
  catch ({ name, message, cause }) {
    log(index + ' throws ' + name + (message === 'fetch failed' ? ': ' + cause.message : ''))
  }
}
${expressions.map((source, index) => `await tell(${index}, async () => (${source}))`).join('\n')}`

/** Starts a server on 127.0.0.1, evaluates the expressions against it, and returns the log. */
export function runClientInNode(
  handler: FetchHandler,
  expressions: readonly string[],
): Promise<string[]> {
  const server = createServer(async (incoming, outgoing) => {
    try {
      const chunks: Buffer[] = []
      for await (const chunk of incoming) chunks.push(chunk)
      const request = new Request(`http://${incoming.headers.host}${incoming.url}`, {
        method: incoming.method,
        headers: incoming.headers as Record<string, string>,
        body: chunks.length === 0 ? null : Buffer.concat(chunks),
      })
      const response = await handler(request)
      const body = Buffer.from(await response.arrayBuffer())
      outgoing.writeHead(response.status, [...response.headers].flat()).end(body)
    } catch {
      outgoing.writeHead(500).end()
    }
  })
  return runClientAgainst(server.listen(0, '127.0.0.1'), expressions)
}

/** Evaluates the expressions against a server that is about to listen, and then closes it. */
export async function runClientAgainst(
  server: Server,
  expressions: readonly string[],
): Promise<string[]> {
  await once(server, 'listening')
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const lines: string[] = []
  const AsyncFunction = (async () => {}).constructor as FunctionConstructor
  try {
    const program = `'use strict';${createClientProgram(base, expressions)}`
    await new AsyncFunction('log', program)((line: string) => lines.push(line))
  } finally {
    server.closeAllConnections()
    server.close()
  }
  return lines
}
