/** Implements `node:url`. Its legacy functions support request targets and URLs with a host. */
import { installedGlobals } from '../../globals/installed-globals.ts'
import { createNodeArgumentTypeError } from '../../globals/node-errors.ts'
import { URLSearchParams } from '../../globals/url-search-params.ts'
import { copyFunctions } from '../copy-functions.ts'
import { createUnsupportedExports } from '../unsupported-api-errors.ts'
import { formatQuery, parseQuery } from './querystring.ts'

type TextPart = 'protocol' | 'auth' | 'host' | 'hostname' | 'port' | 'pathname' | 'search' | 'hash'
type LegacyUrl = { readonly [Part in TextPart]?: string | null } & { readonly query?: unknown }

const originPattern = /^([a-z][a-z\d+.-]*:)\/\/(?:([^/?#]*)@)?(\[[^\]]*\]|[^/?#:]*)(?::(\d*))?/i

const escapeUnsafe = (text: string): string =>
  text.replace(/[\t\n\r "<>\\^`{|}]/g, encodeURIComponent).replaceAll("'", '%27')

const addPrefix = (prefix: string, text?: string | null): string =>
  !text || text.startsWith(prefix) ? (text ?? '') : prefix + text

function format(url: LegacyUrl | string): string {
  if (typeof url === 'string') return parse(url).href
  if (typeof url !== 'object' || url === null)
    throw createNodeArgumentTypeError('urlObject', 'of type object or string', url)
  if (url instanceof installedGlobals.URL) return url.href
  const host = url.host || (url.hostname ? url.hostname + (url.port ? `:${url.port}` : '') : '')
  const auth = host && url.auth ? `${encodeURIComponent(url.auth).replaceAll('%3A', ':')}@` : ''
  const scheme = url.protocol ? url.protocol.replace(/:?$/, host ? '://' : ':') : ''
  const path = (url.pathname ?? '').replace(/[#?]/g, encodeURIComponent)
  const search = addPrefix('?', url.search || formatQuery(url.query)).replaceAll('#', '%23')
  return scheme + auth + host + addPrefix(host && '/', path) + search + addPrefix('#', url.hash)
}

function parse(input: unknown, parsesQuery = false): LegacyUrl & { href: string } {
  if (typeof input !== 'string') throw createNodeArgumentTypeError('url', 'of type string', input)
  const text = input.trim().replace(/^[^?#]*/, (start) => start.replaceAll('\\', '/'))
  const [origin = '', protocol, auth, name, port] = originPattern.exec(text) ?? []
  // Node.js does not escape an ordinary request target.
  const isPlain = /^\/\/?(?!\/)[^\s#@?]*(\?[^\s#]*)?$/.test(text)
  const rest = isPlain ? text : escapeUnsafe(text.slice(origin.length))
  const [, path, search = null, hash = null] = /^([^?#]*)(\?[^#]*)?(#.*)?/s.exec(rest)!
  const pathname = path || (/^(https?|wss?|ftp):/i.test(origin) ? '/' : null)
  const hostname = name?.toLowerCase() ?? null
  const url = {
    protocol: protocol?.toLowerCase() ?? null,
    slashes: origin === '' ? null : true,
    auth: auth === undefined ? null : decodeURIComponent(auth),
    host: port ? `${hostname}:${port}` : hostname,
    port: port || null,
    hostname: hostname?.replace(/[[\]]/g, '') ?? null,
    hash,
    search,
    query: parsesQuery ? parseQuery(search?.slice(1)) : (search?.slice(1) ?? null),
    pathname,
    path: (pathname ?? '') + (search ?? '') || null,
  }
  return { ...url, href: format(url) }
}

export const createUrlModule = () => ({
  ...createUnsupportedExports('url', ['fileURLToPath', 'pathToFileURL'], 'A service has no files'),
  ...createUnsupportedExports(
    'url',
    ['resolve', 'domainToASCII', 'domainToUnicode', 'urlToHttpOptions'],
    'Use `new URL()`',
  ),
  URL: installedGlobals.URL,
  URLPattern: installedGlobals.URLPattern,
  URLSearchParams,
  ...copyFunctions({ parse, format }),
})
