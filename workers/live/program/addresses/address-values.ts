/** Finds the addresses in the value of a variable, and rewrites them for another server. */
import type { ServerKind } from './variable-names.ts'

/** One address in a value. The value is the concatenation of these and the text between them. */
export interface Address {
  readonly start: number
  readonly end: number
  /** Empty in a form such as `:8080`. */
  readonly host: string
  readonly port: string | undefined
  /** Present if the form itself shows the protocol. It is `other` if no run has such a server. */
  readonly kind?: ServerKind | 'other'
  /** Returns the text with another port on loopback, and with the same credentials. */
  formatForPort(port: number): string
  /** Returns the text for a server of the run. */
  formatForServer(server: URL): string
}

export const loopbackHost = '127.0.0.1'

export const isWildcardHost = (host: string): boolean =>
  ['', '0.0.0.0', '::', '[::]', '*', '+'].includes(host)

export const isLocalHost = (host: string): boolean =>
  isWildcardHost(host) || /^(localhost|127(\.\d+){3}|\[?::1\]?)$/i.test(host)

const ipAddress = String.raw`\d{1,3}(?:\.\d{1,3}){3}|\[[\da-f:]+\]`
const dottedName = String.raw`(?:[\w-]+\.)+[a-z][\w-]*\.?`

const urlPattern = new RegExp(
  [
    String.raw`(?<![\w+.-])(?<scheme>(?:jdbc:|r2dbc:(?:pool:)?)?[a-z][\w+.-]*)://(?:(?<=dns://)/)?`,
    // Users often leave a slash in a password unescaped.
    String.raw`(?<login>[^\s/]*@|[^\s/:]*:(?!\d+[/,;"])[^\s@]*@)?`,
    String.raw`(?<hosts>(?:\[[\da-f:]+\]|[\w.:%*+-]|,(?![\w+]+://)(?=[\w[]))*)`,
    String.raw`(?<rest>[/?](?:(?![,;][\w+]+://)[^\s"'])*)?`,
  ].join(''),
  'gi',
)
/** These URLs name a file, a bucket, or a secret. */
const localSchemePattern = /^(jdbc:)?(file|sqlite|duckdb|memory|unix|classpath|s3|gs|op|data)/i
const schemeKinds: readonly [RegExp, ServerKind][] = [
  [/^([\w:]+:)?(postgres|postgis|pgsql|pgx|ecto)/i, 'postgres'],
  [/^(redis|valkey)s?$/i, 'redis'],
  [/^(py)?amqps?$/i, 'amqp'],
  [/^(kafka|(sasl_)?(plaintext|ssl))(\+ssl)?$/i, 'kafka'],
]

export const formatJdbcUrl = ({ host, pathname, username, password }: URL): string =>
  `jdbc:postgresql://${host}${pathname}?user=${username}&password=${password}`

function formatServerUrl(scheme: string, kind: ServerKind, server: URL): string {
  if (/^jdbc:/i.test(scheme)) return formatJdbcUrl(server)
  if (kind === 'kafka' && !/^kafka/i.test(scheme)) return server.host
  // The scheme of a database also selects the driver, as in `postgresql+asyncpg`.
  return kind === 'postgres' ? server.href.replace(/^\w+/, scheme) : server.href
}

function findUrls(value: string): Address[] {
  return [...value.matchAll(urlPattern)].flatMap(({ 0: text, index: start, groups }) => {
    const { login = '', hosts = '', rest = '' } = groups!
    const isRedisSocket = /^(unix:.*redis|redis\+)/i.test(text)
    const scheme = isRedisSocket ? 'redis' : groups!.scheme!
    const kind = schemeKinds.find(([pattern]) => pattern.test(scheme))?.[1]
    if (localSchemePattern.test(scheme) || (hosts === '' && kind === undefined)) return []
    const [, host = '', port] = /^(\[.*?\]|[^:,]*)(?::(\d+))?/.exec(hosts)!
    // A DNS service record would supply the host, and so can a parameter of libpq.
    const plainScheme = scheme.replace(/\+srv$/i, '')
    const path = isRedisSocket ? '' : kind === 'postgres' ? rest.replace(/\?.*/, '') : rest
    const separator = scheme === 'dns' ? ':///' : '://'
    return {
      start,
      end: start + text.length,
      host,
      port,
      kind: kind ?? 'other',
      formatForPort: (to) => `${plainScheme}${separator}${login}${loopbackHost}:${to}${path}`,
      formatForServer: (server) => formatServerUrl(scheme, kind!, server),
    }
  })
}

const keywordPattern = /(?<=^|[\s;]|sql:)([a-z][a-z_ ]{0,20}?)\s*=\s*('(?:\\.|[^'])*'|[^\s;]*)/gi
const hostKeywordPattern = /^(host|hostaddr|server|data source)$/i

