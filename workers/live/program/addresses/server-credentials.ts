/** Sets the variables with which a program logs in to a server of the run, such as `DB_USER`. */
import type { ServerKind } from './variable-names.ts'

type Servers = Readonly<Partial<Record<ServerKind, URL>>>
type Settings = Record<string, string>

/** The login can have another prefix than the address, as with `DB_HOST` and `POSTGRES_USER`. */
const usualPrefixes: Readonly<Record<ServerKind, readonly string[]>> = {
  postgres: ['DB_', 'DATABASE_', 'POSTGRES_', 'POSTGRESQL_', 'PG_'],
  redis: ['REDIS_'],
  amqp: ['AMQP_', 'RABBITMQ_', 'RABBITMQ_DEFAULT_'],
  kafka: ['KAFKA_', 'KAFKA_SASL_'],
}

/** These are set even if the user has not defined them, because the code can have defaults. */
function listLogin(kind: ServerKind, { username, password, pathname }: URL): Settings {
  const login = { USER: username, USERNAME: username, PASSWORD: password }
  const name = decodeURIComponent(pathname.slice(1))
  return kind === 'postgres' ? { ...login, NAME: name, DB: name, DATABASE: name } : login
}

function listOptions(kind: ServerKind, { password, pathname }: URL): Settings {
  const common = { PASS: password, PASSWD: password, PWD: password, SSL: 'false', TLS: 'false' }
  const options: Record<ServerKind, Settings> = {
    postgres: {
      DBNAME: decodeURIComponent(pathname.slice(1)),
      SSLMODE: 'disable',
      SSL_MODE: 'disable',
    },
    redis: { DB: '0' },
    amqp: { VHOST: '/' },
    kafka: { SECURITY_PROTOCOL: 'SASL_PLAINTEXT', MECHANISM: 'PLAIN', MECHANISMS: 'PLAIN' },
  }
  return { ...common, ...options[kind] }
}

/**
 * `prefixes` are those of the variables that now lead to a server of the run. A foreign prefix
 * leads to another server, so its login stays.
 */
export function listCredentialVariables(
  names: readonly string[],
  prefixes: ReadonlyMap<string, ServerKind>,
  servers: Servers,
  isForeign: (prefix: string) => boolean,
): Map<string, string> {
  const defined = new Set(names)
  const variables = new Map<string, string>()
  function add(prefix: string, settings: Settings, isAlways: boolean): void {
    for (const [word, value] of Object.entries(settings)) {
      const usual = prefix + (/[a-z]/.test(prefix) ? word.toLowerCase() : word)
      // The names of .NET have the form `Db__Password`.
      const capitalized = prefix + word[0] + word.slice(1).toLowerCase()
      const name = defined.has(capitalized) ? capitalized : usual
      if (isAlways || defined.has(name)) variables.set(name, value)
    }
  }
  for (const [kind, server] of Object.entries(servers) as [ServerKind, URL][]) {
    const own = [...prefixes.keys()].filter(
      (prefix) => prefixes.get(prefix) === kind && prefix !== '',
    )
    const usual = usualPrefixes[kind].filter((prefix) => !isForeign(prefix))
    const login = listLogin(kind, server)
    for (const prefix of own) add(prefix, login, true)
    for (const prefix of [...own, ...usual])
      add(prefix, { ...login, ...listOptions(kind, server) }, false)
    // A login without an address shows that the code has defaults for the host and the port.
    for (const prefix of usual)
      if (!own.includes(prefix) && defined.has(`${prefix}PASSWORD`))
        add(prefix, { HOST: server.hostname, PORT: server.port }, true)
  }
  return variables
}
