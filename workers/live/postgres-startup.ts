/** Reads the parameters with which a PostgreSQL client opens its session. */

export interface StartupParameters {
  readonly database: string
  /** The client's settings, as command-line options of the server. */
  readonly options: string
  /** The settings that the server reports after the login. */
  readonly reported: ReadonlyMap<string, string>
  /** The names of the protocol extensions that the client asks for. */
  readonly extensions: readonly string[]
  readonly isReplication: boolean
}

const defaultSettings = new Map([
  ['server_version', '19'],
  ['server_encoding', 'UTF8'],
  ['client_encoding', 'UTF8'],
  ['standard_conforming_strings', 'on'],
  ['integer_datetimes', 'on'],
  ['in_hot_standby', 'off'],
  ['default_transaction_read_only', 'off'],
  ['is_superuser', 'off'],
  ['application_name', ''],
  ['DateStyle', 'ISO, MDY'],
  ['IntervalStyle', 'postgres'],
  ['TimeZone', 'UTC'],
])
/** A client learns from the reported settings that the encoding is always UTF-8. */
const otherParameters = ['user', 'database', 'options', 'replication', 'client_encoding']
const extensionPrefix = '_pq_.'

/** Setting a default would only add a statement to the trace. */
const isDefault = (name: string, value: string): boolean =>
  /^(?:timezone=(?:etc\/)?utc|datestyle=iso(?:, mdy)?)$/i.test(`${name}=${value}`)

const escapeOption = (text: string): string => text.replace(/[\s\\]/g, '\\$&')

export function readStartupParameters(bytes: Buffer): StartupParameters {
  const words = bytes.toString().split('\0')
  const values = new Map<string, string>()
  for (let index = 0; words[index]; index += 2) values.set(words[index]!, words[index + 1] ?? '')
  const extensions = [...values.keys()].filter((name) => name.startsWith(extensionPrefix))
  const options = [values.get('options') ?? '']
  for (const [name, value] of values) {
    if (otherParameters.includes(name) || extensions.includes(name)) continue
    if (!isDefault(name, value)) options.push(`-c ${escapeOption(`${name}=${value}`)}`)
  }
  const reported = new Map(defaultSettings)
  for (const name of ['application_name', 'TimeZone']) {
    const value = values.get(name) ?? values.get(name.toLowerCase())
    if (value !== undefined) reported.set(name, value)
  }
  return {
    database: values.get('database') ?? '',
    options: options.join(' ').trimStart(),
    reported,
    extensions,
    isReplication: !/^(?:false|off|no|0)$/i.test(values.get('replication') ?? 'false'),
  }
}
