/** Builds the environment of a program, which leads to the servers of its run and to no others. */
import { toVariableName } from '../../../app/content/project/translate-addresses.ts'
import type { LiveAddresses } from '../../../app/model/protocol/live-types.ts'

type Variables = Record<string, string>

export interface ProgramSettings {
  readonly addresses: LiveAddresses
  readonly port: number
  readonly temporaryFolder: string
  /** The `env` that the lab declares for the service. */
  readonly env: Readonly<Variables>
  readonly knobs: Readonly<Record<string, number | string>>
}

/** The settings of drivers and frameworks, such as `PGHOST` and `SPRING_DATASOURCE_URL`. */
const serverNamePattern =
  /^(PG[A-Z]|SPRING_|APP_|ConnectionStrings_)|(^|_)(PG|POSTGRES(QL)?|DATABASE|DATASOURCE|DB|JDBC|SQLALCHEMY|MYSQL|MONGO(DB)?|REDIS|AMQP|RABBIT(MQ)?|BROKERS?|CELERY|KAFKA|BOOTSTRAP_SERVERS?)(_|$)|_(URL|URI|DSN)$/i
const serverValuePattern =
  /\b(postgres(ql)?(\+\w+)?|jdbc|amqps?|kafka|rediss?|mysql|mongodb(\+srv)?):/i
/** A build tool loads code from this address, so it is inherited, and no lab can set it. */
const packageIndexPattern = /_INDEX_URL$/

const leadsToServer = (name: string, value: string): boolean =>
  !packageIndexPattern.test(name) &&
  (serverNamePattern.test(name) || (!name.endsWith('PATH') && serverValuePattern.test(value)))

/** The prefix keeps a lab from setting a variable such as `PATH`, which selects code to run. */
const toSettingName = (name: string): string =>
  `APP_${toVariableName(name.replace(/(?<=[a-z\d])[A-Z]/g, '_$&'))}`

function listServiceVariables({ addresses, env }: ProgramSettings): Variables {
  const urls = new Map(Object.entries({ ...addresses.http, ...addresses.redis }))
  const variables: Variables = {}
  for (const [name, url] of urls) variables[`${toVariableName(name)}_URL`] = url
  // A lab can have its own name for an address, as in `STOCK_URL: 'http://inventory:3000'`.
  for (const [name, value] of Object.entries(env)) {
    const [, host = '', rest = ''] = /^(?:http|redis):\/\/([^:/]+)(?::\d+)?(.*)$/.exec(value) ?? []
    if (urls.has(host) && /^\w+_URL$/.test(name)) variables[name] = urls.get(host) + rest
    else if (name !== 'PORT' && !name.endsWith('_URL')) variables[toSettingName(name)] = value
  }
  return Object.fromEntries(
    Object.entries(variables).filter(([name]) => !packageIndexPattern.test(name)),
  )
}

/** With the variables of libpq, a driver that gets no URL still finds the database of the run. */
function listDatabaseVariables(url: string | undefined): Variables {
  if (url === undefined) return {}
  const { hostname, port, host, username, password, pathname } = new URL(url)
  return {
    DATABASE_URL: url,
    JDBC_DATABASE_URL: `jdbc:postgresql://${host}${pathname}?user=${username}&password=${password}`,
    PGHOST: hostname,
    PGPORT: port,
    PGUSER: username,
    PGPASSWORD: password,
    PGDATABASE: decodeURIComponent(pathname.slice(1)),
    PGSSLMODE: 'disable',
  }
}

function listKafkaVariables(url: string): Variables {
  const { host, username, password } = new URL(url)
  return { KAFKA_URL: url, KAFKA_BROKERS: host, KAFKA_USERNAME: username, KAFKA_PASSWORD: password }
}

export function createProgramEnvironment(
  inherited: NodeJS.ProcessEnv,
  settings: ProgramSettings,
): Variables {
  const { addresses, port, temporaryFolder, knobs } = settings
  const variables: Variables = {}
  for (const [name, value = ''] of Object.entries(inherited))
    if (!leadsToServer(name, value)) variables[name] = value
  for (const [name, value] of Object.entries(knobs)) variables[toSettingName(name)] = String(value)
  const [redisUrl] = Object.values(addresses.redis)
  const noProxy = [inherited.no_proxy ?? inherited.NO_PROXY, '127.0.0.1'].filter(Boolean).join()
  return {
    ...variables,
    ...listServiceVariables(settings),
    ...listDatabaseVariables(Object.values(addresses.postgres)[0]),
    ...(redisUrl !== undefined && { REDIS_URL: redisUrl }),
    AMQP_URL: addresses.amqp,
    ...listKafkaVariables(addresses.kafka),
    PORT: String(port),
    TMPDIR: temporaryFolder,
    TMP: temporaryFolder,
    TEMP: temporaryFolder,
    no_proxy: noProxy,
    NO_PROXY: noProxy,
    // A killed process loses its buffered output.
    PYTHONUNBUFFERED: '1',
  }
}
