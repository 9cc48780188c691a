/** Reads the arguments of `http.request`. */

import type { AbortSignal } from '../../globals/abort.ts'
import { installedGlobals } from '../../globals/installed-globals.ts'
import { createCodedError } from '../../globals/node-errors.ts'
import { createUnsupportedError } from '../unsupported-api-errors.ts'
import type { HttpAgent } from './agent.ts'
import { validateHeaderName } from './http-errors.ts'

export interface RequestOptions {
  readonly protocol: string
  readonly host: string
  readonly port: number
  readonly method: string
  readonly path: string
  readonly headers?: object
  readonly auth?: string
  readonly agent?: HttpAgent | false
  readonly timeout?: number
  readonly signal?: AbortSignal
}

const unsupportedOptions = ['socketPath', 'lookup', 'createConnection', 'localAddress', 'localPort']

export const getDefaultPort = (protocol: string): number => (protocol === 'https:' ? 443 : 80)

function convertUrl(input: unknown): object {
  const url = new installedGlobals.URL(String(input))
  const { protocol, hostname, port, username, password } = url
  const auth = (username || password) && decodeURIComponent(`${username}:${password}`)
  return { protocol, hostname, port, auth, path: url.pathname + url.search }
}

/** `protocol` is that of the module, such as `https:`. */
export function parseRequestOptions(protocol: string, [first, second]: unknown[]): RequestOptions {
  const hasUrl = typeof first === 'string' || first instanceof installedGlobals.URL
  const given: Record<string, unknown> = hasUrl
    ? { ...convertUrl(first), ...(second as object) }
    : { ...(first as object) }
  if ((given.protocol || protocol) !== protocol) {
    const message = `Protocol "${given.protocol}" not supported. Expected "${protocol}"`
    throw createCodedError(TypeError, 'ERR_INVALID_PROTOCOL', message)
  }
  const path = String(given.path || '/')
  if (/[^\x21-\xff]/.test(path))
    throw createCodedError(
      TypeError,
      'ERR_UNESCAPED_CHARACTERS',
      'Request path contains unescaped characters',
    )
  const method = String(given.method || 'GET').toUpperCase()
  validateHeaderName(method, 'Method')
  for (const name of unsupportedOptions)
    if (given[name]) throw createUnsupportedError(`The option ${name} of a request`, 'Remove it')
  const host = String(given.hostname || given.host || 'localhost')
  const port = Number(given.port) || getDefaultPort(protocol)
  return { ...given, protocol, host, port, method, path }
}