/** Finds a connection string such as `host=db dbname=shop` or `Host=db;Database=shop`. */
function findKeywordString(value: string): Address[] {
  const pairs = [...value.matchAll(keywordPattern)]
  const find = (pattern: RegExp): string | undefined =>
    pairs.find(([, key]) => pattern.test(key!))?.[2]
  const host = find(hostKeywordPattern)
  const hasDatabase = find(/^(dbname|database|initial catalog)$/i) !== undefined
  const port = find(/^port$/i)
  const isLibpq = !value.includes(';')
  const hasLogin = port !== undefined || find(/^(user|username|user id|uid)$/i) !== undefined
  if (host === undefined ? !(isLibpq && hasDatabase) : !hasDatabase && !hasLogin) return []
  const isPostgres = isLibpq || (find(/^host$/i) !== undefined && !/^mysql:/i.test(value))

  function format(to: string, replacements: readonly [RegExp, string][]): string {
    // The clients of SQL Server have no keyword for the port.
    const isSqlServer = find(/^initial catalog$/i) !== undefined || /,\d+$/.test(host ?? '')
    const hasPortInHost = !isPostgres && isSqlServer
    const all: readonly [RegExp, string][] = [
      [hostKeywordPattern, hasPortInHost ? `${loopbackHost},${to}` : loopbackHost],
      [/^port$/i, to],
      ...replacements,
    ]
    const replaced = value.replace(keywordPattern, (pair, key: string) => {
      const replacement = all.find(([pattern]) => pattern.test(key))
      return replacement === undefined ? pair : `${key}=${replacement[1]}`
    })
    const missing = [
      ...(host === undefined ? [`host=${loopbackHost}`] : []),
      ...(port === undefined && !hasPortInHost ? [`port=${to}`] : []),
    ]
    return [replaced.replace(/;$/, ''), ...missing].join(isLibpq ? ' ' : ';')
  }
  const address: Address = {
    start: 0,
    end: value.length,
    host: host ?? 'localhost',
    port,
    kind: isPostgres ? 'postgres' : 'other',
    formatForPort: (to) => format(String(to), []),
    formatForServer: (server) =>
      format(server.port, [
        [/^(user|username|user id)$/i, server.username],
        [/^password$/i, server.password],
        [/^(dbname|database)$/i, decodeURIComponent(server.pathname.slice(1))],
        [/^(ssl ?mode|channel.binding)$/i, 'disable'],
      ]),
  }
  return [address]
}

/** A name without a dot needs a long port, because `node:26` and `user:42` are no addresses. */
const endpointPattern = new RegExp(
  String.raw`(?<=^|[\s,;=@("'[])(?<host>${ipAddress}|localhost|${dottedName}|[a-z][\w-]*(?=:\d{4})):(?<port>\d{2,5})(?=$|[\s,;/:)"'\]])`,
  'gi',
)
/** Under a name such as `REDIS_ADDR`, any name with a port is an address, and so is `:6379`. */
const namedEndpointPattern = /^(?<host>[a-z][\w-]*|):(?<port>\d{2,5})$/gi

function findEndpoints(value: string, pattern: RegExp): Address[] {
  return [...value.matchAll(pattern)].map(({ 0: text, index: start, groups }) => ({
    start,
    end: start + text.length,
    host: groups!.host!,
    port: groups!.port,
    // This is the form of Go's driver for MySQL.
    ...(value.endsWith('tcp(', start) && { kind: 'other' }),
    formatForPort: (to) => `${loopbackHost}:${to}`,
    formatForServer: (server) => server.host,
  }))
}

/**
 * Returns the addresses that include or imply a port, in their order. `evidence` says what the name
 * of the variable suggests about a value such as `a:1234`.
 */
export function findAddresses(value: string, evidence: 'address' | 'none' | 'opaque'): Address[] {
  const urls = findUrls(value)
  if (evidence === 'opaque') return urls
  const keywords = urls.length === 0 ? findKeywordString(value) : []
  if (keywords.length > 0) return keywords
  const named = evidence === 'address' ? findEndpoints(value, namedEndpointPattern) : []
  if (named.length > 0) return named
  const endpoints = findEndpoints(value, endpointPattern).filter(
    ({ start }) => !urls.some((url) => url.start <= start && start < url.end),
  )
  return [...urls, ...endpoints].sort((a, b) => a.start - b.start)
}

const literalHostPattern = new RegExp(
  `^(?:${ipAddress}|localhost|::1?|[\\da-f:]+::[\\da-f]+)$`,
  'i',
)
const dottedHostPattern = new RegExp(`^${dottedName}$`, 'i')

/**
 * Returns how much a value without a port looks like a host, or a list of hosts. A `label` such as
 * `db` can also be any word, and a `dotted` name can be a file.
 */
export function classifyHost(value: string): 'literal' | 'dotted' | 'label' | undefined {
  const [first = ''] = value.trim().split(/[,/]/, 1)
  if (literalHostPattern.test(first) && !/\/\d+$/.test(value)) return 'literal'
  if (dottedHostPattern.test(first)) return 'dotted'
  return /^(?!(true|false|none|null|on|off)$)[a-z][\w-]*(,[\w,-]+)?$/i.test(value)
    ? 'label'
    : undefined
}
