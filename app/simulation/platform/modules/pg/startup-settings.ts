/** The settings that `pg` sends when it connects. They become the defaults of the session. */
import { quoteSqlIdentifier } from '../../../postgres/sql/roles.ts'
import { tokenizeSqlStatements } from '../../../postgres/sql/tokenizer.ts'
import type { DatabaseErrorFields } from '../../../postgres/wire/response-parser.ts'
import { escapeLiteral } from './escape.ts'

const addressPattern =
  /^\w+:\/\/(?:(?<user>[^:/?]+)?(?::(?<password>[^/?]*))?@)?(?<host>\[.*?\]|[^:/?#]+)?(?::(?<port>\d+))?(?:\/(?<database>[^?#]+))?/
const timeoutNames = ['statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout']
/** `SET` would treat the whole value of these lists as one name. */
const listNames = ['search_path', 'temp_tablespaces']
const environmentNames: Readonly<Record<string, string>> = {
  host: 'PGHOST',
  options: 'PGOPTIONS',
  application_name: 'PGAPPNAME',
}

/** Returns the value of a connection parameter, which is falsy if the parameter is not set. */
export type ParameterReader = (name: string) => unknown
type Parameters = Readonly<Record<string, unknown>>

/**
 * As in `pg`, the order is the connection string, the options, the environment, and the defaults.
 */
export function createParameterReader(
  config: Parameters,
  environment: Parameters,
  defaults: Parameters,
): ParameterReader {
  const url = String(config.connectionString ?? '')
  const address = addressPattern.exec(url)?.groups ?? {}
  const [, query = ''] = /\?([^#]*)/.exec(url) ?? []
  const fromUrl = new Map(
    query.split('&').map((pair) => {
      const [name = '', ...value] = pair.split('=').map(decodeQueryText)
      return [name, value.join('=')]
    }),
  )
  return (name) =>
    (fromUrl.get(name) ?? address[name] ?? config[name]) ||
    (name in environmentNames && environment[environmentNames[name]!]) ||
    defaults[name]
}

function decodeQueryText(text: string): string {
  const spaced = text.replaceAll('+', ' ')
  try {
    return decodeURIComponent(spaced)
  } catch {
    return spaced
  }
}

export class StartupSettings {
  /** The reason why PostgreSQL would refuse the connection, or null. */
  readonly error: DatabaseErrorFields | null
  readonly read: ParameterReader
  /** Maps the name of each setting to its value. */
  readonly #values = new Map<string, string | number>()

  constructor(read: ParameterReader) {
    this.read = read
    this.error = this.#addOptions(String(read('options') || ''))
    const applicationName = read('application_name') || read('fallback_application_name')
    if (applicationName) this.#values.set('application_name', String(applicationName))
    for (const name of timeoutNames) {
      if (read(name)) this.#values.set(name, Number.parseInt(String(read(name)), 10))
    }
  }

  /** The statements that the client sends while it connects. PostgreSQL can reject any of them. */
  listConnectStatements(): string[] {
    const names = [...this.#values.keys()].filter((name) => name !== 'application_name')
    return names.map((name) => this.#buildSetSql(name))
  }

  /** Every application name is valid, so setting it needs no round trip. */
  get setupSql(): string | undefined {
    return this.#values.has('application_name') ? this.#buildSetSql('application_name') : undefined
  }

  /** Returns the SQL that must follow a statement that resets some of the settings. */
  getRestoreSql(sql: string): string | undefined {
    if (!this.#mayReset(sql)) return undefined
    const [tokens = []] = tokenizeSqlStatements(sql.replaceAll('"', ''))
    const match =
      /^(?:reset|discard(?= all$)) (.+)$/.exec(tokens.join(' ')) ??
      /^set (?:session |local )?(.+?)(?: to)? (?:default|(?<=time zone )local)$/.exec(
        tokens.join(' '),
      )
    const target = match?.[1] === 'time zone' ? 'timezone' : match?.[1]?.replaceAll(' ', '.')
    const names = [...this.#values.keys()].filter((name) => target === 'all' || target === name)
    const isLocal = tokens[0] === 'set' && tokens[1] === 'local'
    return names.map((name) => this.#buildSetSql(name, isLocal)).join('; ') || undefined
  }

  /** Returns a setting that the statement resets in a way that the client cannot follow. */
  findIndirectReset(sql: string): string | undefined {
    if (!this.#mayReset(sql)) return undefined
    const pattern =
      /\$[\s\S]*?\b(?:reset\s+([\w.]+)|set\s+(?:local\s+)?([\w.]+)\s*(?:=|to)\s*default)|set_config\s*\(\s*'([\w.]+)'\s*,\s*null/gi
    const targets = [...sql.matchAll(pattern)].map(([, a, b, c]) => (a ?? b ?? c)!.toLowerCase())
    return [...this.#values.keys()].find(
      (name) => targets.includes(name) || targets.includes('all'),
    )
  }

  #mayReset(sql: string): boolean {
    return this.#values.size > 0 && /reset|discard|default|zone|set_config/i.test(sql)
  }

  #buildSetSql(name: string, isLocal = false): string {
    const value = this.#values.get(name)!
    const command = isLocal ? 'set local' : 'set'
    if (typeof value === 'number') return `${command} ${name} = ${value}`
    const literal = escapeLiteral(value.replaceAll('\0', ''))
    if (listNames.includes(name)) return `select set_config('${name}', ${literal}, ${isLocal})`
    return `${command} ${quoteSqlIdentifier(name)} = ${literal}`
  }

  /** Reads command-line arguments of the server, such as `-c name=value` and `--name=value`. */
  #addOptions(options: string): DatabaseErrorFields | null {
    const refuse = (code: string, message: string) => ({ severity: 'FATAL', code, message })
    const words = (options.match(/(?:\\.|\S)+/gs) ?? []).map((word) =>
      word.replace(/\\(.)/gs, '$1'),
    )
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      if (/^-[^c-]/.test(word)) {
        return refuse(
          '0A000',
          `The option ${word} is not available in the simulation. Use -c name=value`,
        )
      }
      const setting = word === '-c' ? words.shift() : word.slice(2)
      if (!word.startsWith('-') || !setting) {
        return refuse('42601', `invalid command-line argument for server process: ${word}`)
      }
      const [name = '', ...value] = setting.split('=')
      if (value.length === 0) {
        return refuse('42601', `${word.startsWith('--') ? '--' : '-c '}${name} requires a value`)
      }
      this.#values.set(name.toLowerCase().replaceAll('-', '_'), value.join('='))
    }
    return null
  }
}
