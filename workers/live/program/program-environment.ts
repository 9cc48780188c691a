/** Builds the environment of a program, which leads to the servers of its run and to no others. */
import { toVariableName } from '../../../app/content/project/translate-addresses.ts'
import type { LiveAddresses } from '../../../app/model/protocol/live-types.ts'
import { formatJdbcUrl, loopbackHost } from './addresses/address-values.ts'
import {
  type Destinations,
  namesAddress,
  redirectAddresses,
} from './addresses/redirect-addresses.ts'
import { isToolVariable } from './addresses/variable-names.ts'
import { mergeVariables, type UserVariables } from './merge-variables.ts'
import { protectFromMake } from './protect-from-make.ts'

type Variables = Record<string, string>

export interface ProgramSettings extends Omit<Destinations, 'servers'> {
  readonly addresses: LiveAddresses
  readonly temporaryFolder: string
  /** The `env` that the lab declares for the service. */
  readonly env: Readonly<Variables>
  readonly knobs: Readonly<Record<string, number | string>>
}

export interface ProgramEnvironment {
  readonly variables: Variables
  /** The variables that hold the port of a trap, although the program may want to listen on it. */
  readonly possibleListeners: readonly string[]
  /** The variables for a port without which the variable for its host leads nowhere. */
  readonly missingPorts: readonly string[]
}

/** With these, libpq would choose another server, or require TLS. */
const libpqOptionPattern = /^PG(SERVICE|SSL|REQUIRE|GSS|CHANNELBINDING)/

/** The prefix keeps a lab from setting a variable such as `PATH`, which selects code to run. */
const toSettingName = (name: string): string =>
  `APP_${toVariableName(name.replace(/(?<=[a-z\d])[A-Z]/g, '_$&'))}`

function listLabVariables({ addresses, env, knobs }: ProgramSettings): Variables {
  const urls = new Map(Object.entries({ ...addresses.http, ...addresses.redis }))
  const variables: Variables = {}
  for (const [name, value] of Object.entries(knobs)) variables[toSettingName(name)] = String(value)
  for (const [name, url] of urls) variables[`${toVariableName(name)}_URL`] = url
  // A lab can have its own name for an address, as in `STOCK_URL: 'http://inventory:3000'`.
  for (const [name, value] of Object.entries(env)) {
    const [, host = '', rest = ''] = /^(?:http|redis):\/\/([^:/]+)(?::\d+)?(.*)$/.exec(value) ?? []
    if (urls.has(host) && /^\w+_URL$/.test(name)) variables[name] = urls.get(host) + rest
    else if (name !== 'PORT' && !name.endsWith('_URL')) variables[toSettingName(name)] = value
  }
  // A build tool loads code from a package index, so no lab can set one.
  const isIndex = (name: string): boolean =>
    name.endsWith('_INDEX_URL') || (name.endsWith('_URL') && isToolVariable(name))
  return Object.fromEntries(Object.entries(variables).filter(([name]) => !isIndex(name)))
}

function listServers({ postgres, redis, amqp, kafka }: LiveAddresses): Destinations['servers'] {
  const [database] = Object.values(postgres)
  const [cache] = Object.values(redis)
  return {
    ...(database !== undefined && { postgres: new URL(database) }),
    ...(cache !== undefined && { redis: new URL(cache) }),
    amqp: new URL(amqp),
    kafka: new URL(kafka),
  }
}

function listServerVariables({ postgres, redis, amqp, kafka }: Destinations['servers']): Variables {
  return {
    // With the variables of libpq, a driver that gets no URL still finds the database of the run.
    ...(postgres && {
      DATABASE_URL: postgres.href,
      JDBC_DATABASE_URL: formatJdbcUrl(postgres),
      PGHOST: postgres.hostname,
      PGPORT: postgres.port,
      PGUSER: postgres.username,
      PGPASSWORD: postgres.password,
      PGDATABASE: decodeURIComponent(postgres.pathname.slice(1)),
      PGSSLMODE: 'disable',
    }),
    ...(redis && { REDIS_URL: redis.href }),
    AMQP_URL: amqp!.href,
    KAFKA_URL: kafka!.href,
    KAFKA_BROKERS: kafka!.host,
    KAFKA_USERNAME: kafka!.username,
    KAFKA_PASSWORD: kafka!.password,
  }
}

/** A loader would restore a variable that is only removed. */
function listLibpqOverrides({ files }: UserVariables): Variables {
  const isInFile = (name: string): boolean => files.some(({ variables }) => name in variables)
  return {
    ...(isInFile('PGSERVICE') && { PGSERVICEFILE: '/dev/null' }),
    ...(isInFile('PGCHANNELBINDING') && { PGCHANNELBINDING: 'disable' }),
  }
}

export async function createProgramEnvironment(
  user: UserVariables,
  settings: ProgramSettings,
): Promise<ProgramEnvironment> {
  const { addresses, port, temporaryFolder } = settings
  const servers = listServers(addresses)
  const { values, pinned } = mergeVariables(user)
  const chosen = new Set(Object.keys(user.chosen))
  const redirection = await redirectAddresses(values, chosen, { ...settings, servers })
  const own = { ...listLabVariables(settings), ...listServerVariables(servers) }
  // The project's own file shows which form its driver needs, such as `postgresql+asyncpg:`.
  const databaseUrl = redirection.variables.get('DATABASE_URL')
  const isInFile = user.files.some(({ variables }) => 'DATABASE_URL' in variables)
  if (isInFile && servers.postgres && databaseUrl?.includes(servers.postgres.password))
    own.DATABASE_URL = databaseUrl
  const aliases = [...redirection.variables.values()].filter((it) => /^127(\.\d+){3}$/.test(it))
  const bypassed = [values.get('no_proxy') ?? values.get('NO_PROXY'), loopbackHost, 'localhost']
  const noProxy = [...new Set([...bypassed, ...aliases])].filter(Boolean).join()
  const inherited = Object.entries(user.inherited).filter(
    ([name]) => !libpqOptionPattern.test(name),
  )
  const redirected = {
    ...Object.fromEntries(pinned.map((name) => [name, values.get(name)!])),
    ...Object.fromEntries(redirection.variables),
    ...listLibpqOverrides(user),
    ...own,
  }
  const required = { ...user.chosen, no_proxy: noProxy, NO_PROXY: noProxy, PORT: String(port) }
  const variables: Variables = {
    ...(Object.fromEntries(inherited) as Variables),
    ...redirected,
    TMPDIR: temporaryFolder,
    TMP: temporaryFolder,
    TEMP: temporaryFolder,
    // A killed process loses its buffered output.
    PYTHONUNBUFFERED: '1',
    ...required,
  }
  // The shell can hide an address of a file behind a value that is none.
  const hidden = user.files
    .flatMap((file) => Object.entries(file.variables))
    .flatMap(([name, value]) => (name in variables && namesAddress(name, value) ? name : []))
  const protectedNames = [...Object.keys({ ...redirected, ...required }), ...hidden]
  Object.assign(variables, protectFromMake(variables, protectedNames))
  const { possibleListeners, missingPorts } = redirection
  return { variables, possibleListeners, missingPorts }
}
