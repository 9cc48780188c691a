/** Infers from the conventional names of variables what they configure. */

/** The kinds of server that a run can have. */
export type ServerKind = 'postgres' | 'redis' | 'amqp' | 'kafka'

export interface Product {
  /** Absent if no run has such a server. */
  readonly kind?: ServerKind
  /** The ports to which a client connects if it is given only a host. */
  readonly ports: readonly number[]
}

/** In `DB_HOST_READ`, the role `HOST` is between the prefix `DB_` and the suffix `_READ`. */
export interface AddressName {
  readonly prefix: string
  readonly role: string
  readonly suffix: string
}

const matchWords = (words: string): RegExp => new RegExp(`(^|[_.-])(${words})([_.-]|$)`, 'i')

/** The first match decides, so `MYSQL_DB_HOST` is not PostgreSQL. */
const products: readonly (Product & { readonly pattern: RegExp })[] = [
  { pattern: matchWords('UI|REST|REGISTRY|CONNECT|SENTINELS?|EXPORTER|MANAGEMENT'), ports: [] },
  { pattern: /REDIS|VALKEY/i, kind: 'redis', ports: [6379] },
  { pattern: /KAFKA|REDPANDA|BOOTSTRAP.SERVER/i, kind: 'kafka', ports: [9092] },
  { pattern: /AMQP|RABBIT/i, kind: 'amqp', ports: [5672] },
  { pattern: /MYSQL|MARIA/i, ports: [3306] },
  { pattern: /MONGO/i, ports: [27_017] },
  { pattern: /MSSQL|SQL_?SERVER|SQLSRV/i, ports: [1433] },
  { pattern: /ORACLE/i, ports: [1521] },
  { pattern: /CLICKHOUSE/i, ports: [8123] },
  { pattern: /INFLUX/i, ports: [8086] },
  { pattern: /MEMCACHE/i, ports: [11_211] },
  { pattern: /STATSD|^DD_AGENT/i, ports: [8125, 8126] },
  { pattern: matchWords('E?MAIL|\\w*SMTP'), ports: [25, 465, 587, 1025, 2525] },
  {
    pattern: matchWords('PG[A-Z]*|POSTGRES(QL)?|DB(HOST|PORT)?|DATABASE|DATASOURCE|RDS'),
    kind: 'postgres',
    ports: [5432],
  },
]

export const findProductByName = (name: string): Product | undefined =>
  products.find(({ pattern }) => pattern.test(name))

export const findProductByPort = (port: string | undefined): Product | undefined =>
  products.find(({ ports }) => ports.includes(Number(port)))

const addressNamePattern =
  /^(.*[_.-]|PG|DB|MYSQL|REDIS|MONGO|SMTP|)(HOST(?:S|NAME|ADDR)?|SERVERS?|ADDR(?:S|ESS|ESSES)?|ENDPOINTS?|BROKERS?|NODES|IP|DOMAIN|TARGET|BIND|LISTEN|URLS?|URI|DSN|PORT)([_.-].*)?$/i

export function parseAddressName(name: string): AddressName | undefined {
  const [, prefix = '', role, suffix = ''] = addressNamePattern.exec(name) ?? []
  return role === undefined ? undefined : { prefix, role, suffix }
}

/** Returns the name with another role, such as `DB_PORT` for `DB_HOST`, in the same case. */
export function replaceRole({ prefix, role, suffix }: AddressName, other: string): string {
  if (role === role.toUpperCase()) return prefix + other + suffix
  const capitals = role === role.toLowerCase() ? 0 : 1
  return prefix + other.slice(0, capitals) + other.slice(capitals).toLowerCase() + suffix
}

/** Build tools load code from these addresses, or need them to run at all. */
const toolPattern =
  /^(PIP(ENV|X)?|UV|POETRY|PDM|HATCH|CONDA|MAMBA|PIXI|NPM|PNPM|YARN|BUN|COREPACK|NVM|JSR|CARGO|RUSTUP|SCCACHE|MAVEN|MVNW|GRADLE|ORG_GRADLE|SBT|COURSIER|NUGET|BUNDLE|GEM|COMPOSER|HEX|PYPI|ARTIFACTORY|NEXUS|CODEARTIFACT|GIT|SSH|DOCKER|DBUS|XDG)_|^(GO(PROXY|SUMDB|PRIVATE|NOPROXY|NOSUMDB|INSECURE|AUTH|FLAGS)|(HTTPS?|FTP|ALL|NO|GRPC)_PROXY|(EXTRA_)?INDEX_URL|NODE_OPTIONS|DISPLAY|HOSTNAME|PWD|\w*PATH)$|_MIRROR$|^BASH_FUNC_/i

export const isToolVariable = (name: string): boolean => toolPattern.test(name)

/** A program compares these values with what it receives, and does not connect to them. */
const comparedPattern = matchWords(
  'CORS|ALLOWED|TRUSTED|ALLOWLIST|WHITELIST|AUDIENCE|COOKIE|E?MAIL_DOMAINS?',
)

export const isComparedVariable = (name: string): boolean => comparedPattern.test(name)

/** Values such as `postgres:1700` or `10.0.0.1` are no addresses under these names. */
export const isOpaqueVariable = (name: string): boolean =>
  /(^|_)(IMAGE|VERSION|TAG|SECRET|PASS(WORD)?|SALT|TOKEN|KEY|AUTH|CREDENTIALS|OPTS|OPTIONS|ARGS|FLAGS)$/i.test(
    name,
  )

const mainListenerPattern =
  /^((APP|APPLICATION|HTTP|WEB|SERVER|SERVICE|NODE|UVICORN|GUNICORN|FLASK|RUN|QUARKUS|LISTEN|BIND)[_.-]+)*$/i
const otherListenerPattern =
  /^((APP|SERVER)[_.-]+)?(METRICS|PROMETHEUS|ADMIN|HEALTH(CHECK)?|DEBUG|MANAGEMENT|PPROF|GRPC|HTTPS)[_.-]+((SERVER|LISTEN|BIND)[_.-]+)?$/i

/** Returns which of the program's own listeners a name suggests, such as `main` for `HTTP_PORT`. */
export function findListenerKind({ prefix }: AddressName): 'main' | 'other' | undefined {
  if (mainListenerPattern.test(prefix)) return 'main'
  return otherListenerPattern.test(prefix) ? 'other' : undefined
}

export const isBindVariable = (name: string): boolean =>
  /(^|_)(LISTEN|BIND)(_|$)|^ASPNETCORE_URLS$/i.test(name)
